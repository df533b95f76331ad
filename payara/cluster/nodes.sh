# shellcheck shell=bash
# Starts and stops nodes.

start_node() { # N
  local n=$1 dir=$STATE/node-$1 own_addresses=CLUSTER_NODES_$1 addresses redis_uri=${REDIS_URI:-} also=()
  local pages=${PAGES_MODE:-auto}
  let_end "node-$n"
  if is_running "node-$n"; then
    if is_paused "node-$n"; then signal "node-$n" CONT && say "node-$n   was paused and continues"; fi
    say "node-$n   already running"
    return
  fi
  require_node_ports "$n"
  mkdir -p "$dir"
  keep_log "$dir"
  if has_failover; then
    local -x REDIS_OWN_ADDRESS
    REDIS_OWN_ADDRESS=127.0.0.1:$(redis_port "$n")
  elif [ -z "$CONFIGURED_REDIS" ]; then
    redis_uri=redis://127.0.0.1:$REDIS_PORT
    pages=${PAGES_MODE:-on}                     # the node cannot tell this Redis from one of others
  fi
  [ -z "${ALSO_WAR:-}" ] || also=(--deploy "$ALSO_WAR")
  addresses=$(node_addresses)
  SELARAS_DATA=$dir SELARAS_LOGS=$dir NODE_ID=node-$n NODE_PORT=$(http_port "$n") API_TLS_PORT=$(tls_port "$n") \
    CLUSTER_NODES=${!own_addresses:-${CLUSTER_NODES:-$addresses}} REDIS_URI=$redis_uri PAGES_MODE=$pages \
    with_app "$(deployable)" launch "node-$n" bash "$HERE/selaras.sh" run ${also[@]+"${also[@]}"}
  say "node-$n   starting on $(http_port "$n"), pid $(saved_pid "node-$n")"
}

# node_addresses: cluster.nodes for all nodes of NODES
node_addresses() {
  local n all=''
  for n in $NODES; do all="$all,node-$n=127.0.0.1:$(http_port "$n"):$(raft_port "$n")"; done
  say "${all#,}"
}

stop_nodes() {
  local n all late=''
  all=$(running_nodes)
  for n in $all; do terminate "node-$n"; done
  for n in $all; do
    await_exit "node-$n" "$STOP_SECONDS" || late="$late node-$n"
  done
  for n in $late; do
    say "$n   did not stop in time; killed"
    kill_now "$n"
  done
  await_recording_end
}
