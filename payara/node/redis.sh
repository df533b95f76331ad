# shellcheck shell=bash
# The Redis beside the node, if redis.own.config.file names its settings. Its port, password and certificate follow
# from the settings of the node, so that the two cannot disagree.

has_own_redis() { [ -n "${REDIS_OWN_CONFIG_FILE:-}" ]; }

# Sets REDIS_PROGRAM and REDIS_SECRET, and ends with the cause if Redis could not start with these settings.
check_own_redis() {
  local output
  [ -n "${REDIS_OWN_ADDRESS:-}" ] || refuse REDIS_OWN_CONFIG_FILE 'redis.own.config.file needs redis.own.address'
  [ -z "${REDIS_USER:-}" ] || refuse REDIS_USER 'redis.user must be empty with redis.own.config.file'
  if [ ! -f "$REDIS_OWN_CONFIG_FILE" ] || [ ! -r "$REDIS_OWN_CONFIG_FILE" ]; then
    refuse REDIS_OWN_CONFIG_FILE "redis.own.config.file cannot be read: $REDIS_OWN_CONFIG_FILE"
  fi
  if has_redis_tls && { [ -z "${RAFT_TLS_KEY:-}" ] || [ -z "${REDIS_TLS_AUTHORITY:-}" ]; }; then
    refuse REDIS_TLS_ENABLED "Redis uses the node's certificate, so set raft.tls.* and redis.tls.authority too"
  fi
  find_redis_program
  read_redis_secret
  # Without a port, Redis reads its settings and ends before it opens its data.
  output=$("$REDIS_PROGRAM" - < <(redis_settings / && printf '%s\n' 'port 0' 'unixsocket ""' 'logfile ""' &&
    if has_redis_tls; then say 'tls-port 0'; fi) 2>&1) || true
  case $output in
    *'FATAL CONFIG FILE ERROR'*)
      refuse REDIS_OWN_CONFIG_FILE "$REDIS_PROGRAM refuses a setting: $(tail -n 2 <<<"$output" | paste -sd' ' -)" ;;
  esac
}

has_redis_tls() { [[ ${REDIS_TLS_ENABLED:-} == [Tt][Rr][Uu][Ee] ]]; }

find_redis_program() {
  local version
  REDIS_PROGRAM=$(command -v "${REDIS_OWN_PROGRAM:-redis-server}" || command -v "${REDIS_OWN_PROGRAM:-valkey-server}") ||
    refuse REDIS_OWN_PROGRAM "${REDIS_OWN_PROGRAM:-redis-server} is missing; install Redis 7 or Valkey, or set redis.own.program"
  version=$("$REDIS_PROGRAM" --version | sed -n 's/.*v=\([0-9]*\).*/\1/p') || true
  [ "${version:-0}" -ge 7 ] || refuse REDIS_OWN_PROGRAM "$REDIS_PROGRAM is neither Redis 7 or newer nor Valkey"
}

# text_of FILE: without a byte-order mark, and with the ends of lines that Redis knows
text_of() { LC_ALL=C sed $'1s/^\xEF\xBB\xBF//' "$1" | LC_ALL=C tr '\r' '\n'; }

# Reads the password as the node does.
read_redis_secret() {
  local expression='(^|[^\\])\$\{'
  if [ -n "${REDIS_PASSWORD_FILE:-}" ]; then
    trim "$(text_of "$REDIS_PASSWORD_FILE")"
  else
    [[ ! ${REDIS_PASSWORD:-} =~ $expression ]] ||
      refuse REDIS_PASSWORD 'with redis.own.config.file, redis.password cannot name a variable; use redis.password.file'
    # shellcheck disable=SC2001
    trim "$(sed 's/\\\([${}]\)/\1/g' <<<"${REDIS_PASSWORD:-}")"
  fi
  REDIS_SECRET=$TRIMMED
  [ -n "$REDIS_SECRET" ] || refuse REDIS_OWN_CONFIG_FILE 'redis.own.config.file needs redis.password or redis.password.file'
}

# redis_settings DIRECTORY: a later line wins, so the operator's file can change what is before it, and nothing after it
redis_settings() {
  local port=${REDIS_OWN_ADDRESS##*:}
  [ -z "${API_BIND_HOST:-}" ] || say "bind $(addresses_of "${API_BIND_HOST//[][]/}")"
  say "dir $(quoted "$1")"
  if has_redis_tls; then
    say "tls-cert-file $(quoted "$RAFT_TLS_CERTIFICATE")"
    say "tls-key-file $(quoted "$RAFT_TLS_KEY")"
    say "tls-ca-cert-file $(quoted "$REDIS_TLS_AUTHORITY")"
    say 'tls-auth-clients no'
  fi
  text_of "$REDIS_OWN_CONFIG_FILE" && echo
  if has_redis_tls; then printf '%s\n' 'port 0' "tls-port $port" 'tls-replication yes'; else say "port $port"; fi
  say "requirepass $(quoted "$REDIS_SECRET")"
  say "masterauth $(quoted "$REDIS_SECRET")"
  cat "$HERE/redis.conf"
}

# addresses_of HOST: for a name, Redis would listen only on its IPv4 address, while a replica tries only the first of
# all its addresses. Redis skips an address after a hyphen if this machine does not have it.
addresses_of() {
  say "$1$(getent ahosts "$1" 2>/dev/null | awk -v host="$1" 'host !~ /:/ && $1 ~ /:/ && !seen[$1]++ {printf " -%s", $1}')"
}

quoted() {
  local text=${1//\\/\\\\}
  say "\"${text//\"/\\\"}\""
}

# Replaces this shell with Redis. It gets its settings on its input, so the password is in no command line.
run_redis() {
  mkdir -p "$DATA/redis"
  umask 077
  if [ "${LOG_FORMAT:-text}" = json ]; then exec > >(log_lines_of_redis) 2>&1; fi
  exec "$REDIS_PROGRAM" - < <(redis_settings "$DATA/redis")
}

# Ends with the output of Redis, and not before it.
log_lines_of_redis() {
  local line
  trap '' TERM INT HUP
  while IFS= read -r line; do
    case $line in *[0-9]' # '*) log WARNING redis "$line" ;; *) log INFO redis "$line" ;; esac
  done
}
