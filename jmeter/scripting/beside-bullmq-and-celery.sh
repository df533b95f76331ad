#!/usr/bin/env bash
# Measures the package for Node.js beside BullMQ, and that for Python beside Celery. Selaras has one Redis, and the
# peers have another with the same settings, so both sides sync each write. The same loads (loads.mjs, loads.py) run in
# short turns that alternate, with messages of 1 KB and handlers that do nothing. The part `jobs` measures
# jobs and joins from Node.js, whose handlers return a small result. The part `everyday` measures the time from submit
# to result at 100 jobs a second (../common/everyday.sh). The part `processes` measures Python's worker command
# beside Celery's prefork pool (processes.py). The tables are on stdout.
#
# shellcheck source-path=SCRIPTDIR source-path=SCRIPTDIR/..
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/scripting/beside-bullmq-and-celery.sh >table.md
needs wrk, curl, redis-server, Node.js with npm, a Python with celery and redis, and what payara/cluster.sh needs
environment (default)
  PARTS (node python)  also jobs, everyday and processes
  PYTHON (python3)
  SECONDS_EACH (1)  about how long each load lasts
  WARM_UP (8)       how many turns of Selaras come before, since the code of its nodes has to be compiled
  TURNS (5)         how often each is measured
  JOIN_PARTS (100000)  JOIN_TURNS (2): the size of the large join, and how often that is measured
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each. The peers use the next port for Redis
EOF
  everyday_usage
}

. "$(dirname "${BASH_SOURCE[0]}")/../common/beside.sh"
. "$HERE/common/everyday.sh"
PARTS=${PARTS:-node python} PYTHON=${PYTHON:-python3} SECONDS_EACH=${SECONDS_EACH:-1}
export REDIS_OPTS='--appendfsync always'
PEER_PORT=$((REDIS_PORT + 1)) PLACE=$HERE/../target/scripting
LOADS=('send 1' 'send 50' 'work 1' 'work 50')
declare -A TITLES=(['send 1']='send, 1 caller' ['send 50']='send, 50 callers' ['work 1']='a worker, 1 handler'
  ['work 50']='a worker, 50 handlers')

install_packages() { # CHECKOUT DIRECTORY
  mkdir -p "$2"
  cp "$HERE"/scripting/{package.json,*.mjs,*.py} "$2"
  "$1/payara/release/clients.sh" "$2" >&2
  (cd "$2" && npm install --no-save --no-audit --no-fund --no-update-notifier --loglevel=error ./selaras-*.tgz >&2)
}

peer_up() {
  mkdir -p "$HOME_DIR/peer/redis"
  redis-server --appendonly yes --appendfsync always --save '' --bind 127.0.0.1 --port $PEER_PORT \
    --dir "$HOME_DIR/peer/redis" --daemonize yes --pidfile "$HOME_DIR/peer/redis/pid" >&2
}
peer_down() { [ ! -s "$HOME_DIR/peer/redis/pid" ] || kill "$(cat "$HOME_DIR/peer/redis/pid")"; }
peer_redis_servers() { echo $PEER_PORT; }

run() { ask "$2" 120 "$1 $SECONDS_EACH"; } # LOAD PROGRAM: messages a second, and the program's µs for each

measure() { # TURNS of warm-up, PEER, PROGRAM... of Selaras
  local load turn program
  for load in "${LOADS[@]}"; do
    run "$load" "$2" >/dev/null
    for ((turn = 0; turn < $1; turn++)); do for program in "${@:3}"; do run "$load" "$program" >/dev/null; done; done
  done
  for load in "${LOADS[@]}"; do in_turns "${TURNS:-5}" "$load" "${*:2}" run "$load"; done
}

row() { # TITLE LOAD PROGRAM PEER
  local own=$2-$3 peer=$2-$4
  echo "| $1 | $(figure "$own" 1 %.0f!) | $(figure "$peer" 1 %.0f!) | $(ratio "$own" "$peer")" \
    "| $(figure "$own" 2 %.0f!) | $(figure "$peer" 2 %.0f!) |"
}

heading() { # LANGUAGE PEER
  printf '\n| %s, messages a second | Selaras | %s | Selaras / %s | µs, Selaras | µs, %s |\n' "$1" "$2" "$2" "$2"
  echo '|---|---|---|---|---|---|'
}

part_node() {
  local load
  start_program node node "$PLACE/loads.mjs" selaras "$(selaras_urls)"
  start_program bullmq node "$PLACE/loads.mjs" bullmq $PEER_PORT
  measure "$warm_up" bullmq node
  heading "Node.js $(node -p process.versions.node)" BullMQ
  for load in "${LOADS[@]}"; do row "${TITLES[$load]}" "$load" node bullmq; done
}

run_one() { # PROGRAM:LOAD_NUMBER
  local load=${1#*:}
  run "${load/_/ }" "${1%%:*}"
}

compared() { # TITLE FORMAT COLUMN, and the PROGRAM:LOAD_NUMBER of Selaras and of the other
  echo "| $1 | $(figure "jobs-$4" "$3" "$2") | $(figure "jobs-$5" "$3" "$2") | $(ratio "jobs-$4" "jobs-$5" "$3") |"
}

part_jobs() {
  local count=${JOIN_PARTS:-100000} turn load phase column=0
  local loads=(node:{send,submit,work,results}_50 node:trip_1 node:last_10)
  local of_peer=(bullmq:{submit,results}_50 bullmq:trip_1 bullmq:last_10)
  local few=$((count / 50 + 1))
  start_program node node "$PLACE/loads.mjs" selaras "$(selaras_urls)"
  start_program bullmq node "$PLACE/loads.mjs" bullmq $PEER_PORT
  for load in "${of_peer[@]}" "bullmq:joined_$few"; do run_one "$load" >/dev/null; done
  for ((turn = 0; turn < warm_up; turn++)); do
    for load in "${loads[@]}" "node:joined_$few"; do run_one "$load" >/dev/null; done
  done
  in_turns "${TURNS:-5}" jobs 'node:send_50 node:submit_50 bullmq:submit_50' run_one
  in_turns "${TURNS:-5}" jobs 'node:work_50 node:results_50 bullmq:results_50' run_one
  in_turns "${TURNS:-5}" jobs 'node:trip_1 bullmq:trip_1 node:last_10 bullmq:last_10' run_one
  printf '\n| Node.js %s | Selaras | the other | Selaras / the other |\n|---|---|---|---|\n' "$(node -p process.versions.node)"
  compared 'jobs a second, 50 callers; beside plain messages' %.0f! 1 node:submit_50 node:send_50
  compared 'jobs a second, 50 handlers; beside plain messages' %.0f! 1 node:results_50 node:work_50
  compared 'jobs a second, 50 callers; beside BullMQ' %.0f! 1 {node,bullmq}:submit_50
  compared 'jobs a second, 50 handlers; beside BullMQ' %.0f! 1 {node,bullmq}:results_50
  for phase in median '90th percentile'; do
    column=$((column + 1))
    compared "µs from submit to result, $phase; beside BullMQ" %.0f! $column {node,bullmq}:trip_1
    compared "µs from the last part to the last step, $phase; beside BullMQ" %.0f! $column {node,bullmq}:last_10
  done
  in_turns "${JOIN_TURNS:-2}" jobs "node:unjoined_$count node:joined_$count bullmq:joined_$count" run_one
  column=0
  for phase in 'in all' stored handled; do
    column=$((column + 1))
    compared "$count parts, a second, $phase; beside jobs without a join" %.0f! $column node:{joined,unjoined}_"$count"
    compared "$count parts, a second, $phase; beside a flow of BullMQ" %.0f! $column {node,bullmq}:joined_"$count"
  done
}

part_everyday() {
  if [ -n "${RELEASE:-}" ]; then
    install_packages "$RELEASE" "$PLACE-release"
    release_up
    start_program release node "$PLACE-release/loads.mjs" selaras "$(second selaras_urls)"
  fi
  start_program selaras node "$PLACE/loads.mjs" selaras "$(selaras_urls)"
  start_program peer node "$PLACE/loads.mjs" bullmq $PEER_PORT
  everyday peer BullMQ 100 10
}

part_python() {
  local load kind
  export PYTHONPATH=$HERE/../src/python C_FORCE_ROOT=yes
  for kind in threads asyncio; do start_program $kind "$PYTHON" "$PLACE/loads.py" $kind "$(selaras_urls)"; done
  start_program celery "$PYTHON" "$PLACE/loads.py" celery $PEER_PORT
  measure $(((warm_up + 1) / 2)) celery threads asyncio
  say "Celery $("$PYTHON" -c 'import celery; print(celery.__version__)')"
  heading "$("$PYTHON" --version)" Celery
  for load in "${LOADS[@]}"; do
    for kind in threads asyncio; do row "${TITLES[$load]}, $kind" "$load" $kind celery; done
  done
}

drain() { ask "$2" 240 "4 $1"; } # JOBS PROGRAM

part_processes() {
  local turn
  export PYTHONPATH=$HERE/../src/python C_FORCE_ROOT=yes
  start_program tasks env SYSTEM=selaras ADDRESS="$(selaras_urls)" "$PYTHON" "$PLACE/processes.py"
  start_program prefork env SYSTEM=celery ADDRESS=$PEER_PORT "$PYTHON" "$PLACE/processes.py"
  for ((turn = 0; turn < warm_up; turn++)); do drain 10000 tasks >/dev/null; done
  in_turns "${TURNS:-5}" processes 'tasks prefork' drain 3000
  printf '\n| %s, jobs a second | Selaras | Celery | Selaras / Celery |\n|---|---|---|---|\n' "$("$PYTHON" --version)"
  echo "| 4 processes, results kept | $(figure processes-tasks) | $(figure processes-prefork)" \
    "| $(ratio processes-tasks processes-prefork) |"
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
for part in $PARTS; do declare -F "part_$part" >/dev/null || fail "unknown part: $part"; done
if [[ $PARTS == *everyday* ]]; then check_everyday; else RELEASE=''; fi
[ -z "${RELEASE:-}" ] || PARTS="everyday ${PARTS/everyday/}" # first, so that both clusters have had the same load
need redis-server redis-server
need npm npm
[[ $PARTS != *python* && $PARTS != *processes* ]] ||
  "$PYTHON" -c 'import celery, redis' || fail 'Debian: apt install python3-celery python3-redis'
prepare beside-bullmq-and-celery programs peer selaras release
install_packages "$HERE/.." "$PLACE"
peer_up
selaras_up
machine
warm_up=${WARM_UP:-8}
for part in $PARTS; do
  "part_$part"
  programs_down
  NEXT_DESCRIPTOR=4
  [ "$part" = everyday ] || warm_up=1 # the nodes have run at full load now
done
