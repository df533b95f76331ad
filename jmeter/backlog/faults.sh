# shellcheck shell=bash
# The part faults of backlog.sh.

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

wait_ready() { "$HERE/../payara/selaras.sh" wait-ready --nodes "$(selaras_urls)" --timeout 10m >&2; }

await_send() { # NODE
  local end=$((SECONDS + 120))
  until curl -sf -m 10 -o /dev/null -H 'Content-Type: application/json' -d '{"message":1}' \
    "$(selaras_url "$1")/queue/produce/probe"; do
    [ $SECONDS -lt $end ] || fail 'no message was taken for two minutes'
    sleep 0.01
  done
}

# Prints the milliseconds of a fail-over, of the return of the lost server, and of a start of the whole cluster.
time_faults() {
  local node begun failover back
  wait_ready
  node=$(master)
  begun=$(now_ms)
  kill -9 "$(cat "$SELARAS_HOME/redis-$node/pid")"
  await_send $((node % 3 + 1))
  failover=$(($(now_ms) - begun)) begun=$(now_ms)
  selaras redis start "$node"
  wait_ready
  back=$(($(now_ms) - begun))
  selaras down
  begun=$(now_ms)
  selaras up
  wait_ready
  await_send 1
  echo "$failover $back $(($(now_ms) - begun))"
}

measure_faults() { # STATE
  local turn
  for ((turn = 0; turn < TURNS; turn++)); do time_faults >>"$RESULTS/faults-$1"; done
  megabytes "$(used_memory)" >"$RESULTS/memory-$1"
}

# Starts a new cluster, and fills its Redis to 85 %. At 90 % it would refuse the message that shows that it works.
fill_without_pages() {
  PAGES_MODE=off QUEUE_MEMORY_PERCENT=0 selaras_up
  while [ "$(used_memory)" -lt $(((REDIS_MB << 20) * 85 / 100)) ]; do
    ask selaras 400 'fill 4000 60' >/dev/null
  done
}

print_faults() {
  local column=0 title
  echo "$TURNS turns. $SPREAD"
  echo
  echo "| ms | $(figure selaras-fill 3 '%.0f!') messages in pages, and $(cat "$RESULTS/memory-paged") MB in Redis |" \
    "no pages, and $(cat "$RESULTS/memory-full") MB in Redis |"
  echo '|---|---|---|'
  for title in 'from the death of the master of Redis to the next confirmed send' \
    'from the start of that server until it has its vote again' \
    'from a start of the whole cluster until all is ready'; do
    column=$((column + 1))
    echo "| $title | $(figure faults-paged $column) | $(figure faults-full $column) |"
  done
  echo
}
