#!/usr/bin/env bash
# Measures whether the speed lasts: one Java client locks, sends and consumes at full speed, for far longer than a
# request id is remembered, against three nodes with the default heap. The first table on stdout gets a row each minute.
#
# The speed of a machine changes within half an hour, so a slow minute says little by itself. There are two controls.
# The client sorts a fixed list four times a second, and the processor time of that shows the speed of the machine in
# each minute. And a second cluster with its own client is only warmed up, and then rests. At the end, the worn cluster
# and this fresh one take short turns, which the second table compares.
#
# A refusal is a 429 or 503 of any node, even if the client then got its answer by a retry. A failure is an exception
# in the program. The heap is the least that a garbage collection of that minute has left; it includes the end of the
# Raft log, which grows and shrinks. The script fails if there was a refusal or a failure.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/endurance.sh >table.md
needs wrk, curl, a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  MINUTES (30)  WARM_UP (6)  minutes before them for each cluster, in which the code is compiled
  TURNS (9)     SECONDS_EACH (5)  of the two clusters at the end
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each; the second cluster uses the ports from ten
                higher
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
MINUTES=${MINUTES:-30} WARM_UP=${WARM_UP:-6} TURNS=${TURNS:-9} MEASURE=${SECONDS_EACH:-5}
CLIENT=$HERE/../target/selaras-client.jar

fresh_down() { second selaras_down; }

# --- the clients ------------------------------------------------------------------------------------

start_client() { # CLUSTER
  start_program "$1" "$JAVA" -cp "$CLIENT" "$HERE/endurance/Endurance.java" "$(selaras_urls)"
}

turn() { ask "$2" $(($1 + 60)) "$1"; }      # SECONDS CLUSTER: a line of Endurance

# --- the nodes --------------------------------------------------------------------------------------

refusals() { # of all nodes since their start
  local n
  for n in $NODES; do curl -s -m 10 "$(selaras_url "$n")/metrics"; done |
    awk '/^selaras_requests_total.*status="(429|503)"/ { all += $NF } END { printf "%d", all }'
}

log_collections() { # NODE
  "$JAVA_HOME/bin/jcmd" "$(selaras_pid "$1")" VM.log "output=$RESULTS/gc-$1" output_options=filecount=0 what=gc >/dev/null
}

least_heap() { # NODE: megabytes after the collections since the last call
  sed -n 's/.*M->\([0-9]*\)M(.*/\1/p' "$RESULTS/gc-$1" | sort -n | sed -n 1p
  : >"$RESULTS/gc-$1"
}

# --- the tables -------------------------------------------------------------------------------------

minutes() {
  local minute before now line locks sent consumed failures machine heaps n
  before=$(refusals)
  for ((minute = 1 - WARM_UP; minute <= MINUTES; minute++)); do
    line=$(turn 60 worn)
    now=$(refusals) heaps=''
    read -r locks sent consumed failures machine <<<"$line"
    for n in $NODES; do heaps+="${heaps:+, }$(least_heap "$n")"; done
    echo "| $( ((minute > 0)) && echo $minute || echo warm-up) | $locks | $sent | $consumed | $machine |" \
      "$((now - before)) | $failures | $heaps | $(($(redis_memory) / 1000000)) |"
    ((minute < 1)) || echo "$locks $sent $consumed $machine $((now - before + failures))" >>"$RESULTS/minutes"
    before=$now
  done
}

worst_of_best() { # COLUMN
  cut -d' ' -f"$1" "$RESULTS/minutes" | sort -n | awk 'NR == 1 { worst = $1 } END { printf "%.2f", $1 ? worst / $1 : 0 }'
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
[ -e "$CLIENT" ] || fail 'build first: mvn -DskipTests package'
prepare endurance programs selaras fresh
selaras_up
second selaras_up
for n in $NODES; do log_collections "$n"; done
start_client worn
second start_client fresh
say "warming up the second cluster for $WARM_UP minutes"
turn $((WARM_UP * 60)) fresh >/dev/null

echo "$(machine); the nodes, Redis and the clients on one machine."
echo
echo '| minute | lock calls/s | sent/s | consumed/s | the machine: sorts/s | refusals | failures | heap of the nodes, MB |' \
  'Redis, MB |'
echo '|---|---|---|---|---|---|---|---|---|'
minutes
echo "| median (worst to best) | $(figure minutes 1) | $(figure minutes 2) | $(figure minutes 3) | $(figure minutes 4) |"
echo "| worst minute / best | $(worst_of_best 1) | $(worst_of_best 2) | $(worst_of_best 3) | $(worst_of_best 4) |"

in_turns 2 waking 'fresh worn' turn "$MEASURE"      # the heaps of the resting nodes have shrunk
in_turns "$TURNS" end 'worn fresh' turn "$MEASURE"
printf '\n%s\n\n| | worn | fresh | worn / fresh |\n|---|---|---|---|\n' "$TURNS turns of $MEASURE s. $SPREAD"
echo "| lock calls/s | $(figure end-worn 1) | $(figure end-fresh 1) | $(ratio end-worn end-fresh 1) |"
echo "| messages consumed/s | $(figure end-worn 3) | $(figure end-fresh 3) | $(ratio end-worn end-fresh 3) |"
awk '$5 > 0 { exit 1 }' "$RESULTS/minutes" || fail 'calls were refused or have failed'
