#!/usr/bin/env bash
# Fills a queue with more messages than fit into Redis, and drains it in order. It compares the rates with those of a
# queue that stays short, and measures the sends to another queue meanwhile. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/backlog.sh >table.md
needs curl, redis-cli, a JDK >= 21, what payara/cluster.sh needs, and 2 GB of disk for each million messages
environment (default)
  MESSAGES (10000000)  of 1 KB
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
MESSAGES=${MESSAGES:-10000000}
SHORT=6000 # fewer than a queue keeps in Redis
export REDIS_FAILOVER=yes

measure() { "$JAVA" "$HERE/DeepBacklog.java" "$(selaras_url 1)" "$@"; } # QUEUE fill|drain MESSAGES
megabytes() { echo $(($1 / 1000000)); }

prepare backlog selaras
need redis-cli redis-tools
selaras_up
for node in 0 1 2; do redis-cli -p $((REDIS_PORT + node)) CONFIG SET maxmemory 256mb >/dev/null; done

for _ in 1 2 3 4 5; do # the last turn counts
  measure short fill $SHORT >"$RESULTS/short-fill"
  measure short drain $SHORT >"$RESULTS/short-drain"
done
heap_before=$(live_heap 1)
measure deep fill "$MESSAGES" >"$RESULTS/deep-fill"
heap=$(live_heap 1) memory=$(redis_memory) disk=$(du -sm "$SELARAS_HOME/node-1/pages" | cut -f1)
measure deep drain "$MESSAGES" >"$RESULTS/deep-drain"

echo "| | messages a second | with $MESSAGES | p99 of another queue, ms | with $MESSAGES |"
echo '|---|---|---|---|---|'
for part in fill drain; do
  echo "| $part | $(figure "short-$part" 1 '%.0f!') | $(figure "deep-$part" 1 '%.0f!') |" \
    "$(figure "short-$part" 2 '%.1f!') | $(figure "deep-$part" 2 '%.1f!') |"
done
echo
echo "With the backlog, Redis used $(megabytes "$memory") MB, and the pages $disk MB on each node." \
  "The heap of a node went from $(megabytes "$heap_before") to $(megabytes "$heap") MB."
