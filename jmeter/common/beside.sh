# shellcheck shell=bash
# Functions of all comparisons, which source this file after their usage(). A system NAME has the functions
# NAME_up, NAME_down and NAME_url N, and NAME_leads N for leader(). Everything runs on this host, under a new
# directory of target/ which is removed at the end, also when interrupted.
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)     # the folder jmeter
NODES='1 2 3'
export HTTP_PORT=${HTTP_PORT:-8101} RAFT_PORT=${RAFT_PORT:-9101} REDIS_PORT=${REDIS_PORT:-6399}
export LUA_PATH="$HERE/common/?.lua"

say() { printf '%s\n' "$*" >&2; }
fail() { say "error: $*"; exit 1; }
need() { # COMMAND, PACKAGE of Debian
  command -v "$1" >/dev/null || fail "$1 is missing; Debian: apt install $2"
}

# --- machines: those of cloud.sh if it runs this script, or else all on 127.0.0.1 ---------------------

CLOUD_SUBNET=10.77.0

address_of() { if [ -n "${CLOUD_DIR:-}" ]; then echo "$CLOUD_SUBNET.$1"; else echo 127.0.0.1; fi; } # MACHINE
on_machine() { exec ${CLOUD_DIR:+nsenter "--net=$CLOUD_DIR/$1"} "${@:2}"; } # MACHINE COMMAND...: replaces this shell
cloud_delays() { "$CLOUD_DIR/probe" "$HERE/../target" "$CLOUD_DIR/1" "$(address_of 1)"; }

for_machines() { # 'MACHINE...' FUNCTION: its results, separated by commas
  local n
  for n in $1; do "$2" "$n"; done | paste -sd, -
}

# --- this system ------------------------------------------------------------------------------------

selaras() { "$HERE/../payara/cluster.sh" "$@" >&2; }
selaras_up() { selaras_install; selaras_launch; }
selaras_install() {               # the unpacked server is kept for the next run, since its class archive takes a minute
  SELARAS_HOME=$HERE/../target/measured selaras install
}
# shellcheck disable=SC2120 # masters.sh passes a number of nodes
selaras_launch() {
  mkdir -p "$SELARAS_HOME"
  ln -sfn "$HERE/../target/measured/app" "$SELARAS_HOME/app"
  selaras up "$@"
}
selaras_down() { [ ! -d "$SELARAS_HOME" ] || selaras clean; }
selaras_url() { echo "http://127.0.0.1:$((HTTP_PORT + $1 - 1))"; }
selaras_urls() { echo "$(selaras_url 1),$(selaras_url 2),$(selaras_url 3)"; }
selaras_leads() {                 # the first role in the answer is the node's own
  [[ $(curl -s -m 5 ${TOKEN:+--oauth2-bearer "$TOKEN"} "$(selaras_url "$1")/status") =~ \"role\"\ *:\ *\"([a-z]*) ]] &&
    [ "${BASH_REMATCH[1]}" = leader ]
}
selaras_pid() { cat "$SELARAS_HOME/node-$1/pid"; }

jms_jars() { # the class path of the Jakarta Messaging API, and of this build's provider
  local target=$HERE/../target api
  api=$("$JAVA_HOME/bin/jar" tf "$target/run/payara-micro.jar" | grep jakarta.jms-api)
  [ -e "$HOME_DIR/$api" ] || (cd "$HOME_DIR" && "$JAVA_HOME/bin/jar" xf "$target/run/payara-micro.jar" "$api")
  echo "$HOME_DIR/$api:$target/selaras-jms.jar"
}

second() { # COMMAND...: a function of Selaras, for a second cluster, whose ports are ten higher
  local home=$HOME_DIR/second
  SELARAS_HOME=$home HTTP_PORT=$((HTTP_PORT + 10)) RAFT_PORT=$((RAFT_PORT + 10)) REDIS_PORT=$((REDIS_PORT + 10)) "$@"
}

# A cluster of the checkout RELEASE, on the second ports. Its state stays there, since the class archive takes a minute.
release() { SELARAS_HOME=$RELEASE/target/measured "$RELEASE/payara/cluster.sh" "$@" >&2; }
release_up() { second release install && second release up; }
release_down() { [ -z "${RELEASE:-}" ] || second release clean; }
release_url() { second selaras_url "$1"; }

live_heap() { # NODE: bytes after a collection
  local pid
  pid=$(selaras_pid "$1")
  "$JAVA_HOME/bin/jcmd" "$pid" GC.run >/dev/null
  "$JAVA_HOME/bin/jcmd" "$pid" GC.heap_info | sed -n 's/.* used \([0-9]*\)K.*/\1/p' | head -1 |
    awk '{ print $1 * 1024 }'
}

redis_memory() { # in bytes
  exec 3<>"/dev/tcp/127.0.0.1/$REDIS_PORT"
  printf 'INFO memory\r\n' >&3
  sed -n '/^used_memory:/{s/[^0-9]//g;p;q}' <&3
  exec 3>&-
}

purge() { # URL QUEUE
  curl -sf -m 60 -o /dev/null -H 'Content-Type: application/json' -d '{}' "$1/queue/purge/$2" || true
}

leader() { # SYSTEM: its node that leads
  local n tries=100
  while ((tries-- > 0)); do
    for n in $NODES; do if "$1_leads" "$n"; then echo "$n"; return; fi; done
    sleep 0.1
  done
  fail "$1 has no leader"
}

# --- load -------------------------------------------------------------------------------------------

# MAY_FAIL (0) percent of the calls may fail.
load() { # SCRIPT URL CONNECTIONS SECONDS ARGUMENT...: calls/s, p50 ms, p99 ms
  local script=$1 url=$2 connections=$3 seconds=$4 figures failed
  shift 4
  sleep 0.3     # until the last calls of the load before have ended
  figures=$(wrk -t1 "-c$connections" "-d$seconds" -s "$script" "$url" -- "$@" | tail -1)
  failed=${figures##* }
  [ "$failed" = 0 ] || say "$url: calls failed: $figures"
  [ $((failed * 100)) -le $((${figures%% *} * seconds * ${MAY_FAIL:-0})) ] || fail 'these were too many'
  echo "${figures% *}"
}

# Repeats a load until three passes in a row were at most a twentieth faster than the best one, because a JVM
# compiles while it is loaded. Every system gets the same treatment. A node that has just started can stay at one rate
# for half a minute before it gains a third, so its first load lasts AT_LEAST (0) seconds.
warm_up() { # SECONDS of a pass, PASSES at most, NAME, COMMAND... as load
  local seconds=$1 passes=$2 name=$3 best=0 calm=0 count=0 rate
  shift 3
  while ((count * seconds < ${AT_LEAST:-0} || (calm < 3 && count < passes))); do
    rate=$("$@" | cut -d' ' -f1)
    if [ $((rate * 20)) -gt $((best * 21)) ]; then calm=0; else calm=$((calm + 1)); fi
    if [ "$rate" -gt "$best" ]; then best=$rate; fi
    count=$((count + 1))
  done
  say "$name: warm after $((count * seconds)) s of load, $best calls/s"
}

# --- programs ---------------------------------------------------------------------------------------

libraries_of() { # FOLDER: the class path of the dependencies in its pom.xml
  local file=$HERE/../target/$1.classpath
  mvn -q -f "$HERE/$1/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$file" >&2 && cat "$file"
}

# Programs run for the whole time, so that their code stays compiled. Each answers a line with a line.
# NAME_INPUT is the file descriptor of its input, and the next one that of the output.
NEXT_DESCRIPTOR=20
start_program() { # NAME COMMAND...
  local pipe=$HOME_DIR/$1
  mkfifo "$pipe.in" "$pipe.out"
  "${@:2}" <"$pipe.in" >"$pipe.out" &
  echo $! >"$pipe.program"
  disown
  eval "exec $NEXT_DESCRIPTOR>\"\$pipe.in\" $((NEXT_DESCRIPTOR + 1))<\"\$pipe.out\""
  printf -v "$1_INPUT" %d $NEXT_DESCRIPTOR
  NEXT_DESCRIPTOR=$((NEXT_DESCRIPTOR + 2))
}
stop_program() { # PID_FILE
  [ ! -s "$1" ] || kill "$(cat "$1")" 2>/dev/null || true
  rm -f "${1%.program}".{program,in,out}
}
programs_down() {
  local file
  for file in "$HOME_DIR"/*.program; do stop_program "$file"; done
  NEXT_DESCRIPTOR=20
}

cpu_micros() { # PID_FILE...: the CPU time so far of these processes and their finished children; 0 without /proc
  local file
  for file; do
    [ ! -s "$file" ] || cat "/proc/$(<"$file")/stat" 2>/dev/null || true
  done | awk -v hertz="$(getconf CLK_TCK)" '{ ticks += $14 + $15 + $16 + $17 } END { printf "%.0f", ticks * 1e6 / hertz }'
}

ask() { # NAME SECONDS LINE: the answer, which may take so long
  local input=$1_INPUT answer=''
  echo "$3" >&"${!input}"
  read -r -t "$2" -u $((${!input} + 1)) answer || true
  [ -n "$answer" ] || fail "the program $1 has ended or does not answer"
  echo "$answer"
}

# --- figures ----------------------------------------------------------------------------------------

# Measures each thing once in each turn, so that a change of the machine's speed hits all of them. The order is reversed
# in every other turn. The output of COMMAND THING is added to the file PREFIX-THING of the results.
in_turns() { # TURNS PREFIX 'THING...' COMMAND...
  local turns=$1 prefix=$2 things turn at
  read -ra things <<<"$3"
  shift 3
  for ((turn = 1; turn <= turns; turn++)); do
    say "$prefix: turn $turn of $turns"
    for at in "${!things[@]}"; do
      ((turn % 2)) || at=$((${#things[@]} - 1 - at))
      "$@" "${things[at]}" >>"$RESULTS/$prefix-${things[at]}"
    done
  done
}

export SPREAD='Each figure is the median of the turns, with the lowest and the highest in brackets.'

median() { # FORMAT: of the numbers on stdin, with their range unless FORMAT ends with a !
  sort -g | awk -v format="$1" '
    { value[NR] = $1 }
    END {
      is_short = sub(/!$/, "", format)
      printf format, (value[int((NR + 1) / 2)] + value[int(NR / 2) + 1]) / 2
      if (!is_short) printf " (" format " to " format ")", value[1], value[NR]
    }'
}

figure() { cut -d' ' -f"${2:-1}" "$RESULTS/$1" | median "${3:-%.0f}"; }      # RESULT [COLUMN [FORMAT]]
figures() { echo "$(figure "$1") | $(figure "$1" 2 '%.1f!') | $(figure "$1" 3 '%.1f!')"; }   # of load: calls/s, p50, p99

ratio() { # RESULT RESULT [COLUMN]: turn by turn
  paste -d' ' <(cut -d' ' -f"${3:-1}" "$RESULTS/$1") <(cut -d' ' -f"${3:-1}" "$RESULTS/$2") |
    awk '{ print $1 / $2 }' | median %.2f
}

spread() { # FILE P: median, and the smallest time that P of 100 do not exceed
  sort -n "$1" | awk -v p="$2" '
    { time[NR] = $1 }
    function rank(p) { return time[int((NR * p + 99) / 100)] }
    END { printf "– | %.1f | %.1f", rank(50), rank(p) }'
}

machine() {
  echo "$(getconf _NPROCESSORS_ONLN) cores, $(uname -sm), $("$JAVA" --version | sed -n 2p)"
}

# --- the run ----------------------------------------------------------------------------------------

find_java() {
  local version
  for JAVA in "${JAVA_HOME:-}/bin/java" "$(command -v java || true)" /usr/lib/jvm/*/bin/java; do
    [ -x "$JAVA" ] || continue
    version=$("$JAVA" -version 2>&1 | sed -n 's/.*version "\([0-9]*\).*/\1/p')
    if [ "${version:-0}" -ge 25 ]; then
      JAVA_HOME=$(dirname "$(dirname "$(readlink -f "$JAVA")")")      # the nodes run on the same
      export JAVA_HOME
      return
    fi
  done
  fail 'no JDK >= 25 found; set JAVA_HOME'
}

prepare() { # NAME of the run, SYSTEM... to take down at the end
  local run=$1
  shift
  SYSTEMS=("$@")
  need "${NEEDS:-wrk}" "${NEEDS:-wrk}"
  need curl curl
  find_java
  mkdir -p "$HERE/../target"
  HOME_DIR=$(mktemp -d "$HERE/../target/$run.XXXXXX")     # on the disk of the project
  export SELARAS_HOME=$HOME_DIR/selaras
  RESULTS=$HOME_DIR/results
  mkdir "$RESULTS"
  trap take_back EXIT
  trap 'exit 130' INT TERM
}

take_back() {
  local status=$? system
  trap - EXIT
  for system in "${SYSTEMS[@]}"; do "${system}_down" || true; done
  rm -rf "$HOME_DIR"
  exit $status
}
