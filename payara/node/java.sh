# shellcheck shell=bash
# Finds Java.

java_version() {
  sed -n 's/^JAVA_VERSION="\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' "$1/release" 2>/dev/null | grep . ||
    "$1/bin/java" -version 2>&1 | sed -n 's/.*version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p'
}

# Sets JAVA to JAVA_HOME's if it is new enough, else to the newest one in the usual places.
find_java() {
  local home version newest=24 on_path
  JAVA=''
  on_path=$(command -v java || true)
  on_path=$(readlink -f "$on_path" 2>/dev/null || say "$on_path")
  for home in "${JAVA_HOME:-}" "${on_path%/bin/java}" /usr/lib/jvm/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/.sdkman/candidates/java/*; do
    if [ -z "$home" ] || [ ! -x "$home/bin/java" ]; then continue; fi
    version=$(java_version "$home") || continue
    [ "${version:-0}" -gt "$newest" ] || continue
    newest=$version JAVA=$home/bin/java
    [ "$home" != "${JAVA_HOME:-}" ] || break
  done
  [ -n "$JAVA" ] || fail "no Java >= 25 found; install one (for example from adoptium.net) or set JAVA_HOME"
}
