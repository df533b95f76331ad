#!/usr/bin/env bash
# The main benchmark: Selaras as `selaras init` installs it, beside RabbitMQ's quorum queues, etcd, and optionally
# Artemis and another build. Each runs on the simulated machines of cloud.sh, uses TLS on every connection, and
# confirms a write when two servers have it on disk. jmeter/README.md has the method. The tables are on
# stdout, and each turn's rate is on stderr.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
USUAL_LOADS='send-1 send-16 transact-1 listen-1 topic-3 request-1 large-1 job-1 miss-1 lock-1 lock-50 everyday fleet'
MORE_LOADS='listen-16 job-16 slow pool timing'
USUAL_SHAPES='1x1 10x1 10x12 20x40'

usage() {
  cat <<EOF
usage: jmeter/deployed.sh >tables.md
needs Linux, curl, openssl, redis-server, redis-cli, a JDK >= 25 and what cloud.sh needs; for the peers also Maven, and
etcd and RabbitMQ 4 with epmd on the PATH; for the mirror of Artemis, x86-64 and libaio
environment (default)
  ARCHIVE           the release archive to measure, with its own clients (that of this checkout)
  BASELINE          a second archive, which takes part in the same turns
  PEERS (yes)       no: without the brokers and etcd. Each is only started if a load needs it
  BROKERS (rabbitmq)  or artemis, or 'rabbitmq artemis'. Artemis takes no part in fleet, slow and idle
  ARTEMIS_COPY (mirror)  backup: Artemis replicates to a backup, which confirms without a sync
  LOADS             ($USUAL_LOADS)
                    also: $MORE_LOADS; or idle, which runs alone
  IDLE_SECONDS (120)  IDLE_QUEUES (1000)  how long idle waits before it measures, and on how many queues its worker waits
  TURNS (5)         how often each load is measured
  SECONDS_EACH (2)  how long a turn lasts; three times as long for everyday, and six times for slow
  WARM_UP (8)       how many passes over all loads come before, since the code has to be compiled
  SHAPES ($USUAL_SHAPES)  the INSTANCESxQUEUES of fleet. The last one also meets the faults
  RECOVERY_SECONDS (15)  how long fleet is watched after each of them
  BACKLOG (10000)   how many messages the listeners drain in a turn
  ACK_EVERY (100)   how many of them the listeners of RabbitMQ and Artemis acknowledge together
  CONNECT (all)     Selaras's clients get all addresses; leader: only that of the leader or the Redis master
  PEER_CONNECT (leader)  the same for RabbitMQ and etcd, whose clients do not look for the leader
  SYNC_MS (2)  ROUND_TRIP_MS (1)  the simulated delays
  MACHINES (cloud)  loopback: everything on 127.0.0.1 without delays, which needs no root but counts no syncs
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399)  EPMD_PORT (5770)  ETCD_PORT (23791)  ARTEMIS_PORT (5790):
                    the first of each
EOF
}

if [ -n "${QUICK:-}" ]; then WARM_UP=1 TURNS=2; fi
: "${BASELINE:=}" "${PEERS:=yes}" "${LOADS:=$USUAL_LOADS}" "${TURNS:=5}" "${SECONDS_EACH:=2}" "${WARM_UP:=8}"
: "${BACKLOG:=10000}" "${ACK_EVERY:=100}" "${CONNECT:=all}" "${PEER_CONNECT:=leader}" "${MACHINES:=cloud}"
: "${SHAPES:=$USUAL_SHAPES}" "${RECOVERY_SECONDS:=15}" "${IDLE_SECONDS:=120}" "${IDLE_QUEUES:=1000}"
: "${BROKERS:=rabbitmq}"
EVERYDAY_RATE=200

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/loads.sh"
. "$HERE/common/installed.sh"
. "$HERE/common/rabbitmq.sh"
. "$HERE/common/artemis.sh"
. "$HERE/common/etcd.sh"
. "$HERE/common/everyday.sh"
. "$HERE/deployed/sides.sh"
. "$HERE/deployed/idle.sh"
. "$HERE/deployed/costs.sh"
. "$HERE/deployed/fleet.sh"
. "$HERE/deployed/pool.sh"
. "$HERE/deployed/timing.sh"

check_option() { [[ ${!1} =~ ^($2)$ ]] || fail "$1 must be ${3:-${2/|/ or }}: ${!1}"; } # NAME PATTERN [DESCRIPTION]

check_options() {
  local name
  [ "$LOADS" = idle ] || check_loads "$USUAL_LOADS $MORE_LOADS"
  for name in TURNS SECONDS_EACH RECOVERY_SECONDS IDLE_SECONDS IDLE_QUEUES; do
    check_option $name '[1-9][0-9]*' 'a positive whole number'
  done
  for name in CONNECT PEER_CONNECT; do check_option $name 'all|leader'; done
  check_option WARM_UP '0|[1-9][0-9]*' 'a whole number'
  check_option BACKLOG '[1-9][0-9]*00' 'a multiple of 100'
  check_option ACK_EVERY '[1-9][0-9]?|100' 'from 1 to 100'
  check_option SHAPES '([1-9][0-9]{0,2}x[1-9][0-9]{0,2}( +|$))+' "a list such as '$USUAL_SHAPES'"
  check_option PEERS 'yes|no'
  check_option BROKERS 'rabbitmq|artemis|rabbitmq artemis' "rabbitmq, artemis or 'rabbitmq artemis'"
  check_option ARTEMIS_COPY 'mirror|backup'
  check_option MACHINES 'cloud|loopback'
  ARCHIVE=${ARCHIVE:-$(own_archive)}
  for name in "$ARCHIVE" ${BASELINE:+"$BASELINE"}; do [ -f "$name" ] || fail "no such archive: $name"; done
}

find_tools() { # the simulated machines cannot download anything
  [ -e /proc/self/stat ] || fail 'this script reads CPU times from /proc, so it needs Linux'
  need openssl openssl
  need redis-cli redis-tools
  need pgrep procps
  if takes_part rabbitmq; then need_rabbitmq && RABBIT_JARS=${RABBIT_JARS:-$(libraries_of rabbitmq)}; fi
  if takes_part artemis; then ARTEMIS_JARS=${ARTEMIS_JARS:-$(libraries_of artemis)}; fi
  if takes_part etcd; then need etcd etcd-server && JETCD_JARS=${JETCD_JARS:-$(libraries_of etcd)}; fi
  export RABBIT_JARS ARTEMIS_JARS JETCD_JARS
}

has_load() { [[ " $LOADS " == *" $1 "* ]]; }

# The servers of RabbitMQ and etcd need no warm-up, but their Java clients do.
warm_up_sides() {
  local pass load side
  for ((pass = 1; pass <= WARM_UP; pass++)); do
    say "warm-up $pass of $WARM_UP"
    for load in $(loads_of selaras); do
      for side in $(sides_of "$load"); do
        case $side in rabbitmq | etcd) run_load "$load" 1 "$side" ;; *) run_load "$load" 2 "$side" ;; esac
      done
    done
  done >/dev/null
}

describe_run() {
  echo "$(machine); $(redis-server --version | cut -d' ' -f1,3); TLS on every connection."
  echo "Selaras: $ARCHIVE${BASELINE:+; baseline: $BASELINE}. CONNECT=$CONNECT PEER_CONNECT=$PEER_CONNECT WARM_UP=$WARM_UP."
  if takes_part artemis; then echo "Artemis: two brokers, ARTEMIS_COPY=$ARTEMIS_COPY."; fi
  if [ -n "${CLOUD_DIR:-}" ]; then echo "Simulated machines, as measured: $(cloud_delays)."; else echo 'Loopback.'; fi
  echo "$TURNS turns of $SECONDS_EACH s. $SPREAD"
}

rates_table() { # 'PEER...', which may be empty: measures the loads that are compared with them
  local others="$1${BASELINE:+ baseline}" head='| operations/s | Selaras |' rule='|---|---|' load side row
  for side in $others; do head+=" $(name_of "$side") | Selaras / $(name_of "$side") |" rule+='---|---|'; done
  for load in $(loads_of selaras); do
    [ "$(peer_of "$load")" = "$1" ] || continue
    in_turns "$TURNS" "$load" "$(sides_of "$load")" measured_turn "$load"
    [ -z "$head" ] || printf '\n%s\n%s\n' "$head" "$rule"
    head='' row="| $(title "$load") | $(figure "$load-selaras") |"
    for side in $others; do row+=" $(figure "$load-$side") | $(ratio "$load-selaras" "$load-$side") |"; done
    echo "$row"
  done
}

latency_table() { # LOAD RATE HANDLERS KIND
  local side names=''
  for side in $(sides_of "$1"); do names+=,$(name_of "$side"); done
  everyday_beside "$(sides_of "$1")" "${names#,}" "$TURNS" "${@:2}"
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
check_options
find_tools
if [[ $MACHINES == cloud && -z ${CLOUD_DIR:-} ]]; then exec "$HERE/cloud.sh" "$HERE/deployed.sh"; fi
NEEDS=redis-server prepare deployed programs rabbitmq artemis etcd selaras baseline
clusters_up
trust_installed selaras
if has_load idle; then idle_table; exit; fi
if [[ $LOADS != fleet && $LOADS != pool && $LOADS != timing ]]; then
  programs_up
  warm_up_sides
fi
describe_run
for peers in "$BROKERS" etcd ''; do rates_table "$peers"; done
costs_table
EVERYDAY_SECONDS=$((3 * SECONDS_EACH))
if has_load everyday; then
  everyday_warm_up "$(sides_of everyday)" $((2 * WARM_UP)) $EVERYDAY_RATE 1
  latency_table everyday $EVERYDAY_RATE 1 instant
fi
if has_load slow; then latency_table slow $SLOW_RATE $SLOW_HANDLERS slow; fi
if has_load pool; then pool_table; fi
if has_load timing; then timing_table; fi
if has_load fleet; then fleet_tables; fi
