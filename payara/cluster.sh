#!/usr/bin/env bash
# Runs a Selaras cluster on this machine: Payara Micro nodes and a Redis. This file has the commands; their functions
# are in the directory cluster/.
#
# All state is under SELARAS_HOME: app/ (the installed build), node-N/ (log, Raft directory, pages, pid), redis/
# or redis-N/, and the files nodes and settings, with the members and the saved settings.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: payara/cluster.sh <command>
  up [COUNT]   build if needed, start Redis and the nodes, end when all are ready. A new cluster has
               three nodes, or COUNT: one alone is enough for development
  build        build the server and the command line, if their sources have changed
  install      build, unpack the server and create the class archive, which up does in the background
  dev [OPTION...]                           run selaras dev: one temporary node in the foreground
  status       node, pid, role, term, commit index and memory of each node
  stop N       stop node N cleanly          kill N    kill -9 node N
  pause N      suspend node N (SIGSTOP)     resume N  let it continue (SIGCONT)
  start N      start node N                 logs N    the end of its log; follows it on a terminal
  restart      stop all nodes and start them again, with a new build if there is one
  rolling-restart                           restart one node after the other, the leader last; clients that
               retry at another node see no failure
  add N        start node N without a state and add it to the cluster; a running node is only added
  remove N     remove node N from the cluster, and stop it if it runs; its state is moved aside
  backup FILE  save the locks, the definitions and the messages
  restore FILE start a new cluster from a backup; the nodes must be down, and their state is moved aside.
               A Redis that has queues keeps them; after clean, the messages are restored too
  redis stop|kill|pause|resume|start [N]    the same for the Redis that up started; with REDIS_FAILOVER, for the
               server of node N, and start without N starts all that are down
  down         stop all nodes, then Redis; the state stays
  clean        down, and remove the state; the unpacked server stays
environment variables (default); those of up, restart and rolling-restart are saved for later calls, until clean;
an empty value removes a saved one
  SELARAS_HOME (.cluster)  HTTP_PORT (8001)  RAFT_PORT (9001)  REDIS_PORT (6379): ports of node-1, Redis
  UP_SECONDS   seconds a start may take (180)
  SELARAS_RECORD  no: never create the class archive in the background
  JAVA_OPTS    more JVM options      JAVA_HOME  a JDK >= 25; else the newest one found
  REDIS_URI    a Redis >= 7.0 to use instead of starting one; or REDIS_CLUSTER_NODES, or
               REDIS_SENTINEL_NODES with REDIS_SENTINEL_MASTER: host:port,host:port,...
  REDIS_OPTS   more options of the Redis that up starts, as --appendfsync always
  REDIS_FAILOVER  yes: each node of a new cluster gets a Redis, from REDIS_PORT on, and the nodes choose the master
  SELARAS_TOKEN  the token, if the nodes require one: a reader's for rolling-restart, an
               operator's for backup, add and remove
  API_TLS_KEY, API_TLS_CERTIFICATE  PEM files, for HTTPS at API_TLS_PORT (8443) and the ports after it
  LOG_FORMAT   text (default) or json: the lines of node.log
  any other configuration key, as CACHE_CAPACITY for cache.capacity
  ALSO_WAR     a second application beside Selaras on each node, under its own name (for measurements)
  CLUSTER_NODES_N  cluster.nodes of node N alone, if it reaches the others at other addresses
EOF
}

say() { printf '%s\n' "$*"; }
fail() { say "error: $*" >&2; exit 1; }

HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=${HERE%/*}
. "$HERE/node/java.sh"
. "$HERE/node/modules.sh"
. "$HERE/node/bundled-redis.sh"
. "$HERE/node/redis-settings.sh"
. "$HERE/node/redis-files.sh"
. "$HERE/cluster/settings.sh"
. "$HERE/cluster/processes.sh"
. "$HERE/cluster/http.sh"
. "$HERE/cluster/build.sh"
. "$HERE/cluster/app.sh"
. "$HERE/cluster/redis.sh"
. "$HERE/cluster/failover.sh"
. "$HERE/cluster/sentinels.sh"
. "$HERE/cluster/logs.sh"
. "$HERE/cluster/nodes.sh"
. "$HERE/cluster/readiness.sh"
. "$HERE/cluster/members.sh"
. "$HERE/cluster/backup.sh"

# Fails if anything is missing, before a command starts, stops or moves something.
prepare() {
  local n
  command -v curl >/dev/null || fail 'curl is needed'
  print_loaded_settings
  warn_of_unknown_settings
  check_failover
  find_java
  build_for_nodes
  for n in $NODES; do is_running "node-$n" || require_node_ports "$n"; done
}

build() {
  find_java
  build_with_cli
}

dev() { # OPTION...
  { build; install_app; } >&2
  with_app "$(deployable)" exec bash "$HERE/selaras.sh" dev "$@"
}

install() {
  build
  prepare
  install_app
  create_class_archive
}

up() {
  local n
  prepare
  install_app
  start_redis
  SAVE_SETTINGS=yes
  save_nodes "$NODES"
  for n in $NODES; do start_node "$n"; done
  await_nodes ready "$NODES"
  await_leader
  unset RAFT_RESTORE_FILE && rm -f "$STATE/restore"
  if [ -z "$SAVE_SETTINGS" ]; then
    save_settings
  elif [ "$(current_settings)" != "$(saved_settings)" ]; then
    say 'running nodes keep their settings; to change them, pass the new ones to: payara/cluster.sh restart or rolling-restart'
  fi
  print_first_steps
}

print_first_steps() {
  local token=''
  [ "${SECURITY_MODE:-open}" = open ] || token=" -H \"Authorization: Bearer \$SELARAS_TOKEN\""
  cat <<EOF
leader   $LEADER; all nodes are ready. Try:
  curl -s$token localhost:$(http_port 1)/status
  curl -s$token -H 'Content-Type: application/json' localhost:$(http_port 1)/lock \\
    -d '{"resource_id":"file1","lock_type":"exclusive","holder_id":"client1"}'
  payara/cluster.sh status
EOF
  [ "$NODES" = 1 ] ||
    say "  payara/cluster.sh kill ${LEADER#node-}      # another node takes over; then: start ${LEADER#node-}"
}

status() {
  local n all reports=''
  all=$(sorted "$NODES $(running_nodes)")
  if any_node_runs && has_cli; then reports=$(cli "$all" status --json --timeout 2s 2>/dev/null) || true; fi
  print_row NODE PID ROLE TERM COMMIT_INDEX MEMORY
  for n in $all; do print_node "$n" "$reports"; done
  [ -n "$CONFIGURED_REDIS" ] || print_redis
}

print_row() { printf '%-10s %-8s %-10s %6s %13s %9s\n' "$@"; }

print_node() { # N REPORTS
  local pid json role
  pid=$(pid_of "node-$1") || { print_row "node-$1" - down - - -; return; }
  json=$(grep -F "\"address\":\"127.0.0.1:$(http_port "$1")\"" <<<"$2") || json=$(get "$1" /health/locks)
  role=$(json_field role "$json" || say 'no answer')
  case $json in *'"waits for '* | *'"waits_for"'*) role=waiting ;; esac
  ! is_paused "node-$1" || role=paused
  print_row "node-$1" "$pid" "$role" "$(json_field term "$json" || say -)" \
    "$(json_field commit_index "$json" || say -)" "$(memory "$pid")"
}

print_redis() {
  local name pid
  for name in $(redis_processes); do
    pid=$(pid_of "$name") || { print_row "$name" - down - - -; continue; }
    print_row "$name" "$pid" "$(redis_role "$name")" - - "$(memory "$pid")"
  done
}

memory() { ps -o rss= -p "$1" 2>/dev/null | awk '{printf "%d MB", $1 / 1024}' || say -; }

start() { # N
  refuse_sentinels
  find_java
  require_app
  start_node "$1"
  await_nodes live "$1"
}

restart() {
  prepare
  stop_nodes
  up
}

rolling_restart() {
  local n waiting=$NODES
  check_rolling_restart
  prepare
  install_app one-by-one
  SAVE_SETTINGS=yes
  while [ -n "$waiting" ]; do
    await_leader                                # each restart may change it
    n=$(next_to_restart "$waiting")
    stop_process "node-$n"
    start_node "$n"
    await_nodes ready "$n"
    cli "$NODES" wait-ready --timeout "${UP_SECONDS}s"
    waiting=$(sorted "${waiting//$n/}" || true)
  done
  remove_old_wars
}

check_rolling_restart() {
  refuse_sentinels
  [ "$(count "$NODES")" -gt 2 ] ||
    fail 'with fewer than three members none can be stopped: use payara/cluster.sh restart, or add one first'
  check_common_settings
  cli "$NODES" wait-ready --timeout 10s >/dev/null || fail 'all nodes must be ready first: payara/cluster.sh up'
}

# next_to_restart 'N...': the first of them that does not lead, else the leader
next_to_restart() {
  local n
  for n in $1; do [ "$n" = "${LEADER#node-}" ] || { say "$n"; return; }; done
  say "${LEADER#node-}"
}

down() {
  local name
  stop_nodes
  for name in $SENTINELS redis-{1..9} redis; do
    terminate "$name"
    await_exit "$name" "$STOP_SECONDS" || fail "$name did not stop within $STOP_SECONDS s"
  done
  say 'down'
}

clean() {
  down
  rm -rf "$STATE"/{node,redis,sentinel}-[1-9] "$STATE"/{redis,with-sentinels,nodes,settings,restore}
  say "$APP stays, so that the next start is quick"
}

logs() { # N
  local log=$STATE/node-$1/node.log.0
  [ -e "$log" ] || fail "node-$1 has no log yet"
  if [ -t 1 ]; then tail -n 50 -F "$log"; else tail -n 200 "$log"; fi
}

redis() { # stop|kill|pause|resume|start [N]
  local name=redis
  if has_failover && [ "$1$2" != start ]; then
    [[ $2 == [1-9] && " $NODES " == *" $2 "* ]] || is_running "redis-$2" ||
      fail "redis $1 needs the number of a server; there are: $NODES"
    name=redis-$2
  fi
  case $1 in
    start) if [ "$name" = redis ]; then start_redis; else start_own_servers "$2"; fi ;;
    stop) stop_process "$name" ;;
    kill) kill_now "$name" ;;
    pause) signal "$name" STOP ;;
    resume) signal "$name" CONT ;;
    *) usage >&2; exit 2 ;;
  esac
}

# Sets the directories and the settings that all commands use.
initialize() {
  SELARAS_HOME=${SELARAS_HOME:-$ROOT/.cluster}
  # for its owner alone: it has locks, messages and secrets in it
  [ -e "$SELARAS_HOME" ] || { mkdir -p "$SELARAS_HOME" && chmod 700 "$SELARAS_HOME"; }
  STATE=$(cd "$SELARAS_HOME" && pwd -P)
  APP=$STATE/app
  load_settings
  HTTP_PORT=${HTTP_PORT:-8001} RAFT_PORT=${RAFT_PORT:-9001} REDIS_PORT=${REDIS_PORT:-6379}
  UP_SECONDS=${UP_SECONDS:-180}
  STOP_SECONDS=$((24 + (${STOP_NOTICE_MS:-500} + ${STOP_PATIENCE_MS:-6000}) / 1000))
  NODES=$(saved_nodes)
  CONFIGURED_REDIS=$(configured_redis)
  case ${ALSO_WAR:-} in '' | /*) ;; *) ALSO_WAR=$PWD/$ALSO_WAR ;; esac
  case ${LOG_FORMAT:-text} in text | json) ;; *) fail "LOG_FORMAT=$LOG_FORMAT is neither text nor json" ;; esac
  trap undo_failed_start EXIT
  trap 'exit 130' INT TERM
}

case ${1:-} in
  up) initialize; choose_nodes "${2:-}" ;;
  build) ;;
  dev | install | status | restart | rolling-restart | down | clean | redis) initialize ;;
  start | stop | kill | pause | resume | logs | remove) initialize; require_node "$1" "${2:-}" ;;
  add) initialize; case ${2:-} in [1-9]) ;; *) fail 'add needs the number of a node, 1 to 9' ;; esac ;;
  backup | restore) initialize; [ -n "${2:-}" ] || fail "$1 needs a file" ;;
  -h | --help | help) usage; exit ;;
  *) usage >&2; exit 2 ;;
esac
case $1 in
  dev) dev "${@:2}" ;;
  stop) stop_process "node-$2" ;;
  kill) kill_now "node-$2" ;;
  pause) signal "node-$2" STOP ;;
  resume) signal "node-$2" CONT ;;
  rolling-restart) rolling_restart ;;
  redis) redis "${2:-}" "${3:-}" ;;
  *) "$1" "${2:-}" ;;
esac
