#!/usr/bin/env bash
# Measures whether the speed lasts: one Java client locks, sends and consumes at full speed, for far longer than a
# request id is remembered, against three nodes with the default heap. The table on stdout gets a row each minute.
#
# A refusal is a 429 or 503 of any node, even if the client then got its answer by a retry. A failure is an exception
# in the program. The live heap is what a full collection leaves; it includes the end of the Raft log, which grows and
# shrinks by some 30 MB. The script fails if there was a refusal or a failure.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/endurance.sh >table.md
needs wrk, curl, a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  MINUTES (30)      WARM_UP (3)  minutes before them, in which the code is compiled; they are shown but not compared
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
MINUTES=${MINUTES:-30} WARM_UP=${WARM_UP:-3} CLIENT=$HERE/../target/selaras-client.jar

megabytes() { awk '{ printf "%.0f", $1 / 1e6 }'; }

refusals() { # of all nodes since their start
  local n
  for n in $NODES; do curl -s -m 10 "$(selaras_url "$n")/metrics"; done |
    awk '/^selaras_requests_total.*status="(429|503)"/ { all += $NF } END { printf "%d", all }'
}

rows() { # from the lines of Endurance
  local minute=$((1 - WARM_UP)) before now locks sent consumed failures heaps redis n
  before=$(refusals)
  while read -r locks sent consumed failures; do
    now=$(refusals) redis=$(redis_memory | megabytes) heaps=''
    for n in $NODES; do heaps+="${heaps:+, }$(live_heap "$n" | megabytes)"; done
    echo "| $( ((minute > 0)) && echo $minute || echo warm-up) | $locks | $sent | $consumed |" \
      "$((now - before)) | $failures | $heaps | $redis |"
    ((minute < 1)) || echo "$locks $sent $consumed $((now - before + failures))" >>"$RESULTS/minutes"
    before=$now minute=$((minute + 1))
  done
}

worst_of_best() { # COLUMN
  cut -d' ' -f"$1" "$RESULTS/minutes" | sort -n | awk 'NR == 1 { worst = $1 } END { printf "%.2f", $1 ? worst / $1 : 0 }'
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
[ -e "$CLIENT" ] || fail 'build first: mvn -DskipTests package'
prepare endurance selaras
selaras_up
echo "$(machine); three nodes, Redis and the client on one machine."
echo
echo '| minute | lock calls/s | sent/s | consumed/s | refusals | failures | live heap of the nodes, MB | Redis, MB |'
echo '|---|---|---|---|---|---|---|---|'
"$JAVA" -cp "$CLIENT" "$HERE/Endurance.java" "$(selaras_url 1),$(selaras_url 2),$(selaras_url 3)" \
  $((WARM_UP + MINUTES)) 60 | rows
echo "| median (worst to best) | $(figure minutes 1) | $(figure minutes 2) | $(figure minutes 3) | | | | |"
echo "| worst minute / best | $(worst_of_best 1) | $(worst_of_best 2) | $(worst_of_best 3) | | | | |"
awk '$4 > 0 { exit 1 }' "$RESULTS/minutes" || fail 'calls were refused or have failed'
