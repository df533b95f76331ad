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

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/loads.sh"
ALL_LOADS='send-1 send-16 transact-1 listen-1 listen-16 topic-3 request-1'
if [ -n "${QUICK:-}" ]; then WARM_UP=1 TURNS=2; fi
SECONDS_EACH=${SECONDS_EACH:-1} WARM_UP=${WARM_UP:-10} TURNS=${TURNS:-5} LOADS=${LOADS:-$ALL_LOADS}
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
  local jars
  jars=$(jms_jars)
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE/jms"/*.java
  start_program selaras "$JAVA" -cp "$HOME_DIR/program:$jars" JmsSpeed selaras.jms.SelarasConnectionFactory "$(selaras_urls)"
  start_program artemis "$JAVA" --enable-native-access=ALL-UNNAMED -cp "$HOME_DIR/program:$(downloaded jar)" JmsSpeed \
    org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory "tcp://127.0.0.1:$ARTEMIS_PORT"
}

processor_micros() { cpu_micros "$HOME_DIR/$1"{.program,/pid,/*/pid}; } # PROGRAM: with its servers

turn() { # LOAD PROGRAM: messages/s, and the µs of processor time for a message from its send to its acknowledgement
  local before answer
  before=$(processor_micros "$2")
  answer=$(run_load "$1" "$SECONDS_EACH" "$2") || exit
  echo "${answer% *} $((($(processor_micros "$2") - before) / ${answer#* }))"
}

warm_up_loads() { # PROGRAM...
  local pass load seconds
  for ((pass = 0; pass < WARM_UP; pass++)); do
    for load in $LOADS; do
      # a JVM compiles a method after thousands of calls, of which these loads make few
      case $load in send-1 | topic-3 | request-1) seconds=4 ;; *) seconds=1 ;; esac
      SECONDS_EACH=$seconds in_turns 1 "warm-$load" "$*" turn "$load"
    done
  done
}

compare() { # PROGRAM TITLE: of the broker
  local load
  echo "$(machine); $TURNS turns of $SECONDS_EACH s. $SPREAD"
  echo
  echo "| messages/s | Selaras | $2 | Selaras / $2 | µs of processor: Selaras | $2 |"
  echo '|---|---|---|---|---|---|'
  for load in $LOADS; do
    in_turns "$TURNS" "$load" "selaras $1" turn "$load"
    echo "| $(title "$load") | $(figure "$load-selaras") | $(figure "$load-$1") | $(ratio "$load-selaras" "$load-$1") |" \
      "$(figure "$load-selaras" 2 '%.0f!') | $(figure "$load-$1" 2 '%.0f!') |"
  done
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
case $SYNC in
  yes) export REDIS_OPTS='--appendfsync always' ;;
  no) export REDIS_OPTS='--appendfsync no' ;;
  *) fail "SYNC must be yes or no: $SYNC" ;;
esac
check_loads "$ALL_LOADS"
[ -e "$HERE/../target/selaras-jms.jar" ] || fail 'build first: mvn -DskipTests package'
prepare beside-artemis programs artemis selaras
artemis_up
selaras_up
programs_up
echo "Sync to disk: $SYNC. The journal of Artemis is $(journal type), with a buffer timeout of" \
  "$(journal buffer-timeout) ns."
warm_up_loads selaras artemis
compare artemis Artemis
