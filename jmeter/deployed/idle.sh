# shellcheck shell=bash
# The load idle of deployed.sh: what the three machines of each side use without any traffic.

idle_usage() { # SIDE: the time, the CPU µs and the syncs so far, and the present threads and kB
  local files=("$HOME_DIR/$1"/*/pid) file pid syncs=0 threads=0 memory=0
  for file in "${files[@]}"; do
    pid=$(<"$file")
    [[ -z ${CLOUD_DIR:-} || ! -e $CLOUD_DIR/syncs/$pid ]] || syncs=$((syncs + $(stat -c %s "$CLOUD_DIR/syncs/$pid")))
    threads=$((threads + $(awk '/^Threads:/ { print $2 }' "/proc/$pid/status")))
    memory=$((memory + $(awk '/^Pss:/ { print $2 }' "/proc/$pid/smaps_rollup")))
  done
  echo "$(date +%s.%N) $(cpu_micros "${files[@]}") $syncs $threads $memory"
}

idle_rows() { # TITLE 'SIDE...': measures all sides at the same time
  local side
  say "idle: $1"
  sleep "$IDLE_SECONDS"
  for side in $2; do idle_usage "$side" >"$RESULTS/idle-$side"; done
  sleep $(((IDLE_SECONDS + 1) / 2))
  for side in $2; do
    echo "$(<"$RESULTS/idle-$side") $(idle_usage "$side")" | awk -v row="| $1 | $(name_of "$side")" '{
      seconds = $6 - $1
      printf "%s | %.0f | %.0f | %d | %.0f |\n", row, ($7 - $2) / seconds / 1000, ($8 - $3) / seconds, $9, $10 / 1024
    }'
  done
}

idle_table() {
  local build
  echo "$(machine); TLS on every connection; measured after $IDLE_SECONDS s of rest."
  printf '\n%s\n%s\n' '| three idle machines | | CPU, millicores | syncs/s | threads | memory, MB |' '|---|---|---|---|---|---|'
  idle_rows 'no clients' "$(sides_of idle)"
  PEERS=no fleet_programs_up
  for build in $BUILDS; do
    tell_fleet "$build" "start 1 $IDLE_QUEUES"
    tell_fleet "$build" await
    tell_fleet "$build" "peak $FLEET_OPEN $((5 * SECONDS_EACH))"
  done
  idle_rows "a worker waits on $IDLE_QUEUES queues" "$BUILDS"
}
