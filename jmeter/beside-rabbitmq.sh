#!/usr/bin/env bash
# Measures Jakarta Messaging beside the quorum queues of RabbitMQ, at equal safety: each side has three servers, and
# confirms a message when two of them have it on disk. The same loads (MessageLoads.java) run in short turns that
# alternate. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-rabbitmq.sh >table.md
needs wrk, curl, Maven, a JDK >= 21, what payara/cluster.sh needs, and RabbitMQ 4 with epmd on the PATH
environment (default)
  SECONDS_EACH (1)  how long each load lasts
  WARM_UP (10)      how many turns of all loads come before, since the code has to be compiled
  TURNS (5)         how often each is measured
  LOADS             some of: $ALL_LOADS
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
  EPMD_PORT (5770)  RabbitMQ uses this port and the six after it
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside-broker.sh"
EPMD_PORT=${EPMD_PORT:-5770}
export REDIS_FAILOVER=yes ERL_EPMD_PORT=$EPMD_PORT ERL_EPMD_ADDRESS=127.0.0.1

control() { HOME=$HOME_DIR/rabbitmq rabbitmqctl -q -n "r$1@localhost" "${@:2}" >&2; } # NODE ARGUMENT...

start_rabbit() { # NODE
  local dir=$HOME_DIR/rabbitmq/$1 peer
  mkdir "$dir"
  {
    echo "listeners.tcp.1 = 127.0.0.1:$((EPMD_PORT + $1))"
    echo 'distribution.listener.interface = 127.0.0.1'
    echo 'cluster_formation.peer_discovery_backend = classic_config'
    for peer in $NODES; do echo "cluster_formation.classic_config.nodes.$peer = r$peer@localhost"; done
  } >"$dir/rabbitmq.conf"
  HOME=$HOME_DIR/rabbitmq RABBITMQ_NODENAME=r$1@localhost RABBITMQ_DIST_PORT=$((EPMD_PORT + 3 + $1)) \
    RABBITMQ_CONFIG_FILE=$dir/rabbitmq.conf RABBITMQ_MNESIA_BASE=$dir/data RABBITMQ_LOG_BASE=$dir/log \
    RABBITMQ_PID_FILE=$dir/pid RABBITMQ_ENABLED_PLUGINS_FILE=$dir/plugins rabbitmq-server >"$dir/output" 2>&1 &
  disown
}

rabbitmq_up() {
  local dir=$HOME_DIR/rabbitmq node
  mkdir -p "$dir/epmd"
  (umask 077 && echo "$RANDOM$RANDOM$RANDOM" >"$dir/.erlang.cookie")
  epmd -address 127.0.0.1 -port "$EPMD_PORT" >/dev/null 2>&1 &
  echo $! >"$dir/epmd/pid"
  disown
  for node in $NODES; do start_rabbit "$node"; done
  for node in $NODES; do     # a node that starts alone looks for its peers for minutes
    control "$node" wait "$dir/$node/pid" --timeout 120 || fail "RabbitMQ has not started: $(tail -3 "$dir/$node/output")"
  done
  control 1 await_online_nodes 3
}

rabbitmq_down() {
  local file
  for file in "$HOME_DIR"/rabbitmq/*/pid; do [ ! -s "$file" ] || kill -9 "$(cat "$file")"; done
}

programs_up() {
  local jars
  start_jms_program selaras "$(selaras_urls)"
  mvn -q -f "$HERE/rabbitmq/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$HOME_DIR/rabbitmq/jars" >&2
  jars=$HOME_DIR/program:$(cat "$HOME_DIR/rabbitmq/jars")
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE/RabbitSpeed.java"
  start_program rabbitmq "$JAVA" -cp "$jars" RabbitSpeed $((EPMD_PORT + 1))
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
check_loads
command -v rabbitmq-server >/dev/null || fail 'rabbitmq-server is missing; conda-forge has it'
prepare beside-rabbitmq programs rabbitmq selaras
rabbitmq_up
selaras_up
programs_up
compare rabbitmq RabbitMQ
