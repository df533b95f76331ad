#!/usr/bin/env bash
# Measures the locks of Selaras beside those of etcd: three nodes of each on this machine, in short turns
# that alternate, with the same load from the same clients. Each call to Selaras has a request id. A second cluster of
# Selaras, with TLS for callers and between its nodes and with tokens, shows what these cost. The table is on stdout.
#
# Selaras is an HTTP/JSON API, so etcd is called through its JSON gateway: the comparison is between two
# HTTP clients. The gateway is a gRPC client inside etcd, whose cost a gRPC caller would not have;
# deployed.sh uses gRPC. The rest favours etcd: each connection has one lease for the whole run, granted
# before the measurement, and nothing renews it; a caller without a lease needs two more calls for a lock.
# The lock call is etcd's own; a transaction that creates a key has no queue, and was not clearly faster in
# short runs. Both write their log with fsync, to the same disk.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-etcd.sh >table.md
needs wrk, etcd (Debian: apt install wrk etcd-server), curl, openssl, a JDK >= 25, and what payara/cluster.sh needs
environment (default)
  QUICK=1     two minutes instead of twenty, to see that it works; the figures mean little
  TURNS (7)  SECONDS_EACH (3)  of each load
  CONNECTIONS ('50 10 1')  PLACES ('leader follower')  to which node the calls go
  ROUNDS (5)  how often the leader is killed, paused and stopped
  PARTS (cold throughput protection switches hand_over neighbour fail_overs)  what to measure
  NEIGHBOUR   a command that keeps the machine busy until it gets SIGTERM; without one, that part is left out
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399)  ETCD_PORT (23791): the first of each; the
              second cluster uses the ports from ten higher, and HTTPS from twenty higher
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/etcd.sh"
if [ -z "${QUICK:-}" ]; then
  ROUNDS=${ROUNDS:-5} TURNS=${TURNS:-7} MEASURE=${SECONDS_EACH:-3} WARM_UPS=10 FIRST_LOAD=150 CHAINS=20 COLD_QUARTERS=16
else
  ROUNDS=${ROUNDS:-1} TURNS=2 MEASURE=1 WARM_UPS=1 FIRST_LOAD=0 CHAINS=2 COLD_QUARTERS=1
fi
CONNECTIONS=${CONNECTIONS:-50 10 1} PLACES=${PLACES:-leader follower}
WARM_UP_SECONDS=6
PARTS=${PARTS:-cold throughput protection switches hand_over neighbour fail_overs}

# --- the systems: up, down, url N, leads N, pid N, start N --------------------------------------

selaras_start() { selaras start "$1"; }

protected_up() {
  local dir=$HOME_DIR/tls key='-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
  need openssl openssl
  mkdir "$dir"
  # shellcheck disable=SC2086 # several options
  (cd "$dir" && openssl req $key -subj /CN=selaras -keyout ca.key -out ca.crt &&
    openssl req $key -CA ca.crt -CAkey ca.key -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 \
      -addext basicConstraints=CA:FALSE -keyout node.key -out node.crt) 2>/dev/null
  PROTECTED_TOKEN=$(openssl rand -hex 32)
  export PROTECTED_TOKEN
  echo "wrk client $(printf %s "$PROTECTED_TOKEN" | openssl sha256 -r | cut -d' ' -f1)" >"$dir/tokens"
  SECURITY_MODE=token SECURITY_TOKENS_FILE=$dir/tokens SELARAS_TOKEN=$PROTECTED_TOKEN \
    API_TLS_KEY=$dir/node.key API_TLS_CERTIFICATE=$dir/node.crt API_TLS_PORT=$((HTTP_PORT + 20)) \
    RAFT_TLS_KEY=$dir/node.key RAFT_TLS_CERTIFICATE=$dir/node.crt RAFT_TLS_AUTHORITY=$dir/ca.crt second selaras_up
}
protected_down() { second selaras_down; }
protected_url() { echo "https://127.0.0.1:$((HTTP_PORT + $1 + 19))"; }
protected_leads() { TOKEN=$PROTECTED_TOKEN second selaras_leads "$1"; }

# --- what is measured -------------------------------------------------------------------------------

locks() { # SYSTEM NODE CONNECTIONS SECONDS: calls/s, p50 ms, p99 ms
  load "$HERE/common/locks.lua" "$("$1_url" "$2")" "$3" "$4" "${1/protected/selaras}" "$3"
}

node_at() { # PLACE SYSTEM
  local lead
  lead=$(leader "$2")
  if [ "$1" = leader ]; then echo "$lead"; else echo $((lead % 3 + 1)); fi
}

locks_at() { locks "$3" "$(node_at "$1" "$3")" "$2" "$MEASURE"; }       # PLACE CONNECTIONS SYSTEM

warm() { # SYSTEM PLACE; the first calls of a node can take longer than wrk waits
  local AT_LEAST=$FIRST_LOAD
  [ "$2" = leader ] || AT_LEAST=$((FIRST_LOAD / 3))
  MAY_FAIL=100 warm_up $WARM_UP_SECONDS $WARM_UPS "$1: $2" locks "$1" "$(node_at "$2" "$1")" 50 $WARM_UP_SECONDS
}

throughput() {
  local place c
  for place in $PLACES; do
    for c in $CONNECTIONS; do in_turns "$TURNS" "$place-$c" 'selaras etcd' locks_at "$place" "$c"; done
  done
}

cold() { # calls/s in each quarter of a minute after the start; it has to be the first part
  local quarter
  for ((quarter = 0; quarter < COLD_QUARTERS; quarter++)); do
    MAY_FAIL=100 locks selaras "$(leader selaras)" 50 15 | cut -d' ' -f1 >>"$RESULTS/cold"
  done
}

protection() {
  protected_up
  warm protected leader
  in_turns "$TURNS" protection 'protected selaras' locks_at leader 50
  protected_down
}

neighbour() {
  [ -n "${NEIGHBOUR:-}" ] || return 0
  bash -c "$NEIGHBOUR" >&2 &
  NEIGHBOUR_PID=$!
  sleep 5
  MAY_FAIL=100 in_turns "$TURNS" neighbour 'selaras etcd' lone_calls
  kill -0 "$NEIGHBOUR_PID" 2>/dev/null || fail 'NEIGHBOUR has ended before the last turn'
  neighbour_down
}
neighbour_down() {
  [ -n "${NEIGHBOUR_PID:-}" ] || return 0
  kill "$NEIGHBOUR_PID" 2>/dev/null || true
  wait "$NEIGHBOUR_PID" || true
  NEIGHBOUR_PID=''
}

thread_counters() { # PID; needs Linux
  grep -sH '^voluntary_ctxt_switches\|^[0-9]' /proc/"$1"/task/*/{status,schedstat} | tr : ' ' || true
}

# How often the threads have gone to sleep, each of which another thread or the disk has to end, and for how many
# milliseconds they have run and have waited for a core. A thread that has ended meanwhile is left out.
for_each_call() { # CALLS BEFORE AFTER: the last two from thread_counters
  awk -v calls="$1" '
    NR == FNR { second[$1] = $2; third[$1] = $3; next }
    /status/ { sleeps += $3 - third[$1] }
    /schedstat/ { run += $2 - second[$1]; wait += $3 - third[$1] }
    END { if (!calls) calls = 1; print sleeps / calls, run / 1e6 / calls, wait / 1e6 / calls }' <(echo "$2") <(echo "$3")
}

lone_calls() { # SYSTEM: the figures of one connection, then for_each_call on the leader and on a follower
  local lead other of_lead of_other figures calls
  lead=$("$1_pid" "$(node_at leader "$1")") other=$("$1_pid" "$(node_at follower "$1")")
  of_lead=$(thread_counters "$lead") of_other=$(thread_counters "$other")
  figures=$(locks_at leader 1 "$1")
  calls=$((${figures%% *} * MEASURE))
  echo "$figures $(for_each_call $calls "$of_lead" "$(thread_counters "$lead")")" \
    "$(for_each_call $calls "$of_other" "$(thread_counters "$other")")"
}

switches() { in_turns "$TURNS" switches 'selaras etcd' lone_calls; }

chains() { # SYSTEM
  "$JAVA" "$HERE/etcd/BesideEtcd.java" hand-over "$1" $CHAINS "$("$1_url" 1)" "$("$1_url" 2)" "$("$1_url" 3)"
}

hand_over() { in_turns 2 hand-over 'selaras etcd' chains; }

fail_over() { # SIGNAL SYSTEM: what the signal does to the leader; one that was stopped goes on after 5 s
  local lead pause
  lead=$(leader "$2")
  pause=$("$JAVA" "$HERE/etcd/BesideEtcd.java" fail-over "$2" "$("$2_pid" "$lead")" "$1" \
    "$("$2_url" $((lead % 3 + 1)))")
  if [ "$2" = selaras ] && [ "${pause%.*}" -ge 3000 ]; then keep_logs "$1-$SECONDS"; fi
  [ "$1" = STOP ] || "$2_start" "$lead"
  MAY_FAIL=100 locks "$2" "$lead" 10 4 >/dev/null     # warms it up, since it may be the next leader
  echo "$pause"
}

fail_overs() {
  local signal
  for signal in KILL STOP TERM; do in_turns "$ROUNDS" $signal 'selaras etcd' fail_over $signal; done
}

keep_logs() { # NAME: keeps the logs of a slow fail-over, since the rest is removed at the end
  local dir=$HERE/../target/slow-fail-over-$1 n
  for n in $NODES; do
    mkdir -p "$dir/node-$n"
    cp "$SELARAS_HOME/node-$n"/*.log* "$dir/node-$n"
  done
  say "that was slow; the nodes' logs are in $dir"
}

# --- the table --------------------------------------------------------------------------------------

row() { printf '| %s | %s | %s | %s |\n' "$1" "$2" "$3" "$4"; }

spread_row() { # WHAT RESULT P: see spread
  [ ! -e "$RESULTS/$2-selaras" ] ||
    row "$1" "$(spread "$RESULTS/$2-selaras" "$3")" "$(spread "$RESULTS/$2-etcd" "$3")" –
}

table() {
  local place c worst="longest time without a grant, median and max of $ROUNDS"
  echo "$(machine), etcd $(etcd_version), fsync on; all nodes and the clients on one" \
    "machine; $TURNS turns of $MEASURE s. $SPREAD"
  echo
  echo '| | Selaras calls/s | p50 ms | p99 ms | etcd calls/s | p50 ms | p99 ms | Selaras / etcd |'
  echo '|---|---|---|---|---|---|---|---|'
  for place in $PLACES; do
    for c in $CONNECTIONS; do
      [ ! -e "$RESULTS/$place-$c-selaras" ] ||
        row "lock and unlock on the $place, connections: $c" "$(figures "$place-$c-selaras")" \
          "$(figures "$place-$c-etcd")" "$(ratio "$place-$c-selaras" "$place-$c-etcd")"
    done
  done
  [ ! -e "$RESULTS/neighbour-selaras" ] ||
    row 'beside a busy neighbour, on the leader, connections: 1' "$(figures neighbour-selaras)" \
      "$(figures neighbour-etcd)" "$(ratio neighbour-selaras neighbour-etcd)"
  [ ! -e "$RESULTS/protection-selaras" ] ||
    row 'with TLS and tokens, on the leader, connections: 50' "$(figures protection-protected)" '– | – | –' \
      "of the rate without them: $(ratio protection-protected protection-selaras)"
  spread_row 'release to next grant, 50 waiters on three nodes' hand-over 99
  spread_row "leader killed: $worst" KILL 100
  spread_row "leader paused for 5 s: $worst" STOP 100
  spread_row "leader stopped cleanly: $worst" TERM 100
  [ ! -e "$RESULTS/cold" ] || printf '\nCalls/s in each 15 s after the start: %s\n' "$(paste -sd' ' "$RESULTS/cold")"
  threads_table switches 'a quiet machine'
  threads_table neighbour 'a busy machine'
}

threads_table() { # RESULT WHERE
  local system column
  [ -e "$RESULTS/$1-selaras" ] || return 0
  printf '\n| a lone call on %s | leader: sleeps | ms on a core | ms waiting for one ' "$2"
  printf '| follower: sleeps | ms on a core | ms waiting for one |\n|---|---|---|---|---|---|---|\n'
  for system in selaras etcd; do
    printf '| %s |' $system
    for column in 4 5 6 7 8 9; do printf ' %s |' "$(figure "$1-$system" $column %.2f)"; done
    echo
  done
}

# --- the run ----------------------------------------------------------------------------------------

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
need etcd etcd-server
prepare beside-etcd neighbour etcd selaras protected
etcd_up
selaras_up
if [[ $PARTS = cold* ]]; then cold; FIRST_LOAD=0 PARTS=${PARTS#cold}; fi
locks_at leader 50 etcd >/dev/null
for place in $PLACES; do warm selaras "$place"; done
for part in $PARTS; do "$part"; done
table
