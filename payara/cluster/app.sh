# shellcheck shell=bash
# What the nodes run: a JDK, Payara Micro and the WAR. The build puts them in target/, and install_app copies
# them to APP, so that a running cluster does not depend on target/.

PREVIOUS_WAR=''         # the build that the other nodes still run, until a node serves with the new one

require_app() { [ -e "$APP/selaras.war" ] || fail 'nothing is installed yet; start with: payara/cluster.sh up'; }

# install_app [one-by-one]: copies a new build to APP. While nodes run, only a rolling restart may do so.
install_app() {
  local payara=$ROOT/target/run/payara-micro.jar war=$ROOT/target/selaras.war checksum redis
  checksum=$(checksum_of_payara "$payara")
  if has_payara "$checksum" && cmp -s "$war" "$APP/selaras.war"; then return 0; fi
  if any_node_runs; then
    if [ "${1:-}" != one-by-one ]; then
      say 'a newer build exists; running nodes keep the old one until: payara/cluster.sh restart or rolling-restart'
      return 0
    fi
    has_payara "$checksum" ||
      fail 'the new build has another version of Payara Micro, whose files the running nodes use: use payara/cluster.sh restart'
    cp -p "$APP/selaras.war" "$APP/selaras.war.before"
    PREVIOUS_WAR=$APP/selaras.war.before
  fi
  has_payara "$checksum" || unpack_payara "$payara" "$checksum"
  redis=$(bundled_redis "$ROOT/target/run")
  if [ -n "$redis" ]; then replace "$redis" "$APP/redis-server"; fi
  replace "$war" "$APP/selaras.war"
  any_node_runs || remove_old_wars
}

# checksum_of_payara JAR: the file has a hundred megabytes, so it is not read again if it is as old and as large as
# what was unpacked
checksum_of_payara() {
  local known size
  known=$(cat "$APP/payara.sum" 2>/dev/null) || true
  size=$(wc -c <"$1" | tr -d ' ')
  if [ "${known#* }" = "$size" ] && [ ! "$1" -nt "$APP/payara.sum" ]; then say "$known"; else cksum <"$1"; fi
}

has_payara() { [ "$1" = "$(cat "$APP/payara.sum" 2>/dev/null)" ]; } # CHECKSUM

# unpack_payara JAR CHECKSUM: the unpacked server starts faster than the one jar, and its classes can be archived
unpack_payara() {
  rm -rf "$APP.new" && mkdir "$APP.new"
  "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$1" --outputlauncher --rootdir "$APP.new" --disablephonehome \
    >"$APP.new/unpack.log" 2>&1 || fail "cannot unpack Payara Micro, see $APP.new/unpack.log"
  create_trimmed_launcher "$APP.new" "$HERE" >>"$APP.new/unpack.log" 2>&1 ||
    fail "cannot prepare Payara Micro, see $APP.new/unpack.log"
  say "$2" >"$APP.new/payara.sum"
  if [ -e "$APP/redis-server" ]; then cp -p "$APP/redis-server" "$APP.new/"; fi
  rm -rf "$APP" && mv "$APP.new" "$APP"
}

replace() { cp "$1" "$2.new" && mv -f "$2.new" "$2"; }

# deployable: prints the directory of the unpacked WAR, which all nodes read. Each WAR has a directory of its own,
# because running nodes still read the one they started with. Beside the directory is a file with the name of the one
# for its libraries.
deployable() {
  local dir new jar=${JAVA%java}jar
  dir=$APP/war-$(cksum <"$APP/selaras.war" | tr -dc 0-9)
  if [ ! -e "$dir" ]; then
    # under a name of this call, since several clusters may run from one APP and start at the same time
    new=$APP/unpacking-$$
    rm -rf "$new" && mkdir -p "$new/selaras"
    (cd "$new/selaras" && if [ -x "$jar" ]; then "$jar" xf "$APP/selaras.war"; else unzip -q "$APP/selaras.war"; fi) ||
      fail "cannot unpack $APP/selaras.war; is ${JAVA%/bin/java} a JDK?"
    share_libraries "$new"
    if [ -e "$dir" ]; then rm -rf "$new"; else mv "$new" "$dir"; fi
  fi
  say "$dir/selaras"
}

# share_libraries DIR: moves the libraries of others out of the unpacked WAR, for the class path of the server: only
# there does the class archive have them too, with their profiles. WARs with the same libraries share one directory,
# because the archive holds for these very files.
share_libraries() {
  local from=$1/libraries-of-others name
  mkdir "$from" && find "$1/selaras/WEB-INF/lib" -name '*.jar' ! -name 'selaras-*' -exec mv {} "$from" \;
  name=libraries-$(cd "$from" && cksum ./* | cksum | tr -dc 0-9)
  if [ -e "$APP/$name" ]; then rm -rf "$from"; else mv "$from" "$APP/$name"; fi
  say "$name" >"$1/libraries"
}

# with_app DEPLOYABLE COMMAND...: tells payara/selaras.sh, which the command runs, where the server and the WAR are
with_app() {
  SELARAS_CONF=/dev/null SELARAS_SERVER=$APP SELARAS_WAR=$1 SELARAS_LIBRARIES=$(cat "${1%/*}/libraries") \
    JAVA_HOME=${JAVA%/bin/java} "${@:2}"
}

# Creates the class archive, if there is none for these libraries and this JDK. Without it nodes only start slower.
create_class_archive() {
  with_app "$(deployable)" env "SELARAS_DATA=$STATE/preparing" bash "$HERE/selaras.sh" prepare || true
  rm -rf "$STATE/preparing"
}

# Waits briefly for a background recording to clean up after its node has stopped.
await_recording_end() {
  local tries=30
  while [ -e "$APP/recording" ] && ((tries-- > 0)); do sleep 0.1; done
}

# Removes the unpacked WARs that no node runs any more, with their libraries and class archives.
remove_old_wars() {
  local dir current libraries
  current=$(deployable) libraries=$APP/$(cat "${current%/*}/libraries")
  for dir in "$APP"/war-*; do [ "$dir/selaras" = "$current" ] || rm -rf "$dir"; done
  for dir in "$APP"/libraries-*; do
    case $dir in "$libraries" | "$libraries"-*.jsa | "$libraries"-*.jsa.sum) ;; *) rm -rf "$dir" ;; esac
  done
  rm -f "$APP/selaras.war.before"
}
