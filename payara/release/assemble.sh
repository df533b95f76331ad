#!/usr/bin/env bash
# assemble.sh VERSION: copies what a node needs from the build into target/release/selaras-VERSION.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
say() { printf '%s\n' "$*"; }
fail() { say "error: $*" >&2; exit 1; }
# Maven may run on an older Java than the server needs.
. payara/node/java.sh
. payara/node/modules.sh
find_java
version=$1
payara=target/run/payara-micro.jar server=target/run/server release=target/release/selaras-$version

# The unpacked server starts faster than the one jar, and its classes can be archived.
unpack_server() {
  if [ -e $server/.env ] && [ $server/.env -nt $payara ]; then return 0; fi
  rm -rf $server && mkdir -p $server
  "$JAVA" -jar $payara --outputlauncher --rootdir $server --disablephonehome >$server/unpack.log 2>&1 ||
    { cat $server/unpack.log >&2; exit 1; }
  rm $server/unpack.log
  touch $server/.env
}

# The libraries of the application are on the class path of the server, because the class archive has only that.
unpack_application() {
  mkdir -p "$release/server/selaras" "$release/server/libraries"
  (war=$PWD/target/selaras.war && cd "$release/server/selaras" && "${JAVA%java}jar" xf "$war")
  find "$release/server/selaras/WEB-INF/lib" -name '*.jar' ! -name 'selaras-*' -exec mv {} "$release/server/libraries" \;
}

copy_scripts() {
  mkdir -p "$release/bin" "$release/conf" "$release/systemd" "$release/prometheus"
  cp payara/selaras.sh "$release/bin/selaras"
  cp payara/leave-sentinels.sh "$release/bin/leave-sentinels"
  cp payara/release/selaras.conf "$release/conf/"
  cp payara/release/selaras.service "$release/systemd/"
  cp docker/prometheus/alerts.yml "$release/prometheus/"
  cp -R payara/node payara/*.options payara/compiler.json payara/logging.properties payara/*.asadmin payara/redis.conf \
    "$release/payara/"
  cp -R docs README.md CHANGELOG.md "$release/"
  chmod +x "$release/bin/selaras" "$release/bin/leave-sentinels"
}

# The build needs neither Python nor Node.js, so clients.sh makes these packages before it.
copy_clients() {
  local packages=("target/clients/selaras-$version-py3-none-any.whl" "target/clients/selaras-$version.tgz")
  if [ -e "${packages[0]}" ] && [ -e "${packages[1]}" ]; then
    mkdir "$release/clients" && cp "${packages[@]}" "$release/clients/"
  else
    say 'note: this release lacks the packages for Python and Node.js; run payara/release/clients.sh before the build'
  fi
}

rm -rf target/release
mkdir -p "$release/payara" "$release/licenses"
unpack_server
cp -Rp $server "$release/server"
create_trimmed_launcher "$release/server" "$PWD/payara"
unpack_application
copy_scripts
copy_clients
mkdir "$release/server/redis" && cp target/run/redis-server-*64 "$release/server/redis/" # for selaras dev
cp target/selaras-cli.jar "$release/bin/"
cp payara/release/redis-license.txt "$release/licenses/redis.txt"
cp payara/release/licenses.txt "$release/licenses/README.txt"
cp payara/release/TrimServer.java "$release/licenses/"
"$JAVA" payara/release/Licenses.java "$release/licenses" $payara "$release/server"
