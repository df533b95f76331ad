#!/usr/bin/env bash
# Measures what it costs that the nodes choose the master of Redis. One cluster is of this checkout, and one of release
# 0.4 with sentinels. Each has three nodes and three Redis servers that sync every change. The same program
# (JmsSpeed.java) sends messages to both, in short turns that alternate. The table is on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-sentinels.sh CHECKOUT >table.md
CHECKOUT is a checkout of release 0.4. Needs wrk, curl, a JDK >= 21, and what payara/cluster.sh needs
environment (default)
  SECONDS_EACH (2)  how long each load lasts
  WARM_UP (12)      how many turns of all loads come before, since the code has to be compiled
  TURNS (9)         how often each is measured
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each; those of 0.4 are ten higher
EOF
}

SECONDS_EACH=${SECONDS_EACH:-2} WARM_UP=${WARM_UP:-12} TURNS=${TURNS:-9} LOADS='send-1 send-16'
. "$(dirname "${BASH_SOURCE[0]}")/beside-broker.sh"
export REDIS_FAILOVER=yes

case ${1:-} in -h | --help | help) usage; exit ;; '') usage >&2; exit 2 ;; esac
[ -e "$1/docker/redis-failover.sh" ] || fail "$1 is no checkout of release 0.4"
RELEASE=$(cd "$1" && pwd)
check_loads
prepare beside-sentinels programs release selaras
release_up
ln -s "$RELEASE/target/measured" "$HOME_DIR/sentinels"     # where its processes are looked up
selaras_up
start_jms_program selaras "$(selaras_urls)"
start_jms_program sentinels "$(second selaras_urls)"
compare sentinels '0.4 with sentinels'
