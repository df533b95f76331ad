#!/usr/bin/env bash
# Compares the outbox with db-scheduler on one PostgreSQL server, which syncs its commits and has no replica. Selaras
# runs on three nodes from the release archive, with TLS and tokens. The loads are in db-scheduler/OrderSpeed.java.
# The tables are on stdout.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/beside-db-scheduler.sh >tables.md
needs curl, redis-server, PostgreSQL, Maven and a JDK >= 25
environment (default)
  TURNS (4)  SECONDS_EACH (3)
  WARM_UP (240)   seconds of load for the outbox; db-scheduler has no nodes to warm up, and gets a quarter
  HTTP_PORT (8101)  RAFT_PORT (9101)  REDIS_PORT (6399): the first of each
  PG_PORT (5499)
  TMPDIR (/var/tmp)  for PostgreSQL's data; it should be on the project's disk
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
. "$HERE/common/installed.sh"
TURNS=${TURNS:-4} SECONDS_EACH=${SECONDS_EACH:-3} WARM_UP=${WARM_UP:-240} PG_PORT=${PG_PORT:-5499}
for programs in /usr/lib/postgresql/*/bin; do PATH=$programs:$PATH; done

selaras_down() { installed_down selaras; }

postgres_run() ( # PROGRAM ARGUMENT...: PostgreSQL refuses to run as root
  cd "$PG_HOME"
  [ "$(id -u)" != 0 ] || set -- runuser -u nobody -- "$@"
  PGDATA=$PG_HOME/data "$@" >/dev/null
)

postgres_up() {
  PG_HOME=$(mktemp -d "${TMPDIR:-/var/tmp}/selaras-postgres.XXXXXX")
  [ "$(id -u)" != 0 ] || chown nobody "$PG_HOME"
  postgres_run initdb --auth=trust --no-sync --no-locale --encoding=UTF8 --username=shop
  postgres_run pg_ctl start --wait --log=log -o "-h 127.0.0.1 -p $PG_PORT -k '' -c autovacuum_naptime=5s"
}

postgres_down() {
  [ -n "${PG_HOME:-}" ] || return 0
  postgres_run pg_ctl stop --wait --mode=immediate
  rm -rf "$PG_HOME"
}

programs_up() {
  local jars
  mvn -q -f "$HERE/db-scheduler/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$HOME_DIR/jars" >&2
  jars=$HOME_DIR/program:$HOME_DIR/selaras.release/clients/selaras-client.jar:$(<"$HOME_DIR/jars")
  "$JAVA_HOME/bin/javac" -d "$HOME_DIR/program" -cp "$jars" "$HERE"/db-scheduler/*.java
  with_credentials selaras start_program orders "$JAVA" -cp "$jars" OrderSpeed \
    "jdbc:postgresql://127.0.0.1:$PG_PORT/postgres?user=shop" "$(installed_urls)"
}

orders() { ask orders $(($3 + 120)) "$*"; } # LOAD JOBS_PER_ORDER SECONDS SYSTEM

latency_row() { # TITLE SYSTEM
  echo "| $1 | $(figure "latency-$2" 1 %.1f) | $(figure "latency-$2" 2 '%.1f!') | $(ratio "latency-$2" latency-plain) |"
}

case ${1:-} in '') ;; -h | --help | help) usage; exit ;; *) usage >&2; exit 2 ;; esac
need initdb postgresql
archive=$(own_archive)
NEEDS=redis-server prepare beside-db-scheduler programs postgres selaras
installed_up selaras "$archive"
postgres_up
programs_up
{
  orders rate 1 $((WARM_UP / 4 + 1)) scheduler
  orders rate 1 $((WARM_UP / 6 + 1)) plain
  orders latency 1 $((WARM_UP / 6 + 1)) two
  for jobs in 1 8; do orders rate $jobs $((WARM_UP / 3 + 1)) outbox; done
} >/dev/null

printf '%s\n' "$(machine). $SPREAD" '' '| jobs per transaction | outbox, jobs/s | db-scheduler, jobs/s | ratio |' \
  '|---|---|---|---|'
for jobs in 8 1; do
  in_turns "$TURNS" $jobs 'outbox scheduler' orders rate $jobs "$SECONDS_EACH"
  echo "| $jobs | $(figure $jobs-outbox) | $(figure $jobs-scheduler) | $(ratio $jobs-outbox $jobs-scheduler) |"
done
in_turns "$TURNS" latency 'plain outbox two scheduler' orders latency 1 1
printf '%s\n' '' '| from commit to handler | p50, ms | p99, ms | p50 / plain submit |' '|---|---|---|---|'
latency_row 'plain submit after the commit' plain
latency_row outbox outbox
latency_row 'two outboxes in turn, without a pause' two
latency_row db-scheduler scheduler
