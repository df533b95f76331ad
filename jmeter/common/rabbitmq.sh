# shellcheck shell=bash
# Three nodes of RabbitMQ, for the comparisons that have sourced beside.sh. If RABBIT_TLS is set, clients and nodes
# use TLS, with the files of that name that end in .crt and .key.
EPMD_PORT=${EPMD_PORT:-5770}
export ERL_EPMD_PORT=$EPMD_PORT ERL_EPMD_ADDRESS=127.0.0.1 RABBITMQ_USE_LONGNAME=true

rabbitmq_node() { echo "r$1@$(address_of "$1")"; }
rabbitmq_address() { echo "$(address_of "$1"):$((EPMD_PORT + $1))"; }

control() { # NODE ARGUMENT...
  (HOME=$HOME_DIR/rabbitmq RABBITMQ_NODENAME=$(rabbitmq_node "$1") on_machine "$1" rabbitmqctl -q "${@:2}" >&2)
}

start_epmd() { # MACHINE
  mkdir -p "$HOME_DIR/rabbitmq/epmd-$1"
  on_machine "$1" epmd -address "$(address_of "$1")" -port "$EPMD_PORT" >/dev/null 2>&1 &
  echo $! >"$HOME_DIR/rabbitmq/epmd-$1/pid"
  disown
}

start_rabbit() { # NODE
  local dir=$HOME_DIR/rabbitmq/$1 peer
  mkdir -p "$dir"
  {
    if [ -n "${RABBIT_TLS:-}" ]; then
      printf '%s\n' 'listeners.tcp = none' "listeners.ssl.1 = $(rabbitmq_address "$1")" \
        "ssl_options.certfile = $RABBIT_TLS.crt" "ssl_options.keyfile = $RABBIT_TLS.key"
    else
      echo "listeners.tcp.1 = $(rabbitmq_address "$1")"
    fi
    echo "distribution.listener.interface = $(address_of "$1")"
    echo 'loopback_users = none'
    echo 'cluster_formation.peer_discovery_backend = classic_config'
    for peer in $NODES; do echo "cluster_formation.classic_config.nodes.$peer = $(rabbitmq_node "$peer")"; done
  } >"$dir/rabbitmq.conf"
  HOME=$HOME_DIR/rabbitmq RABBITMQ_NODENAME=$(rabbitmq_node "$1") RABBITMQ_DIST_PORT=$((EPMD_PORT + 3 + $1)) \
    RABBITMQ_CONFIG_FILE=$dir/rabbitmq.conf RABBITMQ_MNESIA_BASE=$dir/data RABBITMQ_LOG_BASE=$dir/log \
    RABBITMQ_PID_FILE=$dir/pid RABBITMQ_ENABLED_PLUGINS_FILE=$dir/plugins \
    on_machine "$1" rabbitmq-server >"$dir/output" 2>&1 &
  disown
}

rabbitmq_up() {
  local dir=$HOME_DIR/rabbitmq node
  mkdir -p "$dir"
  (umask 077 && echo "$RANDOM$RANDOM$RANDOM" >"$dir/.erlang.cookie")
  if [ -n "${RABBIT_TLS:-}" ]; then
    printf '[{server, [{certfile, "%s.crt"}, {keyfile, "%s.key"}]}, {client, [{verify, verify_none}]}].\n' \
      "$RABBIT_TLS" "$RABBIT_TLS" >"$dir/tls"
    export RABBITMQ_CTL_ERL_ARGS="-proto_dist inet_tls -ssl_dist_optfile $dir/tls"
    export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=$RABBITMQ_CTL_ERL_ARGS
  fi
  for node in 1 ${CLOUD_DIR:+2 3}; do start_epmd "$node"; done
  for node in $NODES; do start_rabbit "$node"; done
  for node in $NODES; do     # a node that starts alone looks for its peers for minutes
    control "$node" wait "$dir/$node/pid" --timeout 120 || fail "RabbitMQ has not started: $(tail -3 "$dir/$node/output")"
  done
  control 1 await_online_nodes 3
}

rabbitmq_down() {
  local file
  for file in "$HOME_DIR"/rabbitmq/*/pid; do
    [ ! -s "$file" ] || kill -9 "$(cat "$file")"
    rm -f "$file"
  done
}

need_rabbitmq() { command -v rabbitmq-server >/dev/null || fail 'rabbitmq-server is missing; conda-forge has it'; }
