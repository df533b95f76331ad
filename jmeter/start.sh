#!/usr/bin/env bash
# Measures how soon this build and another release are ready, and how a cluster responds right after its first start.
# Only one side runs at a time. Class archives are created before the first turn, and hidden from the first starts.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: RELEASE=CHECKOUT jmeter/start.sh     prints a Markdown table
environment variables (default)
  RELEASE    another checkout. Build both with: mvn -Dquick -Drelease.skip=false package
  PARTS ($ALL_PARTS)  payara/cluster.sh up and the load plan; selaras run after init; selaras dev
  TURNS (3)  how often each part is measured
  IDLE_SECONDS (40)  how long selaras dev rests before it is measured for half as long
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

ALL_PARTS='checkout installed dev'
[ $# = 0 ] || { usage; exit; }
: "${PARTS:=$ALL_PARTS}" "${TURNS:=3}" "${IDLE_SECONDS:=40}"

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/installed.sh"

has_part() { [[ " $PARTS " == *" $1 "* ]]; }
root_of() { if [ "$1" = this ]; then echo "${HERE%/*}"; else echo "$RELEASE"; fi; } # SIDE
seconds_of() { # COMMAND...
  local start
  start=$(date +%s%3N)
  "$@" >&2
  awk -v millis=$(($(date +%s%3N) - start)) 'BEGIN { printf "%.1f ", millis / 1000 }'
}

cluster_of() { SELARAS_BUILD=no "$(root_of "$1")/payara/cluster.sh" "${@:2}" >&2; } # SIDE ARGUMENT...

measure_checkout() { # SIDE: seconds of the first start, mean and p99 of the load plan, seconds of a restart
  RUNNING=$1
  seconds_of cluster_of "$1" up
  mixed_workload
  cluster_of "$1" down
  rm -rf "$SELARAS_HOME/app" && ln -s "$HOME_DIR/$1.prepared/app" "$SELARAS_HOME/app"
  seconds_of cluster_of "$1" up
  cluster_down
  echo
}

mixed_workload() {
  local hosts
  hosts=$(selaras_urls)
  (cd "$HERE/.." && mvn -B -Pload verify "-Dhosts=${hosts//http:\/\//}") >"$HOME_DIR/load.log" 2>&1 ||
    fail "the load plan failed: $(tail -n 20 "$HOME_DIR/load.log")"
  "$HERE/summary.sh" | awk -F' *[|] *' '$2 == "all six" { printf "%s %s ", $4, $7 }'
}

cluster_down() {
  [ -z "${RUNNING:-}" ] || cluster_of "$RUNNING" clean
  RUNNING=''
  rm -rf "$SELARAS_HOME"
}

measure_installed() { # SIDE: seconds of the first start and of a restart
  local server=$HOME_DIR/$1.release/server
  rm -rf "$HOME_DIR/$1"/data-*
  mv "$server"/*.jsa "$HOME_DIR/$1"
  seconds_of installed_start "$1"
  installed_down "$1"
  mv "$HOME_DIR/$1"/*.jsa "$server"
  seconds_of installed_start "$1"
  installed_down "$1"
  echo
}
this_down() { installed_down this; }
other_down() { installed_down other; }

measure_dev() { # SIDE: seconds of the start, and millicores, threads and MB at rest
  local before
  env -u HTTP_PORT -u RAFT_PORT -u REDIS_PORT "$HOME_DIR/$1.release/bin/selaras" dev --port "$HTTP_PORT" >&2 &
  DEV=$!
  seconds_of await_dev
  sleep "$IDLE_SECONDS"
  before=$(usage_of $DEV)
  sleep $(((IDLE_SECONDS + 1) / 2))
  echo "$before $(usage_of $DEV)" | awk '{ printf "%.0f %d %.0f\n", ($6 - $2) / ($5 - $1) / 1e6, $7, $8 / 1024 }'
  dev_down
}

await_dev() {
  until curl -sf -m 5 -o /dev/null "$(selaras_url 1)/health/ready"; do
    kill -0 "$DEV" || fail 'selaras dev has exited'
    sleep 0.1
  done
}

dev_down() {
  [ -z "${DEV:-}" ] || { kill "$DEV" && wait "$DEV"; } || true
  DEV=''
}

family_of() { # PID: it and its descendants
  local child
  echo "$1"
  for child in $(pgrep -P "$1"); do family_of "$child"; done
}

usage_of() { # PID: the time, and the CPU nanoseconds, threads and kB of its family
  local pid
  for pid in $(family_of "$1"); do
    awk -v hertz="$(getconf CLK_TCK)" '{ printf "%.0f %d ", ($14 + $15) * 1e9 / hertz, $20 }' "/proc/$pid/stat"
    awk '/^Pss:/ { print $2 }' "/proc/$pid/smaps_rollup"
  done | awk -v now="$(date +%s.%N)" '
    { cpu += $1; threads += $2; kb += $3 } END { printf "%s %.0f %d %d", now, cpu, threads, kb }'
}

install_side() { # SIDE
  local archives=("$(root_of "$1")"/target/selaras-[0-9]*.tar.gz)
  [ -e "${archives[-1]}" ] || fail "build $(root_of "$1") first: mvn -Dquick -Drelease.skip=false package"
  if has_part checkout; then SELARAS_HOME=$HOME_DIR/$1.prepared cluster_of "$1" install; fi
  if has_part installed || has_part dev; then PREPARE=yes installed_init "$1" "${archives[-1]}"; fi
}

row() { # PART COLUMN TITLE
  has_part "$1" || return 0
  echo "| $3 | $(figure "$1-this" "$2" %.1f) | $(figure "$1-other" "$2" %.1f) | $(ratio "$1-this" "$1-other" "$2") |"
}

[ -x "${RELEASE:-}/payara/cluster.sh" ] || fail 'RELEASE must name another checkout'
[[ $TURNS =~ ^[1-9][0-9]*$ && $IDLE_SECONDS =~ ^[1-9][0-9]*$ ]] ||
  fail 'TURNS and IDLE_SECONDS must be positive whole numbers'
for part in $PARTS; do [[ " $ALL_PARTS " == *" $part "* ]] || fail "PARTS can have $ALL_PARTS, but not $part"; done
NEEDS=curl prepare start cluster this other dev
for side in this other; do install_side $side; done
for part in $PARTS; do in_turns "$TURNS" "$part" 'this other' "measure_$part"; done

echo "$(machine). $SPREAD"
printf '\n%s\n%s\n' '| | this build | other release | ratio |' '|---|---|---|---|'
row checkout 1 'payara/cluster.sh up: first start, s'
row checkout 4 'payara/cluster.sh up: restart, s'
row checkout 2 'load plan after the first start: mean, ms'
row checkout 3 'load plan after the first start: p99, ms'
row installed 1 'selaras run: first start, s'
row installed 2 'selaras run: restart, s'
row dev 1 'selaras dev: start, s'
row dev 2 'selaras dev at rest: CPU, millicores'
row dev 3 'selaras dev at rest: threads'
row dev 4 'selaras dev at rest: memory, MB'
