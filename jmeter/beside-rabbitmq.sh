#!/usr/bin/env bash
# Measures Jakarta Messaging beside the quorum queues of RabbitMQ, at equal safety: each side has three servers, and
# confirms a message when two of them have it on disk. The same loads (jms/MessageLoads.java) run in short turns that
# alternate. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-rabbitmq.sh >table.md
needs wrk, curl, Maven, a JDK >= 21, what payara/cluster.sh needs, and RabbitMQ 4 with epmd on the PATH
environment (default)
  SECONDS_EACH (1)  how long each load lasts
  WARM_UP (10)      how many turns of all loads come before, since the code has to be compiled
  TURNS (5)         how often each is measured
  LOADS             some of: $ALL_LOADS
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
  EPMD_PORT (5770)  RabbitMQ uses this port and the six after it
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside-broker.sh"
. "$HERE/common/rabbitmq.sh"
export REDIS_FAILOVER=yes

programs_up() {
  local jars
  start_jms_program selaras "$(selaras_urls)"
  jars=$HOME_DIR/program:$(rabbitmq_jars)
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE/rabbitmq/RabbitSpeed.java"
  start_program rabbitmq "$JAVA" -cp "$jars" RabbitSpeed $((EPMD_PORT + 1))
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
check_loads
need_rabbitmq
prepare beside-rabbitmq programs rabbitmq selaras
rabbitmq_up
selaras_up
programs_up
compare rabbitmq RabbitMQ
