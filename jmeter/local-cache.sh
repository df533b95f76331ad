#!/usr/bin/env bash
# Measures the copies in a program's own heap, beside Caffeine and the near caches of Hazelcast and Redisson: the
# speed of hits, the time of an eviction, and the oldest hit during faults. Three nodes, their three Redis
# servers and two members of Hazelcast run on 127.0.0.1. The classes in local-cache/ describe each method. The
# tables are on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/local-cache.sh >tables.md
needs wrk, curl, a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399)  HAZELCAST_PORT (5801): the first of 3, 3, 3 and 2 ports
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
export HAZELCAST_PORT=${HAZELCAST_PORT:-5801} HAZELCAST_PIDS='' REDIS_FAILOVER=yes

build_programs() {
  [ -e "$HERE/../target/selaras-client.jar" ] || fail 'build first: mvn -DskipTests package'
  mvn -q -f "$HERE/local-cache/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$HOME_DIR/classpath" >&2
  PROGRAMS=$HOME_DIR/programs:$HERE/../target/selaras-client.jar:$(cat "$HOME_DIR/classpath")
  "$JAVA_HOME/bin/javac" -proc:none -cp "$PROGRAMS" -d "$HOME_DIR/programs" "$HERE"/local-cache/*.java
}

hazelcast_up() {
  local port
  for port in "$HAZELCAST_PORT" $((HAZELCAST_PORT + 1)); do
    "$JAVA" -Xmx256m -cp "$PROGRAMS" HazelcastMember "$port" >"$HOME_DIR/hazelcast-$port.log" 2>&1 &
    HAZELCAST_PIDS+="$! "
    disown
  done
}

await_hazelcast() {
  local _
  for _ in {1..600}; do
    if grep -q 'size:2' "$HOME_DIR/hazelcast-$HAZELCAST_PORT.log"; then return; fi
    sleep 0.2
  done
  fail "the members of Hazelcast have not joined: $(tail -5 "$HOME_DIR/hazelcast-$HAZELCAST_PORT.log")"
}

hazelcast_down() {
  local pid
  for pid in $HAZELCAST_PIDS; do kill -9 "$pid" 2>/dev/null || true; done
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
prepare local-cache hazelcast selaras
build_programs
hazelcast_up
selaras_up
await_hazelcast

echo "$(machine); all servers and programs on one machine; the median of 7 turns, with the lowest and the highest."
echo
say 'hits and evictions'
CLASSPATH=$PROGRAMS "$JAVA" Speed
echo
say 'faults'
CLASSPATH=$PROGRAMS "$JAVA" Staleness "$HERE/../payara/cluster.sh"
