#!/usr/bin/env bash
# Runs one Selaras node in the foreground, with its log on the standard output, or else the command line. The release
# has this file as bin/selaras; payara/cluster.sh starts each of its nodes with it. Its functions are in node/.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF

Commands for the node on this machine:
  run        run a node until SIGTERM or ^C (the default), and its Redis if redis.own.config.file is set
  check      check the settings and the files that they name, and start nothing
  ready      succeed if the node with these settings is ready: for health checks. "ready locks" ignores Redis
  prepare    create the class archive now, instead of in the background after the first start
Settings come from conf/selaras.conf, and from the environment, which wins: CACHE_CAPACITY for cache.capacity.
environment variables (default)
  SELARAS_CONF   another file of settings
  SELARAS_DATA   the directory of the node's state (data/ beside bin/)
  LOG_FORMAT     text (default), or json: each line of the log is a JSON object
  SELARAS_RECORD no: never create the class archive in the background
  JAVA_OPTS      more JVM options      JAVA_HOME  a JDK or JRE >= 25; else the newest one found
EOF
}

say() { printf '%s\n' "$*"; }
fail() { say "error: $*" >&2; exit 1; }

SELF=$(readlink -f "${BASH_SOURCE[0]}")
HOME_DIR=$(dirname "$(dirname "$SELF")")
HERE=$HOME_DIR/payara           # also in a checkout, where this file itself is in payara/
. "$HERE/node/java.sh"
. "$HERE/node/settings.sh"
. "$HERE/node/modules.sh"
. "$HERE/node/server.sh"
. "$HERE/node/class-archive.sh"
. "$HERE/node/recording.sh"
. "$HERE/node/bundled-redis.sh"
. "$HERE/node/redis.sh"
. "$HERE/node/redis-settings.sh"
. "$HERE/node/redis-files.sh"
. "$HERE/node/redis-log.sh"
. "$HERE/node/supervisor.sh"
. "$HERE/node/cli.sh"

# http_status PATH: what this node answers. Not all machines have curl.
http_status() {
  local status='' host=${API_BIND_HOST:-127.0.0.1}
  exec 3<>"/dev/tcp/${host//[][]/}/$NODE_PORT" || return 0
  printf 'GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n' "$1" >&3
  read -r -t 4 _ status _ <&3 || true
  exec 3>&-
  say "$status"
}

ready() { # [locks]
  local status path=/health/${1:-ready}
  case ${1:-} in '' | locks) ;; *) fail "ready takes nothing or the word locks, not $1" ;; esac
  status=$(http_status "$path" 2>/dev/null) || true
  say "$path: ${status:-no answer}"
  [ "$status" = 200 ]
}

prepare() {
  find_java
  prepare_data
  choose_class_archive
  [ -e "$CLASS_ARCHIVE" ] || record_now
}

check() {
  find_java
  check_settings
  if has_own_redis; then check_own_redis; fi
  say 'the settings are valid'
}

run() { # ARGUMENT...: more arguments of the server
  find_java
  # payara/cluster.sh, which names this file, reports a wrong value itself, and also runs builds without the check
  [ "${SELARAS_CONF:-}" = /dev/null ] || check_settings
  if has_own_redis; then check_own_redis; fi
  prepare_data
  if has_own_redis; then supervise "$@"; else run_node "$@"; fi
}

run_node() { # ARGUMENT...
  choose_class_archive
  [ -e "$CLASS_ARCHIVE" ] || [ "${SELARAS_RECORD:-}" = no ] || record_after_start
  run_server "$@"
}

dev() { # OPTION...
  if is_checkout && [ ! -d "$SERVER" ]; then exec bash "$HERE/cluster.sh" dev "$@"; fi
  SELARAS_DEV_REDIS=$(dev_redis) || fail 'no Redis is bundled for this platform; install Redis 7 or later'
  export SELARAS_DEV_REDIS SELARAS_DEV_PARENT=$PPID
  [ -w "$SERVER" ] || export SELARAS_RECORD=no  # the archive would be deleted with the node
  run_cli dev "$@"
}

case ${1:-run} in
  run) load_settings; run "${@:2}" ;;
  dev) dev "${@:2}" ;;
  ready) load_settings; ready "${2:-}" ;;
  check | prepare) load_settings; "$1" ;;
  -h | --help | help) (run_cli --help) || true; usage ;;
  *) run_cli "$@" ;;
esac
