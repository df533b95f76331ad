#!/usr/bin/env bash
# Measures Jakarta Messaging beside Apache Artemis, with one program for both (jms/JmsSpeed.java), in short turns that
# alternate. Artemis is one broker as `artemis create` sets it up, which tunes its journal to the disk. Selaras is three
# nodes and a Redis. Either both sync each persistent message to disk before they confirm it, or neither does. The table
# is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-artemis.sh >table.md
needs wrk, curl, Maven, a JDK >= 21, and what payara/cluster.sh needs; Artemis uses libaio if it is installed
environment (default)
  SYNC (yes)        no: neither side waits for the disk
  SECONDS_EACH (1)  how long each load lasts
  WARM_UP (10)      how many turns of all loads come before, since the code has to be compiled
  TURNS (5)         how often each is measured
  LOADS             some of: $ALL_LOADS
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each; Artemis uses the port after Redis's
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside-broker.sh"
SYNC=${SYNC:-yes}
ARTEMIS_PORT=$((REDIS_PORT + 1))

downloaded() { tr : '\n' <"$HOME_DIR/artemis/downloads" | grep "$1\$" | paste -sd:; } # END of the names

artemis_up() {
  local dir=$HOME_DIR/artemis options=() _
  mkdir "$dir"
  mvn -q -f "$HERE/artemis/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$dir/downloads" >&2
  tar xzf "$(downloaded tar.gz)" -C "$dir" --strip-components 1
  # With libaio, Artemis would still wait for the disk. A mapped journal, like Redis, survives the end of its process.
  [ "$SYNC" = yes ] || options=(--no-fsync --mapped)
  "$dir/bin/artemis" create "$dir/broker" --silent --user speed --password speed --allow-anonymous --host 127.0.0.1 \
    --default-port $ARTEMIS_PORT --no-web --no-{amqp,hornetq,mqtt,stomp}-acceptor "${options[@]}" >"$dir/log" 2>&1 ||
    fail "Artemis was not set up: $(tail -3 "$dir/log")"
  "$dir/broker/bin/artemis" run >>"$dir/log" 2>&1 &
  echo $! >"$dir/pid"
  disown
  for _ in {1..240}; do
    if grep -q 'Server is now active' "$dir/log"; then return; fi
    sleep 0.5
  done
  fail "Artemis has not started: $(tail -3 "$dir/log")"
}
artemis_down() { [ ! -s "$HOME_DIR/artemis/pid" ] || kill -9 "$(cat "$HOME_DIR/artemis/pid")"; }

journal() { sed -n "s/.*<journal-$1>\(.*\)<.*/\1/p" "$HOME_DIR/artemis/broker/etc/broker.xml"; } # SETTING

programs_up() {
  start_jms_program selaras "$(selaras_urls)"
  start_program artemis "$JAVA" --enable-native-access=ALL-UNNAMED -cp "$HOME_DIR/program:$(downloaded jar)" JmsSpeed \
    org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory "tcp://127.0.0.1:$ARTEMIS_PORT"
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
case $SYNC in
  yes) export REDIS_OPTS='--appendfsync always' ;;
  no) export REDIS_OPTS='--appendfsync no' ;;
  *) fail "SYNC must be yes or no: $SYNC" ;;
esac
check_loads
prepare beside-artemis programs artemis selaras
artemis_up
selaras_up
programs_up
echo "Sync to disk: $SYNC. The journal of Artemis is $(journal type), with a buffer timeout of" \
  "$(journal buffer-timeout) ns."
warm_up_loads selaras artemis
compare artemis Artemis
