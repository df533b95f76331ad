# shellcheck shell=bash
# Measures a turn of deployed.sh, with the CPU time and the syncs of each process.

# Prints the CPU ticks and the syncs so far of ten processes: the client, three nodes, three Redis servers and their
# three checksum keepers. Each three begin with the leading machine. A process that the side lacks has zeros.
usage_by_process() { # SIDE LEADING_MACHINE
  local files=("$HOME_DIR/$1.program") node='' kind step file pid fields syncs
  if is_build "$1"; then node=node-; fi
  for kind in "$node" redis- redis-keeper-; do
    for step in 0 1 2; do files+=("$HOME_DIR/$1/$kind$((($2 - 1 + step) % 3 + 1))/pid"); done
  done
  for file in "${files[@]}"; do
    if [ ! -e "$file" ]; then printf '0 0 ' && continue; fi
    pid=$(<"$file") syncs=0
    read -ra fields <"/proc/$pid/stat" || fail "the process of $file has ended"
    [[ -z ${CLOUD_DIR:-} || ! -e $CLOUD_DIR/syncs/$pid ]] || syncs=$(stat -c %s "$CLOUD_DIR/syncs/$pid")
    printf '%d %d ' $((fields[13] + fields[14] + fields[15] + fields[16])) "$syncs"
  done
}

measured_turn() { # LOAD SIDE: the rate, the operations, the leading machine, and the growth of usage_by_process
  local lead before response after
  lead=$(leading_machine "$2" "$1")
  before=$(usage_by_process "$2" "$lead")
  response=$(run_load "$1" "$SECONDS_EACH" "$2")
  after=$(usage_by_process "$2" "$lead")
  echo "$response $lead$(echo "$before $after" | awk '{ for (i = 1; i <= 20; i++) printf " %d", $(i + 20) - $i }')"
}

cost_cells() { # RESULT
  awk -v tick=$((1000000 / $(getconf CLK_TCK))) '
    function three(of, first, format) {
      if (of[first] + of[first + 1] + of[first + 2] == 0) return "–"
      return sprintf(format " / " format " / " format, of[first] / count, of[first + 1] / count, of[first + 2] / count)
    }
    {
      count += $2
      if ($3 != lead) leads = leads (leads ? ", " : "") (lead = $3)
      for (i = 1; i <= 10; i++) { cpu[i] += $(2 * i + 2) * tick; all += $(2 * i + 2) * tick; syncs[i] += $(2 * i + 3) }
    }
    END {
      printf "%s | %.0f | %.0f |", leads, all / count, cpu[1] / count
      for (i = 2; i <= 8; i += 3) printf " %s |", three(cpu, i, "%.0f")
      for (i = 2; i <= 8; i += 3) printf " %s |", three(syncs, i, "%.3f")
    }' "$RESULTS/$1"
}

costs_table() {
  local load side
  [ -n "$(loads_of selaras)" ] || return 0
  printf '\n%s\n\n' 'A cell with three figures has one for each machine, beginning with the leading one.'
  echo '| per operation | | leading machine | CPU µs: all | client | nodes | Redis | keepers | syncs: nodes | Redis | keepers |'
  echo '|---|---|---|---|---|---|---|---|---|---|---|'
  for load in $(loads_of selaras); do
    for side in $(sides_of "$load"); do echo "| $(title "$load") | $(name_of "$side") | $(cost_cells "$load-$side")"; done
  done
}
