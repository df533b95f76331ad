# shellcheck shell=bash
# The settings of the Redis beside a node: those of payara/redis.conf, those that follow from the node's settings and
# from the memory, and the operator's file.

# redis_settings DIRECTORY: a later line wins, so the operator's file can change what is before it, and nothing after it
redis_settings() {
  sed -n '/^# Defaults:/,$p' "$HERE/redis.conf"
  replication_buffers "$(operators_value maxmemory)"
  rewrite_threshold "$(operators_value maxmemory)"
  [ -z "${API_BIND_HOST:-}" ] || say "bind $(addresses_of "${API_BIND_HOST//[][]/}")"
  say "dir $(quoted "$1")"
  if has_redis_tls; then
    say "tls-cert-file $(quoted "$RAFT_TLS_CERTIFICATE")"
    say "tls-key-file $(quoted "$RAFT_TLS_KEY")"
    say "tls-ca-cert-file $(quoted "$REDIS_TLS_AUTHORITY")"
    say 'tls-auth-clients no'
  fi
  text_of "$REDIS_OWN_CONFIG_FILE" && echo
  fixed_settings
}

# fixed_settings: those that the operator's file may only repeat
fixed_settings() {
  local port=${REDIS_OWN_ADDRESS##*:}
  if has_redis_tls; then printf '%s\n' 'port 0' "tls-port $port" 'tls-replication yes'; else say "port $port"; fi
  say "requirepass $(quoted "$REDIS_SECRET")"
  say "masterauth $(quoted "$REDIS_SECRET")"
  sed -n '/^# Defaults:/q; /^[a-z]/p' "$HERE/redis.conf"
}

# replication_buffers MAXMEMORY: the backlog counts towards maxmemory. The other buffer does not, and takes the changes
# that are made during a full copy, which lasts longer with more data.
replication_buffers() {
  local memory backlog changes megabyte=$((1 << 20))
  memory=$(bytes_of "$1")
  ((memory > 0)) || memory=$(($(memory_of_machine) / 2))
  ((memory > 0)) || return 0
  backlog=$((memory / 16)) changes=$((memory / 2))
  say "repl-backlog-size $((backlog > 256 * megabyte ? 256 * megabyte : backlog))"
  say "client-output-buffer-limit replica $((changes < 256 * megabyte ? 256 * megabyte : changes)) 0 0"
}

# rewrite_threshold MAXMEMORY: lowers that of redis.conf for a small server, whose disk may hold only three times its memory
rewrite_threshold() {
  local memory megabyte=$((1 << 20))
  memory=$(bytes_of "$1")
  ((memory > 0 && memory < 256 * megabyte)) || return 0
  say "auto-aof-rewrite-min-size $((memory < 64 * megabyte ? 64 * megabyte : memory))"
}

# bytes_of SIZE: as Redis reads it, or 0 if it is no size
bytes_of() {
  local unit=0
  if [[ $(lower "$1") =~ ^([0-9]+)([a-z]*)$ ]]; then
    case ${BASH_REMATCH[2]} in
      '' | b) unit=1 ;;
      k) unit=1000 ;; m) unit=1000000 ;; g) unit=1000000000 ;;
      kb) unit=$((1 << 10)) ;; mb) unit=$((1 << 20)) ;; gb) unit=$((1 << 30)) ;;
    esac
    unit=$((unit * 10#${BASH_REMATCH[1]}))
  fi
  say $unit
}

# memory_of_machine: its bytes or those of the container, or 0 if they are unknown
memory_of_machine() {
  {
    awk '/^MemTotal:/ {printf "%.0f\n", $2 * 1024}' /proc/meminfo || sysctl -n hw.memsize
    cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes || true
  } 2>/dev/null | grep -E '^[0-9]{1,15}$' | sort -n | sed -n 1p | grep . || say 0
}

# Ends with the file, the line and the name of the first setting that the operator may not change.
check_operators_settings() {
  local place name value fixed needed
  fixed=$(fixed_settings)
  while IFS=$'\t' read -r place name value; do
    # such a file overrides requirepass, and ACL SAVE would keep the rights of a recovery beyond a restart
    [ "$name" != aclfile ] || fail "$place: aclfile is not supported, since the nodes set passwords and rights; remove this line"
    needed=$(sed -n "s/^$(usual_name "$name") //p" <<<"$fixed")
    if [ -z "$needed" ] || [ "$(comparable "$value")" = "$(comparable "$needed")" ]; then continue; fi
    case $name in
      *port | tls-replication) fail "$place: $name follows from redis.own.address and redis.tls.enabled; remove this line" ;;
      *pass | *auth) fail "$place: $name follows from redis.password or redis.password.file; remove this line" ;;
      *) fail "$place: $name must be $needed, so that the nodes keep the messages safe; remove this line" ;;
    esac
  done < <(settings_in "$REDIS_OWN_CONFIG_FILE")
}

# usual_name NAME: Redis and Valkey have other names for some settings
usual_name() {
  local name=${1//slave/replica}
  say "${name//primary/master}"
}

comparable() { lower "$1" | tr -d "\"'\\\\" | tr -s '[:blank:]' ' '; } # VALUE

lower() { LC_ALL=C tr '[:upper:]' '[:lower:]' <<<"$1"; }

# settings_in FILE [DEPTH]: prints the place, the name and the value of each setting, also of the included files
settings_in() {
  local LC_ALL=C name value included number=0 depth=${2:-0}
  while read -r name value || [ -n "$name" ]; do
    number=$((number + 1))
    [[ $name =~ ^[\"\']?([A-Za-z][A-Za-z0-9-]*)[\"\']?$ ]] || continue
    name=$(lower "${BASH_REMATCH[1]}")
    printf '%s, line %s\t%s\t%s\n' "$1" $number "$name" "$value"
    if [ "$name" = include ] && [ "$depth" -lt 8 ]; then
      while IFS= read -r included; do settings_in "$included" $((depth + 1)); done < <(compgen -G "$(unquoted "$value")" | sort)
    fi
  done < <(text_of "$1")
}

# operators_value NAME: the last one in the operator's file, if any
operators_value() {
  unquoted "$(settings_in "$REDIS_OWN_CONFIG_FILE" | sed -n "s/.*, line [0-9]*"$'\t'"$1"$'\t//p' | tail -n 1)"
}

unquoted() {
  if [[ $1 =~ ^[\"\'](.*)[\"\']$ ]]; then say "${BASH_REMATCH[1]}"; else say "$1"; fi
}

quoted() {
  local text=${1//\\/\\\\}
  say "\"${text//\"/\\\"}\""
}

# text_of FILE: without a byte-order mark, and with the ends of lines that Redis knows
text_of() { LC_ALL=C sed $'1s/^\xEF\xBB\xBF//; s/\r$//' "$1" | LC_ALL=C tr '\r' '\n'; }

# addresses_of HOST: for a name, Redis would listen only on its IPv4 address, while a replica tries only the first of
# all its addresses. Redis skips an address after a hyphen if this machine does not have it.
addresses_of() {
  say "$1$(getent ahosts "$1" 2>/dev/null | awk -v host="$1" 'host !~ /:/ && $1 ~ /:/ && !seen[$1]++ {printf " -%s", $1}')"
}
