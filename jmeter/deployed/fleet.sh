# shellcheck shell=bash
# The load fleet of deployed.sh; ../README.md#a-fleet has the method. Each side has a program with these commands:
#
#   start INSTANCES QUEUES   starts all instances together, without waiting for them
#   await                    waits until they have started
#   steady RATE SECONDS      sends messages at random times
#   peak OPEN SECONDS        keeps this many messages between their send and their handler
#   close                    stops the instances
#
# Both loads respond with messages a second, p50 and p99 in ms, the missing messages, and the seconds until normal.
FLEET_RATE=40 FLEET_OPEN=64

ask_fleet() { ask "$1_fleet" 300 "$2"; } # SIDE COMMAND
tell_fleet() { ask_fleet "$@" >/dev/null; }
fleet_turn() { ask_fleet "$2" "$1"; } # COMMAND SIDE

fleet_programs_up() {
  local build
  for build in $BUILDS; do
    with_credentials "$build" start_client "${build}_fleet" "$(jars_of "$build")" deployed/SelarasFleet.java \
      "$(of_build "$build" installed_urls)"
  done
  if takes_part rabbitmq; then
    start_client rabbitmq_fleet "$RABBIT_JARS" rabbitmq/RabbitFleet.java "$(for_machines "$NODES" rabbitmq_address)"
  fi
}

open_fleets() { # SHAPE PASSES: each pass warms up for a few seconds
  local side pass seconds
  for side in $(sides_of fleet); do
    say "fleet: starting $1 on $side"
    tell_fleet "$side" "start ${1/x/ }"
    tell_fleet "$side" await
    seconds=1
    if is_build "$side"; then seconds=3; fi
    for ((pass = 0; pass < $2; pass++)); do
      tell_fleet "$side" "peak $FLEET_OPEN $seconds"
      tell_fleet "$side" "steady $((3 * FLEET_RATE)) 1"
    done
  done
}

close_fleets() {
  local side
  for side in $(sides_of fleet); do tell_fleet "$side" close; done
}

shape_rows() { # SHAPE
  local side steady=$1-steady peak=$1-peak ratios before
  before=$(installed_elections selaras)
  open_fleets "$1" 1
  in_turns "$TURNS" "$steady" "$(sides_of fleet)" fleet_turn "steady $FLEET_RATE $((SECONDS_EACH + 1))"
  in_turns "$TURNS" "$peak" "$(sides_of fleet)" fleet_turn "peak $FLEET_OPEN $SECONDS_EACH"
  close_fleets
  for side in $(sides_of fleet); do
    ratios="| | $(($(installed_elections selaras) - before))"
    [ "$side" = selaras ] ||
      ratios="$(ratio "$steady-selaras" "$steady-$side" 2) | $(ratio "$peak-selaras" "$peak-$side") |"
    echo "| ${1/x/ × } | $(name_of "$side") | $(figure "$steady-$side" 2 '%.1f!') | $(figure "$steady-$side" 3 '%.1f!') |" \
      "$(figure "$peak-$side") | $(($(total "$steady-$side" 4) + $(total "$peak-$side" 4))) | $ratios |"
  done
}

recovery_row() { # EVENT SIDE: the event has just happened
  local figures
  say "fleet: $1, $2"
  figures=$(ask_fleet "$2" "steady $FLEET_RATE $RECOVERY_SECONDS")
  echo "$figures" | awk -v row="| $1 | $(name_of "$2")" -v seconds="$RECOVERY_SECONDS" '
    { printf "%s | %s | %.1f | %.1f | %d |\n", row, ($5 > seconds - 1 ? "over " (seconds - 1) : $5), $2, $3, $4 }'
}

kill_machine() { # SIDE: the leading one
  local machine
  machine=$(leading_machine "$1" fleet)
  if is_build "$1"; then installed_kill "$1" "$machine"; else kill -9 "$(<"$HOME_DIR/rabbitmq/$machine/pid")"; fi
}

restart_cluster() { # SIDE: with its data
  "$1_down" 2>/dev/null || true      # a killed machine has nothing to stop
  sleep 1                            # until killed processes have released their ports
  if is_build "$1"; then of_build "$1" installed_start "$1"; else RABBIT_TLS=$HOME_DIR/peer rabbitmq_up; fi
}

recovery_rows() { # SHAPE SIDE
  tell_fleet "$2" "start ${1/x/ }"
  recovery_row 'all instances start together' "$2"
  kill_machine "$2"
  recovery_row 'the leading machine is killed' "$2"
  tell_fleet "$2" close
  restart_cluster "$2"
  tell_fleet "$2" "start ${1/x/ }"
  recovery_row 'they start on a cluster that has just started' "$2"
  tell_fleet "$2" close
  "$2_down" || true                  # its compilers would disturb the next side
}

fleet_tables() { # ends the clusters
  local shape side
  programs_down
  fleet_programs_up
  open_fleets 2x20 "$WARM_UP"
  close_fleets
  echo
  echo "| instances × queues | | p50 ms at $FLEET_RATE/s | p99 | peak messages/s | missing |" \
    'Selaras / this: p50 | peak | elections |'
  echo '|---|---|---|---|---|---|---|---|---|'
  for shape in $SHAPES; do shape_rows "$shape"; done
  echo
  echo "| ${shape/x/ × } at $FLEET_RATE/s, for $RECOVERY_SECONDS s after | | seconds until normal | p50 ms | p99 | missing |"
  echo '|---|---|---|---|---|---|'
  for side in $(sides_of fleet); do recovery_rows "$shape" "$side"; done
}
