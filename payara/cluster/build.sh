# shellcheck shell=bash
# Builds whatever is missing or older than its sources. Tests and linters are left to mvn verify.

has_cli() { [ -e "$ROOT/target/selaras-cli.jar" ]; }

# Nodes don't need the command line, so it is built on first use, and kept up to date from then on.
build_for_nodes() { if has_cli; then build_with_cli; else build_stale stale_server; fi; }

build_with_cli() { build_stale stale_server stale_cli; }

# build_stale CHECK...: one caller at a time, because several commands may be started before the first build has ended
build_stale() (
  [ "${SELARAS_BUILD:-}" != no ] || exit 0
  if command -v flock >/dev/null; then
    exec 6<"$ROOT/pom.xml"
    flock -n 6 || { say 'build    waiting for another build' && flock -w 1800 6; } || true
  fi
  build_modules "$(for check in "$@"; do printf %s "$("$check")"; done)"
)

stale_server() {
  if [ ! -e "$ROOT/target/run/payara-micro.jar" ] || [ -z "$(bundled_redis "$ROOT/target/run")" ] ||
    is_stale selaras.war common/{selector,link} server/{core,launcher,war}; then
    say ,:selaras
  fi
}

stale_cli() {
  if is_stale selaras-cli.jar common/{selector,link} java/{client,jms,cli}; then say ,:selaras-cli; fi
}

is_stale() { # FILE MODULE...
  local module file=$ROOT/target/$1 sources=("$ROOT/pom.xml" "$ROOT/src/pom.xml")
  for module in "${@:2}"; do sources+=("$ROOT/src/$module/pom.xml" "$ROOT/src/$module/main"); done
  [ ! -e "$file" ] || [ -n "$(find "${sources[@]}" -newer "$file" -type f | head -1)" ]
}

build_modules() { # ,MODULE...
  [ -n "$1" ] || return 0
  local log=$ROOT/target/build.log start=$SECONDS
  command -v mvn >/dev/null || fail 'Selaras has to be built: install Maven >= 3.10'
  export JAVA_HOME=${JAVA%/bin/java} # the Java that Maven would find by itself may be too old
  mkdir -p "$ROOT/target"
  say "build    started; the first one downloads the libraries. Log: $log"
  (cd "$ROOT" && mvn -B -Dquick -Dmaven.source.skip -pl "${1#,}" -am package) 2>&1 | tee "$log" | print_progress || {
    { grep -E '^\[(ERROR|WARNING)' "$log" || tail -n 20 "$log"; } >&2
    fail "the build failed; see $log"
  }
  say "build    done after $((SECONDS - start)) s"
}

# Turns Maven's output into a line for each slow step, and one every few seconds while it downloads.
print_progress() {
  local line downloads=0 next=0 module='@ ([a-z-]+) ---'
  while IFS= read -r line; do
    case $line in
      *'(default-compile)'*) [[ ! $line =~ $module ]] || say "build    compiling ${BASH_REMATCH[1]}" ;;
      *'(default-war)'*) say 'build    packaging selaras.war' ;;
      *'Downloading from '*/payara-micro-*.jar) say 'build    downloading Payara Micro, about 100 MB' ;;
      *'Downloaded from '*)
        downloads=$((downloads + 1))
        [ $SECONDS -lt $next ] || { say "build    files downloaded: $downloads" && next=$((SECONDS + 5)); }
        ;;
    esac
  done
}
