#!/usr/bin/env bash
# Measures topics beside a queue, in short turns that alternate, so that a change of the machine's speed hits both:
# the rate of publishing to one subscription, the rate at which copies arrive in three, and the time until a waiting
# consumer has a message. The table is on stdout.
#
# All calls go to one node, and all nodes share the machine. The rate of copies counts the time until the last one is in
# its queue. The queues are purged after each turn.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/topics.sh >table.md
needs wrk, curl, a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  QUICK=1     one minute instead of five, to see that it works; the figures mean little
  TURNS (10)  SECONDS_EACH (3)  of each load
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
if [ -z "${QUICK:-}" ]; then
  TURNS=${TURNS:-10} MEASURE=${SECONDS_EACH:-3} WARM_UPS=8 WAKES=2000
else
  TURNS=1 MEASURE=1 WARM_UPS=0 WAKES=20
fi
CONNECTIONS=50
export QUEUE_DEPTH_MAX=10000000

call() { curl -sf -m 30 -X "$1" -H 'Content-Type: application/json' ${3:+-d "$3"} "$URL$2"; }
member() { call GET "$2" | sed "s/.*\"$1\":\([0-9]*\).*/\1/"; }        # NAME PATH: a number of the response
millis() { echo $(($(date +%s%N) / 1000000)); }
send() { load "$HERE/topics.lua" "$URL$1" $CONNECTIONS "$MEASURE" | cut -d' ' -f1; }

forwarded() { # TOPIC: returns when its queues have all copies
  local tries=3000
  until [ "$(member depth "/topic/$1")" = 0 ]; do
    ((tries-- > 0)) || fail "the topic $1 does not get empty"
    sleep 0.01
  done
}

copies() { # copies per second into three queues
  local rate end
  rate=$(send /topic/publish/three)
  end=$(millis)
  forwarded three
  echo $((3 * rate * MEASURE * 1000 / (MEASURE * 1000 + $(millis) - end)))
}

turn() { # WHAT: calls/s of produce or of publish, or copies/s
  local queue
  case $1 in
    produce) send /queue/produce/direct ;;
    publish) send /topic/publish/one && forwarded one ;;
    copies) copies ;;
  esac
  for queue in direct only first second third; do purge "$URL" $queue; done
}

[ $# = 0 ] || { usage; exit; }
prepare topics selaras
selaras_up
URL=$(selaras_url 1)
for subscription in one/only three/first three/second three/third wake/woken; do
  call PUT "/topic/${subscription%/*}/subscriptions/${subscription#*/}" '{}' >/dev/null
done
MAY_FAIL=100 in_turns $WARM_UPS warm-up 'produce publish copies' turn
in_turns "$TURNS" rate 'produce publish copies' turn
"$JAVA" "$HERE/TopicWakes.java" "$URL" woken wake $WAKES >"$RESULTS/wakes"

row() { echo "| $1 | $(figure rate-produce) | $(figure "rate-$2") | $(ratio "rate-$2" rate-produce) |"; }

echo "$(machine); $TURNS turns of $MEASURE s. $SPREAD"
echo
echo '| | queue | topic | topic / queue |'
echo '|---|---|---|---|'
row 'calls/s, with one subscription' publish
row 'messages/s into queues, with three subscriptions' copies
awk '{ printf "| ms until a waiting consumer has it, median | %.2f | %.2f | %.2f |\n", $1, $2, $2 / $1 }' "$RESULTS/wakes"
