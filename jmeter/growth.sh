#!/usr/bin/env bash
# Measures how the cost of a call and the memory of an item grow with the number of locks, waiters and queues:
# three nodes with few of them and with ten times as many, in turns that alternate. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/growth.sh >table.md
needs wrk (Debian: apt install wrk), a JDK >= 25, and what payara/cluster.sh needs
environment (default)
  TURNS (4)  SECONDS_EACH (3)
  LOCKS (10000)  WAITERS (1000)  QUEUES (100): the few
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
TURNS=${TURNS:-4} EACH=${SECONDS_EACH:-3} LOCKS=${LOCKS:-10000} WAITERS=${WAITERS:-1000} QUEUES=${QUEUES:-100}
LONGEST=300                  # seconds for all items of a kind

fill() { # VERB FROM COUNT
  wrk -t1 -c50 -d$LONGEST -s "$HERE/growth/growth.lua" "$URL" -- "$@" >/dev/null || fail "$* failed"
}

# --- the calls that are measured: calls/s, p50 ms, p99 ms -------------------------------------------

free_locks() { load "$HERE/common/locks.lua" "$URL" 50 "$EACH" selaras 50; }
pass_on() { load "$HERE/growth/growth.lua" "$URL" 50 "$EACH" pass "$(count "$QUEUES" "$1")"; }

# --- memory in bytes ----------------------------------------------------------------------------------

each_of() { awk -v a="$1" -v b="$2" -v n="$3" 'BEGIN { printf "%.0f", (b - a) / n }'; }

# --- what grows -----------------------------------------------------------------------------------------

held=0
hold() { # COUNT: so many locks are held when it returns
  if [ "$1" -gt "$held" ]; then fill lock "$held" $(($1 - held)); fi
  if [ "$1" -lt "$held" ]; then fill unlock "$1" $((held - $1)); fi
  held=$1
}

count() { if [ "$2" = few ]; then echo "$1"; else echo $(($1 * 10)); fi; }    # FEW few|many

beside_locks() { hold "$(count "$LOCKS" "$1")" && free_locks; }

locks() {
  local none few many
  none=$(live_heap "$LEADER")
  hold "$LOCKS"
  few=$(live_heap "$LEADER")
  hold $((LOCKS * 10))
  many=$(live_heap "$LEADER")
  in_turns "$TURNS" locks 'many few' beside_locks
  row "$LOCKS locks held, another acquired and released" locks \
    "$(each_of "$none" "$few" "$LOCKS")" "$(each_of "$few" "$many" $((LOCKS * 9)))"
  hold 0
}

crowd_pid=
crowd() { # COUNT: so many wait in one line when it returns
  local tries=600 shown=0 line=line-$SECONDS
  wrk -t1 "-c$1" "-d$LONGEST" --timeout $LONGEST -s "$HERE/growth/growth.lua" "$URL" -- wait "$line" >/dev/null &
  crowd_pid=$!
  until [ "$shown" -ge $(($1 - 1)) ]; do       # one of them has the lock
    ((tries-- > 0)) || fail "only $shown of $1 wait"
    sleep 0.2
    shown=$(curl -s -m 5 "$URL/lock/$line" | sed -n 's/.*"waiting":\([0-9]*\).*/\1/p')
    shown=${shown:-0}
  done
}
disperse() {
  [ -z "$crowd_pid" ] || kill "$crowd_pid" 2>/dev/null || true
  crowd_pid=
  sleep 3                                      # until the nodes have noticed
}

beside_waiters() { # few|many
  crowd "$(count "$WAITERS" "$1")"
  [ -e "$RESULTS/heap-$1" ] || live_heap "$LEADER" >"$RESULTS/heap-$1"
  free_locks
  disperse
}

waiters() {
  local none few many
  none=$(live_heap "$LEADER")
  in_turns "$TURNS" waiters 'few many' beside_waiters
  few=$(cat "$RESULTS/heap-few") many=$(cat "$RESULTS/heap-many")
  row "$WAITERS callers wait for one lock, another acquired and released" waiters \
    "$(each_of "$none" "$few" "$WAITERS")" "$(each_of "$none" "$many" $((WAITERS * 10)))"
}

queues() {
  local none few many more=$((QUEUES * 9))
  none=$(redis_memory)
  fill produce 0 "$QUEUES"
  few=$(redis_memory)
  fill produce "$QUEUES" $more
  many=$(redis_memory)
  warm_up "$EACH" 16 'queues' pass_on few
  in_turns "$TURNS" queues 'few many' pass_on
  row "$QUEUES queues with a message in each, one more produced and consumed" queues \
    "$(each_of "$none" "$few" "$QUEUES")" "$(each_of "$few" "$many" $more)"
}

# --- the table -----------------------------------------------------------------------------------------

row() { # WHAT RESULT BYTES_OF_FEW BYTES_OF_MANY
  printf '| %s | %s | %s | %s | %s |\n' "$1" "$(figures "$2-few")" "$(figures "$2-many")" "$3" "$4" >>"$RESULTS/table"
}

growth_down() { disperse; }

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
prepare growth growth selaras
selaras_up
LEADER=$(leader selaras)
URL=$(selaras_url "$LEADER")
MAY_FAIL=100 AT_LEAST=120 warm_up "$EACH" 40 'locks' free_locks
for what in locks waiters queues; do
  say "$what"
  $what
done
echo "$(machine); 50 connections to the leader; $TURNS turns of $EACH s. $SPREAD"
echo
echo '| | few: calls/s | p50 ms | p99 ms | ten times: calls/s | p50 ms | p99 ms | few: bytes each | ten times |'
echo '|---|---|---|---|---|---|---|---|---|'
cat "$RESULTS/table"
