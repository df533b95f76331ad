#!/usr/bin/env bash
# Measures a backlog that is far larger than Redis, on three nodes with a Redis of 256 MB each. The systems run one
# after the other, since each needs much of the disk. Each part prints its table on stdout when it has ended.
#
#   rates     fills a queue and drains it in order (backlog/DeepBacklog.java), between two turns of a short queue
#   faults    times a fail-over and a restart with that backlog, and with a Redis that is full without pages
#   bytes     finds what stays in Redis of each kind of message
#   rabbitmq  does the same as rates with three nodes of RabbitMQ and quorum queues
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/backlog.sh >tables.md
needs wrk, curl, redis-cli, a JDK >= 25, what payara/cluster.sh needs, and 2 GB of disk for each million messages;
the part rabbitmq needs Maven, RabbitMQ 4 with epmd on the PATH, and 4 GB for each million
environment (default)
  PARTS ($ALL_PARTS)
  MESSAGES (10000000)  of 1 KB
  MAX_SECONDS (3000)   after which filling or draining ends early; the table says how far it has come
  WARM_UP (40)         seconds of load before anything is measured
  SHORT_SECONDS (15)   how long a short queue is measured
  TURNS (3)            how often each fault is measured
  OF_EACH_KIND (50000) messages for the part bytes
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
  EPMD_PORT (5770)     RabbitMQ uses this port and the six after it
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/rabbitmq.sh"
. "$HERE/backlog/faults.sh"
. "$HERE/backlog/bytes.sh"
ALL_PARTS='rates faults bytes rabbitmq'
if [ -n "${QUICK:-}" ]; then MESSAGES=${MESSAGES:-100000} WARM_UP=2 SHORT_SECONDS=2 TURNS=1 OF_EACH_KIND=12000; fi
PARTS=${PARTS:-$ALL_PARTS} MESSAGES=${MESSAGES:-10000000} MAX_SECONDS=${MAX_SECONDS:-3000} WARM_UP=${WARM_UP:-40}
SHORT_SECONDS=${SHORT_SECONDS:-15} TURNS=${TURNS:-3} OF_EACH_KIND=${OF_EACH_KIND:-50000}
REDIS_MB=256
export REDIS_FAILOVER=yes REDIS_OPTS="--maxmemory ${REDIS_MB}mb"

has_part() { [[ " $PARTS " == *" $1 "* ]]; }
megabytes() { echo $(($1 >> 20)); }

master() { # the node whose Redis is the master
  local node
  for node in $NODES; do
    if [[ $(redis-cli -p $((REDIS_PORT + node - 1)) ROLE) == master* ]]; then echo "$node" && return; fi
  done
  fail 'Redis has no master'
}

used_memory() { REDIS_PORT=$((REDIS_PORT + $(master) - 1)) redis_memory; }

need_disk() { # GB for each million messages
  local free needed=$((MESSAGES * $1 / 1000000 + 3))
  free=$(df -Pk "$HERE" | awk 'NR == 2 { print int($4 / 1048576) }')
  [ "$free" -ge $needed ] || fail "$MESSAGES messages need $needed GB of disk, and $free are free"
}

start_load() { # SYSTEM CLASS JARS ARGUMENT
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$3" "$HERE/backlog"/{DeepBacklog,"$2"}.java
  start_program "$1" "$JAVA" -cp "$HOME_DIR/program:$3" "$2" "$4"
}

measure() { # SYSTEM RESULT LINE: of DeepBacklog.java
  ask "$1" $((${3##* } + 400)) "$3" >"$RESULTS/$1-$2"
  say "$1, $3: $(cat "$RESULTS/$1-$2")"
}

# SYSTEM: the deep queue must be empty. A short queue would leave the code that writes and reads pages uncompiled.
warm_with_backlogs() {
  local end=$((SECONDS + WARM_UP))
  while ((SECONDS < end)); do
    measure "$1" warm "fill 100000 $WARM_UP"
    measure "$1" warm "drain $MAX_SECONDS"
  done
}

warm() { measure "$1" warm "short $WARM_UP"; }                      # SYSTEM
measure_short() { measure "$1" "short-$2" "short $SHORT_SECONDS"; } # SYSTEM fill|drain

print_rates() { # SYSTEM TITLE
  local step at=1 short deep
  echo "| $2 | messages | a second | in a short queue | ratio | p99 of another queue, ms | beside a short queue |"
  echo '|---|---|---|---|---|---|---|'
  for step in fill drain; do
    read -ra short < <(cut -d' ' -f$at- "$RESULTS/$1-short-$step")
    read -ra deep <"$RESULTS/$1-$step"
    echo "| $step | ${deep[2]} | ${deep[0]} | ${short[0]} |" \
      "$(awk "BEGIN { printf \"%.2f\", ${deep[0]} / ${short[0]} }") | ${deep[1]} | ${short[1]} |"
    at=4
  done
  echo
}

heaps() { # the live megabytes of each node
  local node
  for node in $NODES; do megabytes "$(live_heap "$node")"; done | paste -sd/ -
}

backlog_of_selaras() {
  local before with redis disk
  if has_part rates; then
    warm_with_backlogs selaras
    measure_short selaras fill
  fi
  before=$(heaps)
  measure selaras fill "fill $MESSAGES $MAX_SECONDS"
  with=$(heaps) redis=$(megabytes "$(used_memory)") disk=$(du -sm "$SELARAS_HOME/node-1/pages" | cut -f1)
  echo "With $(figure selaras-fill 3 '%.0f!') messages, Redis uses $redis MB, and the pages $disk MB on each node." \
    "The heaps of the nodes had $before MB before, and have $with MB."
  echo
  if has_part faults; then measure_faults paged; fi
  if has_part rates; then
    if has_part faults; then warm selaras; fi   # the nodes have just started
    measure selaras drain "drain $MAX_SECONDS"
    measure_short selaras drain
    print_rates selaras Selaras
    echo "After the draining, the heaps have $(heaps) MB."
    echo
  fi
}

backlog_of_rabbitmq() {
  local jars disk
  need_disk 4
  rabbitmq_up
  jars=$(libraries_of rabbitmq)
  start_load rabbitmq RabbitBacklog "$jars" $((EPMD_PORT + 1))
  warm_with_backlogs rabbitmq
  measure_short rabbitmq fill
  measure rabbitmq fill "fill $MESSAGES $MAX_SECONDS"
  disk=$(du -sm "$HOME_DIR/rabbitmq/1/data" 2>/dev/null | cut -f1) || true # files go while it counts
  measure rabbitmq drain "drain $MAX_SECONDS"
  measure_short rabbitmq drain
  print_rates rabbitmq RabbitMQ
  echo "With the backlog, a node of RabbitMQ had $disk MB on its disk."
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
for part in $PARTS; do [[ " $ALL_PARTS " == *" $part "* ]] || fail "no such part: $part"; done
[ -e "$HERE/../target/selaras-jms.jar" ] || fail 'build first: mvn -DskipTests package'
need redis-cli redis-tools
if has_part rabbitmq; then need_rabbitmq; fi
prepare backlog programs rabbitmq selaras
machine
echo

if has_part rates || has_part faults || has_part bytes; then selaras_up; fi
if has_part rates || has_part faults; then
  need_disk 2
  start_load selaras JmsBacklog "$(jms_jars)" "$(selaras_urls)"
  backlog_of_selaras
  purge "$(selaras_url 1)" deep
fi
if has_part bytes; then print_bytes; fi
selaras_down
if has_part faults; then
  fill_without_pages
  measure_faults full
  print_faults
  selaras_down
fi
if has_part rabbitmq; then backlog_of_rabbitmq; fi
