#!/usr/bin/env bash
# Offers three times the peak rate of a load (overload/Overload.java), to Selaras and to the quorum queues of RabbitMQ
# in turn. Selaras runs from the release archive as `selaras init` installs it, and both use TLS on every connection.
# The table is on stdout. The run fails if Selaras loses a message, lets a healthy holder's lease expire, or holds an
# election.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
ALL_LOADS='sends failures large locks reconnects'

usage() {
  cat <<EOF
usage: jmeter/overload.sh >table.md
needs curl, redis-server, Maven, a JDK >= 25, and RabbitMQ 4 with epmd on the PATH
environment (default)
  SECONDS_EACH (60)  how long each overload lasts
  WARM_UP (40)       the seconds of overload that come before, since the code has to be compiled
  LOADS              some of: $ALL_LOADS
  PEER (rabbitmq)    or none
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
  EPMD_PORT (5770)   RabbitMQ uses this port and the six after it
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/installed.sh"
. "$HERE/common/rabbitmq.sh"
SECONDS_EACH=${SECONDS_EACH:-60} WARM_UP=${WARM_UP:-40} LOADS=${LOADS:-$ALL_LOADS} PEER=${PEER:-rabbitmq}

selaras_down() { installed_down selaras; }

programs_up() {
  local jars
  jars=$HOME_DIR/program:$HOME_DIR/selaras.release/clients/selaras-client.jar:$(libraries_of rabbitmq)
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE"/overload/*.java
  ROLE=operator with_credentials selaras start_program selaras "$JAVA" -cp "$jars" SelarasTarget \
    "$(installed_urls)" "$(selaras_url 1)"
  [ "$PEER" = rabbitmq ] || return 0
  RABBIT_TLS=$HOME_DIR/selaras/node-1/node rabbitmq_up
  trust_installed selaras
  start_program rabbitmq "$JAVA" "${TRUST[@]}" -cp "$jars" RabbitTarget $((EPMD_PORT + 1))
}

rows() { # LOAD SECONDS SECONDS_OF_THE_PEER
  local before cells
  before=$(installed_elections selaras)
  cells=$(ask selaras $(($2 + 300)) "$1 $2")
  cells+=" | $(($(installed_elections selaras) - before))"
  echo "| $1 | Selaras | $cells |"
  if [[ $cells != *'| 0 | 0 | 0' ]]; then
    tail -n 40 "$HOME_DIR"/selaras/log-* >&2
    fail "the load $1 caused a lost message, an expired lease or an election"
  fi
  if [ "$PEER" = rabbitmq ] && [ "$1" != locks ]; then
    cells=$(ask rabbitmq $(($3 + 300)) "$1 $3")
    echo "| | RabbitMQ | $cells | |"
  fi
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
for load in $LOADS; do [[ " $ALL_LOADS " == *" $load "* ]] || fail "no such load: $load"; done
case $PEER in rabbitmq) need_rabbitmq ;; none) ;; *) fail "no such peer: $PEER" ;; esac
archive=$(own_archive)
NEEDS=redis-server prepare overload programs rabbitmq selaras
installed_up selaras "$archive"
programs_up
if [ "$WARM_UP" != 0 ]; then
  rows sends "$WARM_UP" 1 >&2       # Erlang compiles when it loads, so only its client needs to warm up
  [[ $LOADS != *locks* ]] || rows locks $((WARM_UP / 2 + 1)) >&2
fi
echo "$(machine); $SECONDS_EACH s of overload."
echo
echo "| load | | peak/s | completed / peak | failed calls | quiet p99, ms | quiet p50 before; 5 s after | lost |" \
  'expired leases | elections |'
echo '|---|---|---|---|---|---|---|---|---|---|'
for load in $LOADS; do rows "$load" "$SECONDS_EACH" "$SECONDS_EACH"; done
