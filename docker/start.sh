#!/usr/bin/env bash
# Runs bin/selaras in the container, with its arguments. Its settings come from the environment and from
# conf/selaras.conf, if that is mounted. If neither names a node or a Redis, the container is all that a test needs: one
# node with a Redis inside, which serves every caller.
set -euo pipefail
if [ -e /opt/selaras/conf/selaras.conf ]; then
  exec /opt/selaras/bin/selaras "$@"
fi
redis=${REDIS_URI:-}${REDIS_CLUSTER_NODES:-}${REDIS_SENTINEL_NODES:-}${REDIS_OWN_ADDRESS:-}
if [ -z "${NODE_ID:-}${CLUSTER_NODES:-}$redis" ]; then
  export CLUSTER_NODES=node-1=127.0.0.1:8001:9001 REDIS_URI=redis://127.0.0.1:6379
  export PAGES_MODE=${PAGES_MODE:-on}
  export SECURITY_OPEN_REMOTE=${SECURITY_OPEN_REMOTE:-true} SECURITY_OPEN_HOSTS=${SECURITY_OPEN_HOSTS:-*}
  if [ "${1:-run}" = run ]; then
    mkdir -p /data/redis
    redis-server --dir /data/redis --bind 127.0.0.1 --appendonly yes --save '' --loglevel warning &
  fi
else
  export CLUSTER_NODES=${CLUSTER_NODES:-node-1=node-1:8001:9001,node-2=node-2:8001:9001,node-3=node-3:8001:9001}
  if [ -z "$redis" ]; then
    export REDIS_URI=redis://redis:6379
  fi
fi
exec /opt/selaras/bin/selaras "$@"
