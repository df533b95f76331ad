#!/usr/bin/env bash
# Measures the queue of Selaras over HTTP, by its own API and by that of SQS, beside an empty JAX-RS call on the same
# server (the ceiling), in short turns that alternate, with the same load from the same clients. Each call to the API of
# Selaras has a request id. The queues are emptied after each turn. The table is on stdout.
#
# All calls go to one node of three, which all share the machine and one Redis (append-only file, appendfsync everysec).
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-queues.sh >table.md
needs wrk, redis-server (Debian: apt install wrk redis-server), curl, a JDK >= 21, and what payara/cluster.sh needs;
the Redis that comes with the build is slower
environment (default)
  QUICK=1     a few minutes, to see that it works; the figures mean little
  TURNS (5)  SECONDS_EACH (3)  of each load      FIRST_LOAD (90)  seconds in which a JVM warms up
  BATCHES ('1 10')  messages in a call      CONNECTIONS ('50 1')
  COMPARED ('empty sqs')  what is measured beside Selaras; with RELEASE, the absolute path of another checkout,
              also release and release_sqs
  MAY_FAIL    percent of the calls that may fail (0, to the release 1); a busy machine needs more
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
if [ -z "${QUICK:-}" ]; then
  TURNS=${TURNS:-5} MEASURE=${SECONDS_EACH:-3} WARM_UPS=8 FIRST_LOAD=${FIRST_LOAD:-90}
else
  TURNS=2 MEASURE=1 WARM_UPS=1 FIRST_LOAD=0
fi
BATCHES=${BATCHES:-1 10} CONNECTIONS=${CONNECTIONS:-50 1} ALL="${COMPARED:-empty sqs} selaras"
export QUEUE_DEPTH_MAX=10000000 QUEUE_IN_FLIGHT_MAX=10000000

# --- the systems: up, down, url -----------------------------------------------------------------------

selaras_purge() { purge "$(selaras_url 1)" bulk; }

empty_up() { :; }
empty_url() { selaras_url "$1"; }
empty_purge() { :; }

sqs_up() {                       # the same queue by the protocol of Amazon SQS, where a send creates no queue
  curl -sf -m 30 -o /dev/null -H 'Content-Type: application/json' -d '{"message":1}' \
    "$(selaras_url 1)/queue/produce/bulk" || fail 'the queue was not created'
}
sqs_url() { selaras_url "$1"; }
sqs_purge() { selaras_purge; }

release_purge() { second selaras_purge; }
release_sqs_up() { second sqs_up; }
release_sqs_url() { release_url "$1"; }
release_sqs_purge() { release_purge; }

# --- what is measured ---------------------------------------------------------------------------------

# One call in a hundred to the release may fail; the run then prints it and continues.
calls() { # SYSTEM VERB CONNECTIONS SECONDS: calls/s, p50 ms, p99 ms
  local protocol=${1#release_}
  case $1 in empty | selaras | sqs) ;; *) local MAY_FAIL=${MAY_FAIL:-1} ;; esac
  load "$HERE/common/queues.lua" "$("$1_url" 1)" "$3" "$4" "${protocol/release/selaras}" "$2"
}

# Produces, and then consumes and acknowledges. In between the queue gets more messages, so that no consumer finds it
# empty.
turn() { # BATCH CONNECTIONS SYSTEM: the figures of the produce, then those of the consume
  local produced consumed
  produced=$(calls "$3" "produce$1" "$2" "$MEASURE") || exit
  [ "$3" = empty ] || calls "$3" produce10 50 1 >/dev/null || exit
  consumed=$(calls "$3" "consume$1" "$2" "$MEASURE") || exit
  "$3_purge"
  echo "$produced $consumed"
}

throughput() { # BATCH
  local system c AT_LEAST
  for system in $ALL; do      # the first calls can take longer than wrk waits
    case "$system $1" in
      "selaras ${BATCHES%% *}" | "release ${BATCHES%% *}") AT_LEAST=$FIRST_LOAD ;;
      *) AT_LEAST=0 ;;
    esac
    MAY_FAIL=100 warm_up $((2 * MEASURE + 1)) $WARM_UPS "$system: batches of $1" turn "$1" 50 "$system"
  done
  for c in $CONNECTIONS; do
    in_turns "$TURNS" "$1-$c" "$ALL" turn "$1" "$c"
    for system in $ALL; do
      cut -d' ' -f1-3 "$RESULTS/$1-$c-$system" >"$RESULTS/produce-$1-$c-$system"
      cut -d' ' -f4-6 "$RESULTS/$1-$c-$system" >"$RESULTS/consume-$1-$c-$system"
    done
  done
}

# --- the table ----------------------------------------------------------------------------------------

title() {
  case $1 in
    empty) echo 'empty call' ;;
    sqs) echo 'Selaras by SQS' ;;
    selaras) echo Selaras ;;
    release) echo 'the release' ;;
    release_sqs) echo 'the release by SQS' ;;
    produce-1) echo 'produce' ;;
    consume-1) echo 'consume, then acknowledge' ;;
    produce-*) echo "produce ${1#*-} at once" ;;
    consume-*) echo "consume ${1#*-}, then acknowledge ${1#*-}" ;;
  esac
}

row() { # VERB-BATCH CONNECTIONS
  local system
  printf '| %s, connections: %s |' "$(title "$1")" "$2"
  for system in $ALL; do printf ' %s |' "$(figure "$1-$2-$system")"; done
  echo " $(ratio "$1-$2-selaras" "$1-$2-${ALL%% *}") |"
}

table() {
  local batch verb c system head='| |' line='|---|'
  echo "$(machine); messages of 100 characters; $TURNS turns of $MEASURE s; calls/s. $SPREAD"
  for system in $ALL; do head+=" $(title "$system") |" line+='---|'; done
  printf '\n%s Selaras / %s |\n%s---|\n' "$head" "$(title "${ALL%% *}")" "$line"
  for batch in $BATCHES; do
    for verb in produce consume; do
      for c in $CONNECTIONS; do row "$verb-$batch" "$c"; done
    done
  done
}

# --- the run ------------------------------------------------------------------------------------------

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
need redis-server redis-server
prepare beside-queues release selaras
with_empty_calls
selaras_up
for system in ${ALL% selaras}; do "${system}_up"; done
for batch in $BATCHES; do throughput "$batch"; done
table
