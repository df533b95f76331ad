#!/usr/bin/env bash
# Measures hits and misses of the cache beside an empty JAX-RS call of the same server, in one run. All calls
# go to one node of three, where a second application answers a constant. The measurements take turns, so that
# other work on the machine affects them alike. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/cache-beside-empty.sh >table.md
needs wrk (Debian: apt install wrk), a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  TURNS (7)         CONNECTIONS (50)    SECONDS_EACH (3)
  READS ('hit miss')  what is measured beside the empty call
  HTTP_PORT (8101)  RAFT_PORT (9101)    REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
TURNS=${TURNS:-7} CONNECTIONS=${CONNECTIONS:-50} EACH=${SECONDS_EACH:-3} READS=${READS:-hit miss} WARM_UPS=15
HITS=50 MISSES=5000          # of a cache of 100 entries

calls() { # SECONDS VERB PREFIX KEYS: calls/s, p50 ms, p99 ms
  load "$HERE/cache-read.lua" "$(selaras_url 1)" "$CONNECTIONS" "$1" "$2" "$3" "$4"
}
empty() { calls "$1" get /empty/cache/ $HITS; }
hit() { calls "$1" get /cache/ $HITS; }
miss() { calls "$1" get /cache/ $MISSES; }

turn() { # WHAT
  [ "$1" != hit ] || [ "$READS" = hit ] || hit 1 >/dev/null     # the misses before have evicted the keys
  "$1" "$EACH"
}

row() { echo "| $1 | $(figures "read-$2") | $(ratio "read-$2" read-empty) |"; }

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
prepare cache-beside-empty selaras
with_empty_calls
selaras_up
say 'warm-up'
# long enough to begin again with the first key, since wrk does not send the first request that it creates
MAY_FAIL=100 calls 10 put /cache $MISSES >/dev/null
for what in empty $READS; do warm_up "$EACH" $WARM_UPS "$what" "$what" "$EACH"; done
in_turns "$TURNS" read "empty $READS" turn
echo "$(machine), connections: $CONNECTIONS; nodes, Redis and client on one machine; $TURNS turns of $EACH s. $SPREAD"
echo
echo '| | calls/s | p50 ms | p99 ms | of the empty call |'
echo '|---|---|---|---|---|'
row 'empty JAX-RS call' empty
for what in $READS; do row "GET /cache/{key}, $what" "$what"; done
