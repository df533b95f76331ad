#!/usr/bin/env bash
# Measures Jakarta Messaging beside Apache Artemis, with one program for both (JmsSpeed.java), in short turns that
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
  WARM_UP (5)       how many turns of all loads come before, since the code has to be compiled
  TURNS (5)         how often each is measured
  LOADS             some of: $ALL_LOADS
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each; Artemis uses the port after Redis's
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
ALL_LOADS='send-1 send-16 transact-1 listen-1 listen-16 topic-3 request-1'
if [ -n "${QUICK:-}" ]; then WARM_UP=1 TURNS=2; fi
SYNC=${SYNC:-yes} SECONDS_EACH=${SECONDS_EACH:-1} WARM_UP=${WARM_UP:-5} TURNS=${TURNS:-5} LOADS=${LOADS:-$ALL_LOADS}
ARTEMIS_PORT=$((REDIS_PORT + 1))
export QUEUE_DEPTH_MAX=10000000

title() {
  case $1 in
    send-1) echo 'send, 1 thread' ;;
    send-16) echo 'send, 16 threads' ;;
    transact-1) echo 'send in transactions of 100' ;;
    listen-1) echo 'a listener, 1 session' ;;
    listen-16) echo 'a listener, 16 sessions' ;;
    topic-3) echo 'a topic with three durable subscribers' ;;
    request-1) echo 'request and reply' ;;
    *) fail "no such load: $1" ;;
  esac
}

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
  local target=$HERE/../target api nodes
  api=$(downloaded 'jakarta.jms-api.*jar')
  nodes=$(selaras_url 1),$(selaras_url 2),$(selaras_url 3)
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$api" "$HERE/JmsSpeed.java"
  start_program selaras "$JAVA" -cp "$HOME_DIR/program:$api:$target/selaras-jms.jar" JmsSpeed \
    selaras.jms.SelarasConnectionFactory "$nodes"
  start_program artemis "$JAVA" --enable-native-access=ALL-UNNAMED -cp "$HOME_DIR/program:$(downloaded jar)" JmsSpeed \
    org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory "tcp://127.0.0.1:$ARTEMIS_PORT"
}

turn() { ask "$2" 300 "${1/-/ } $SECONDS_EACH"; }     # LOAD selaras|artemis: messages/s

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
case $SYNC in
  yes) export REDIS_OPTS='--appendfsync always' ;;
  no) export REDIS_OPTS='--appendfsync no' ;;
  *) fail "SYNC must be yes or no: $SYNC" ;;
esac
for load in $LOADS; do title "$load" >/dev/null; done
[ -e "$HERE/../target/selaras-jms.jar" ] || fail 'build first: mvn -DskipTests package'
prepare beside-artemis programs artemis selaras
artemis_up
selaras_up
programs_up
for ((pass = 0; pass < WARM_UP; pass++)); do
  for load in $LOADS; do in_turns 1 "warm-$load" 'selaras artemis' turn "$load"; done
done

echo "$(machine); sync to disk: $SYNC; $TURNS turns of $SECONDS_EACH s. $SPREAD"
echo "The journal of Artemis is $(journal type), with a buffer timeout of $(journal buffer-timeout) ns."
echo
echo '| messages/s | Selaras | Artemis | Selaras / Artemis |'
echo '|---|---|---|---|'
for load in $LOADS; do
  in_turns "$TURNS" "$load" 'selaras artemis' turn "$load"
  echo "| $(title "$load") | $(figure "$load-selaras") | $(figure "$load-artemis") |" \
    "$(ratio "$load-selaras" "$load-artemis") |"
done
