#!/usr/bin/env bash
# Measures how Redis Cluster divides the work: the CPU time that the busiest master's main thread spends on a message,
# with a single Redis and with three and six masters. Each setup has one node, and they take turns under the same load.
# A master is at its ceiling when that thread is always busy, so the ceiling follows from the same figure.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/masters.sh >table.md
needs wrk, redis-server and redis-cli, a JDK >= 25, and what payara/cluster.sh needs
environment (default)
  TURNS (3)  SECONDS_EACH (2)  WARM_UP (12): seconds for each setup
  QUEUES (120)  BATCHES ('1 10 100'): messages in a call
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
TURNS=${TURNS:-3} EACH=${SECONDS_EACH:-2} WARM_UP=${WARM_UP:-12} QUEUES=${QUEUES:-120} BATCHES=${BATCHES:-1 10 100}
SETUPS='1 3 6'                    # a setup is known by its number of masters

ports() { seq $((REDIS_PORT + $1)) $((REDIS_PORT + 2 * $1 - 1)); }      # SETUP

within() { # SETUP COMMAND...
  SELARAS_HOME=$HOME_DIR/setup-$1 HTTP_PORT=$((HTTP_PORT + $1)) RAFT_PORT=$((RAFT_PORT + $1)) "${@:2}"
}

start_redis() { # PORT OPTION...
  local dir=$HOME_DIR/redis-$1 tries=100
  mkdir "$dir"
  redis-server --port "$@" --bind 127.0.0.1 --dir "$dir" --appendonly yes --save '' >"$dir/log" &
  echo $! >"$dir.program"
  disown
  until grep -q 'Ready to accept' "$dir/log"; do
    ((tries-- > 0)) || fail "Redis did not start: $(tail -2 "$dir/log")"
    sleep 0.1
  done
}

setup_up() { # SETUP
  local port addresses=()
  if [ "$1" = 1 ]; then
    start_redis "$(ports 1)"
    export REDIS_URI=redis://127.0.0.1:$((REDIS_PORT + 1))
  else
    for port in $(ports "$1"); do
      start_redis "$port" --cluster-enabled yes
      addresses+=("127.0.0.1:$port")
    done
    timeout 60 redis-cli --cluster create "${addresses[@]}" --cluster-yes >/dev/null
    export REDIS_CLUSTER_NODES=${addresses[0]}
  fi
  REDIS_TIMEOUT_MS=5000 within "$1" selaras_launch 1
}

setups_down() {
  local setup
  for setup in $SETUPS; do within "$setup" selaras_down & done
  wait
  programs_down
}

main_thread_micros() { # SETUP: one line for each master
  local port
  for port in $(ports "$1"); do
    redis-cli -p "$port" info cpu | awk -F: '/_main_thread/ { sum += $2 } END { printf "%.0f\n", sum * 1e6 }'
  done
}

acknowledged() { # SETUP: the messages so far, as Redis has counted them
  seq -f 'HGET selaras:q:{orders-%.0f/0}:counts acknowledged' 0 $((QUEUES - 1)) |
    redis-cli -c -p $((REDIS_PORT + $1)) | awk '{ sum += $1 } END { print sum }'
}

cycle() { # BATCH SETUP SECONDS
  load "$HERE/masters/cycle.lua" "$(within "$2" selaras_url 1)" 32 "$3" "$QUEUES" "$1" >/dev/null
}

measure() { # BATCH SETUP: µs of the busiest master and of all for each message, messages/s, the ceiling
  local count before after
  count=$(acknowledged "$2")
  before=$(main_thread_micros "$2")
  MAY_FAIL=2 cycle "$1" "$2" "$EACH"      # a refused send does not reach Redis, and is not counted
  after=$(main_thread_micros "$2")
  count=$(($(acknowledged "$2") - count))
  ((count > 0)) || fail 'no message was acknowledged'
  paste <(echo "$before") <(echo "$after") | awk -v count="$count" -v seconds="$EACH" '
    { each = ($2 - $1) / count; all += each; if (each > most) most = each }
    END { print most, all, count / seconds, 1e6 / most }'
}

table() {
  local batch setup result
  echo '| messages per call | masters | busiest master, µs per message | ratio to one master | all masters, µs | measured messages/s | computed ceiling |'
  echo '|---|---|---|---|---|---|---|'
  for batch in $BATCHES; do
    for setup in $SETUPS; do
      result=batch-$batch-$setup
      echo "| $batch | $setup | $(figure "$result" 1 '%.1f!') | $(ratio "$result" "batch-$batch-1") |" \
        "$(figure "$result" 2 '%.1f!') | $(figure "$result" 3 '%.0f!') | $(figure "$result" 4 '%.0f!') |"
    done
  done
  printf '\n%s %s, %s.\n' "$SPREAD" "$(machine)" "$(redis-server --version | cut -d' ' -f1,3)"
}

[ $# = 0 ] || { usage; exit; }
need redis-server redis-server
need redis-cli redis-tools
prepare masters setups
selaras_install
starts=()
for setup in $SETUPS; do
  setup_up "$setup" &
  starts+=($!)
done
for start in "${starts[@]}"; do wait "$start"; done
for setup in $SETUPS; do MAY_FAIL=100 cycle 10 "$setup" "$WARM_UP"; done
for batch in $BATCHES; do in_turns "$TURNS" "batch-$batch" "$SETUPS" measure "$batch"; done
table
