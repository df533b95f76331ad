# shellcheck shell=bash
# Everyday load, for the comparisons that have sourced beside.sh. ../README.md#everyday-load-beside-other-systems has the
# method. A SIDE is a program of that name, whose servers have their pid files in $HOME_DIR/SIDE/*/. If it uses Redis,
# the function SIDE_redis_servers lists the servers for redis_call.
# The program takes three commands, and all times are in milliseconds:
#
#   everyday open HANDLERS KIND   starts the handlers, whose KIND is instant or slow
#   everyday play DUE,WORK ...    sends each message at its time DUE, for a handler that takes WORK. The response has
#                                 STARTED,LATENCY for each: when its handler started, and its latency without WORK
#   everyday close                stops the handlers, and fails unless each message was handled exactly once
if [ -n "${QUICK:-}" ]; then EVERYDAY_WARM_UP=2 EVERYDAY_SECONDS=2 EVERYDAY_TURNS=2 RELEASE_TURNS=1 SLOW_TURNS=1; fi
: "${EVERYDAY_WARM_UP:=150}" "${EVERYDAY_SECONDS:=5}" "${EVERYDAY_TURNS:=24}" "${RELEASE_TURNS:=10}" "${SLOW_TURNS:=5}"
SLOW_RATE=45 SLOW_HANDLERS=20     # a slow handler takes 376 ms on average, so this is 85% of their capacity

everyday_usage() {
  cat <<EOF
for the part everyday, which needs Linux and redis-cli
  EVERYDAY_WARM_UP (150)  seconds of warm-up for each Selaras cluster; the other system gets a fifth of that
  EVERYDAY_SECONDS (5)    the length of a turn; with slow handlers it is twice as long
  EVERYDAY_TURNS (24)  SLOW_TURNS (5)  the turns of each side, with handlers that do nothing and with slow ones
  RELEASE                 the absolute path of another built checkout, to compare with for RELEASE_TURNS (10)
EOF
}

check_everyday() {
  local name
  for name in EVERYDAY_{WARM_UP,SECONDS,TURNS} {RELEASE,SLOW}_TURNS; do
    [[ ${!name} =~ ^[1-9][0-9]*$ ]] || fail "$name must be a positive whole number: ${!name}"
  done
  [[ -z ${RELEASE:-} || ($RELEASE == /* && -e $RELEASE/target/selaras-jms.jar) ]] ||
    fail "RELEASE must be the absolute path of a built checkout: $RELEASE"
  [ -e /proc/self/stat ] || fail 'the part everyday reads CPU times from /proc, so it needs Linux'
  need redis-cli redis-tools
}

# --- rewrites of the append-only file ---------------------------------------------------------------

selaras_redis_servers() {
  if [ "${REDIS_FAILOVER:-}" = yes ]; then seq "$REDIS_PORT" $((REDIS_PORT + 2)); else echo "$REDIS_PORT"; fi
}
release_redis_servers() { second selaras_redis_servers; }
redis_servers() { if declare -F "$1_redis_servers" >/dev/null; then "$1_redis_servers"; fi; } # SIDE

redis_call() { timeout 10 redis-cli -p "${@:2}"; } # SIDE SERVER COMMAND...: unless this is redefined, a server is a port
persistence() { redis_call "$1" "$2" info persistence | tr -d '\r' | sed -n "s/^$3://p"; } # SIDE SERVER FIELD

rewrites() { # SIDE: how many its Redis servers have started so far
  local server count=0
  for server in $(redis_servers "$1"); do count=$((count + $(persistence "$1" "$server" aof_rewrites))); done
  echo $count
}

start_rewrites() { # SIDE
  local server
  for server in $(redis_servers "$1"); do
    redis_call "$1" "$server" acl setuser default +bgrewriteaof >/dev/null # a master that overlaps its syncs denies it
    redis_call "$1" "$server" bgrewriteaof >/dev/null
  done
}

await_rewrites() { # SIDE: so that none runs into another side's turn
  local server tries=600
  for server in $(redis_servers "$1"); do
    until [ "$(persistence "$1" "$server" aof_rewrite_in_progress)" = 0 ]; do
      ((tries-- > 0)) || fail "Redis $server of $1 is still rewriting its append-only file"
      sleep 0.1
    done
    [ "$(persistence "$1" "$server" aof_last_bgrewrite_status)" = ok ] || fail "the rewrite of Redis $server of $1 has failed"
  done
}

# --- turns ------------------------------------------------------------------------------------------

arrivals() { # SEED RATE SECONDS KIND: lines of DUE,WORK. A Poisson process; slow work is log-uniform from 10 ms to 2 s
  awk -v seed="$1" -v rate="$2" -v seconds="$3" -v kind="$4" 'BEGIN {
    srand(seed)
    while ((due -= log(1 - rand()) * 1000 / rate) < seconds * 1000)
      printf "%.3f,%d\n", due, kind == "slow" ? 10 * 200 ^ rand() : 0
  }'
}

tell_sides() { # 'SIDE...' COMMAND
  local side
  for side in $1; do ask "$side" 180 "everyday $2" >/dev/null; done
}

play() { ask "$1" $((2 * EVERYDAY_SECONDS + 180)) "everyday play ${2//$'\n'/ }"; } # SIDE ARRIVALS

counters() { # SIDE: CPU µs of its program, its nodes, its Redis and all sides; its rewrites; the clock in seconds
  local home=$HOME_DIR/$1
  echo "$(cpu_micros "$home.program") $(cpu_micros "$home"/{node-,}[1-9]/pid) $(cpu_micros "$home"/redis*/pid)" \
    "$(cpu_micros "$HOME_DIR"/{*.program,*/*/pid}) $(rewrites "$1") $(cut -d' ' -f1 /proc/uptime)"
}

total() { awk -v column="$2" '{ sum += $column } END { print sum + 0 }' "$RESULTS/$1"; } # RESULT COLUMN

# Prints the growth of the counters, and adds lines of TURN,DUE,WORK,STARTED,LATENCY to the samples. If Redis has not
# rewritten its file on its own before the turn REWRITE_TURN, it is told to in that turn.
everyday_turn() { # ROW RATE SECONDS KIND REWRITE_TURN SIDE
  local side=$6 result=$1-$6 number plan before times trigger=''
  number=$(($(wc -l <"$RESULTS/$result") + 1))
  plan=$(arrivals $number "$2" "$3" "$4")
  before=$(counters "$side")
  if [ $number = "$5" ] && [ "$(total "$result" 5)" = 0 ]; then
    { sleep 0.5 && start_rewrites "$side"; } &
    trigger=$!
  fi
  times=$(play "$side" "$plan")
  [ -z "$trigger" ] || wait "$trigger"
  await_rewrites "$side"
  echo "$before $(counters "$side")" | awk '{ for (i = 1; i <= 6; i++) printf "%.2f ", $(i + 6) - $i; print "" }'
  paste -d, <(echo "$plan") <(tr ' ' '\n' <<<"$times") | sed "s/^/$number,/" >>"$RESULTS/$result.samples"
}

everyday_warm_up() { # 'SIDE...' SECONDS RATE HANDLERS: at three times the rate, since compilers count calls
  local elapsed side
  say "everyday: warming up $1 for $2 s"
  tell_sides "$1" "open $4 instant"
  for ((elapsed = 0; elapsed < $2; elapsed += EVERYDAY_SECONDS)); do
    for side in $1; do play "$side" "$(arrivals $elapsed $((3 * $3)) "$EVERYDAY_SECONDS" instant)" >/dev/null; done
  done
  tell_sides "$1" close
}

# --- the table --------------------------------------------------------------------------------------

percentiles() { # of the samples on stdin: their number, p50, p99 and p99.9
  cut -d, -f5 | sort -g | awk '
    { time[NR] = $1 }
    function rank(permille) { return time[int((NR * permille + 999) / 1000)] }
    END { print NR, rank(500), rank(990), rank(999) }'
}

typical_p99() { # RESULT: the median of the turns, which a single stall does not move
  local number
  for number in $(seq "$(wc -l <"$RESULTS/$1")"); do
    grep "^$number," "$RESULTS/$1.samples" | percentiles | cut -d' ' -f3
  done | median '%.3f!'
}

# The work done while messages arrived, as a percentage of that of a first-in, first-out queue without any delay.
busy_percent() { # RESULT SECONDS HANDLERS
  awk -F, -v end=$(($2 * 1000)) -v handlers="$3" '
    function within(start, work) { return start > end ? 0 : start + work > end ? end - start : work }
    {
      first = 1
      for (i = 2; i <= handlers; i++) if (free[$1, i] + 0 < free[$1, first] + 0) first = i
      start = free[$1, first] + 0 > $2 ? free[$1, first] : $2
      free[$1, first] = start + $3
      ideal += within(start, $3)
      actual += within($4, $3)
    }
    END { print ideal ? 100 * actual / ideal : 0 }' "$RESULTS/$1.samples"
}

everyday_figures() { # RESULT SECONDS HANDLERS: the numbers of a row
  awk -v latency="$(percentiles <"$RESULTS/$1.samples") $(typical_p99 "$1")" -v busy="$(busy_percent "$@")" '
    { program += $1; nodes += $2; redis += $3; others += $4 - $1 - $2 - $3; rewrites += $5; seconds += $6 }
    END {
      scale = 1000 * latency # its first word is the number of messages
      print latency, program / scale, nodes / scale, redis / scale, busy, rewrites, others / seconds / 1e4
    }' "$RESULTS/$1"
}

everyday_table() { # TITLE NAME,NAME...: from the figures of these sides on stdin, of which Selaras is the first
  echo
  echo "| $1 | messages | p50 ms | p99 | p99.9 | p99 of the median turn | CPU ms per message: application |" \
    'nodes | Redis | handlers busy, % of ideal | AOF rewrites | idle sides, % of a core |'
  echo '|---|---|---|---|---|---|---|---|---|---|---|---|'
  awk -v names="$2" '
    BEGIN { split(names, name, ",") }
    function cell(value) { printf " %s |", value ? sprintf("%.2f", value) : "–" }
    {
      printf "| %s | %d |", name[NR], $1
      for (i = 2; i <= 9; i++) cell(figure[NR, i] = $i)
      printf " %d | %d |\n", $10, $11 + 0.5
    }
    END {
      for (side = 2; side <= NR; side++) {
        printf "| Selaras / %s | |", name[side]
        for (i = 2; i <= 9; i++) cell(figure[side, i] ? figure[1, i] / figure[side, i] : 0)
        print " | |"
      }
    }'
}

everyday_beside() { # 'SIDE...' NAME,NAME... TURNS RATE HANDLERS KIND
  local sides=$1 row=$6-${1// /-} seconds=$EVERYDAY_SECONDS rewrite_turn=$(($3 / 2 + 1)) side
  [ "$6" = instant ] || seconds=$((2 * seconds)) rewrite_turn=none
  tell_sides "$sides" "open $5 $6"
  in_turns "$3" "$row" "$sides" everyday_turn "$row" "$4" "$seconds" "$6" "$rewrite_turn"
  tell_sides "$sides" close
  for side in $sides; do
    [[ $rewrite_turn == none || -z $(redis_servers "$side") || $(total "$row-$side" 5) != 0 ]] ||
      fail "the Redis of $side has not rewritten its append-only file in the measured turns"
  done
  for side in $sides; do everyday_figures "$row-$side" "$seconds" "$5"; done |
    everyday_table "$4 a second, $6 handlers: $5, $3 turns of $seconds s" "$2"
}

# The release goes first and is then stopped, because an idle cluster takes CPU time from the others. Suspending it
# instead would start each of its turns with an election.
everyday() { # SIDE NAME RATE HANDLERS
  everyday_warm_up "selaras${RELEASE:+ release}" "$EVERYDAY_WARM_UP" "$3" "$4"
  if [ -n "${RELEASE:-}" ]; then
    ln -s "$RELEASE/target/measured" "$HOME_DIR/release"
    everyday_beside 'selaras release' 'Selaras,the release' "$RELEASE_TURNS" "$3" "$4" instant
    stop_program "$HOME_DIR/release.program"
    release_down
  fi
  everyday_warm_up "$1" $(((EVERYDAY_WARM_UP + 4) / 5)) "$3" "$4"
  everyday_beside "selaras $1" "Selaras,$2" "$EVERYDAY_TURNS" "$3" "$4" instant
  everyday_beside "selaras $1" "Selaras,$2" "$SLOW_TURNS" $SLOW_RATE $SLOW_HANDLERS slow
}
