# shellcheck shell=bash
# shellcheck source-path=SCRIPTDIR source-path=SCRIPTDIR/common
# What the comparisons with brokers share: the loads of MessageLoads.java, the program for Selaras, and the table.
. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
ALL_LOADS='send-1 send-16 transact-1 listen-1 listen-16 topic-3 request-1'
if [ -n "${QUICK:-}" ]; then WARM_UP=1 TURNS=2; fi
SECONDS_EACH=${SECONDS_EACH:-1} WARM_UP=${WARM_UP:-10} TURNS=${TURNS:-5} LOADS=${LOADS:-$ALL_LOADS}
export QUEUE_DEPTH_MAX=10000000

title() {
  case $1 in
    send-1) echo 'send, 1 thread' ;;
    send-16) echo 'send, 16 threads' ;;
    transact-1) echo 'send 100 at a time' ;;
    listen-1) echo 'a listener, 1 session' ;;
    listen-16) echo 'a listener, 16 sessions' ;;
    topic-3) echo 'a topic with three durable subscribers' ;;
    request-1) echo 'request and reply' ;;
    *) fail "no such load: $1" ;;
  esac
}

check_loads() {
  local load
  for load in $LOADS; do title "$load" >/dev/null; done
  [ -e "$HERE/../target/selaras-jms.jar" ] || fail 'build first: mvn -DskipTests package'
}

start_jms_program() { # NAME URLS: JmsSpeed.java with the provider of Selaras
  local jars
  jars=$(jms_jars)
  [ -e "$HOME_DIR/program/JmsSpeed.class" ] ||
    "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE/jms"/*.java
  start_program "$1" "$JAVA" -cp "$HOME_DIR/program:$jars" JmsSpeed selaras.jms.SelarasConnectionFactory "$2"
}

processor_micros() { cpu_micros "$HOME_DIR/$1"{.program,/pid,/*/pid}; } # PROGRAM: with its servers

turn() { # LOAD PROGRAM: messages/s, and the µs of processor time for a message from its send to its acknowledgement
  local before answer
  before=$(processor_micros "$2")
  answer=$(ask "$2" 300 "${1/-/ } $SECONDS_EACH") || exit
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
