# shellcheck shell=bash
# Records the class archive. A JVM writes it on exit, so a scratch node serves a few requests and is then stopped.

RECORD_SECONDS=600      # how long that node may take to start, and again to write the archive, on a busy machine
RECORDED_ROUNDS=300     # of calls
RECORD_DELAY_SECONDS=10 # after the real node is ready, so that its first requests have the machine to themselves
RECORD_MEGABYTES=1500   # the free memory needed to record next to a running node
ABANDONED_MINUTES=40    # no recording lasts this long
LIFELINE=''             # during a background recording, a process that exits when the real node does

# Nodes only start more slowly without an archive, so a failure is not an error.
record_now() {
  say 'creating the class archive, once, so that nodes start faster' >&2
  (begin_recording "recording-$$" && record) ||
    say "no class archive could be written, so nodes start slower; see $CLASS_ARCHIVE.log" >&2
}

# Records in the background once the node that this shell is about to become is ready. The node holds one end of a
# pipe, so the recording notices when it exits, even if it is killed.
record_after_start() {
  exec 8> >(exec 7<&0 9>&- 2>/dev/null; (record_beside_node) &)
}

record_beside_node() {
  begin_recording recording || return 0         # another node of this installation is recording
  cat <&7 >/dev/null &
  LIFELINE=$!
  await_ok /health/locks $LIFELINE || return 0
  local start=$((SECONDS + RECORD_DELAY_SECONDS))
  while [ $SECONDS -lt $start ]; do nap 0.5; done
  if ! has_spare_memory; then
    log INFO selaras.archive 'not enough free memory to create the class archive, which would speed up later starts'
  elif JAVA_OPTS=$(archive_options) record; then
    log INFO selaras.archive 'created the class archive, which speeds up later starts'
  else
    log INFO selaras.archive "could not create the class archive, and will retry at the next start; see $CLASS_ARCHIVE.log"
  fi
}

# begin_recording NAME: creates the working directory, which doubles as a lock
begin_recording() {
  NODE='' REDIS='' RECORDING=${CLASS_ARCHIVE%/*}/$1
  find "${RECORDING%/*}/" -maxdepth 1 -name 'recording*' -mmin +$ABANDONED_MINUTES -exec rm -rf {} + || true
  mkdir -m 700 "$RECORDING" || return 1
  trap end_recording EXIT
  trap 'exit 130' INT TERM HUP PIPE
}

# nap SECONDS: cancels a background recording if its node has exited
nap() {
  sleep "$1"
  [ -z "$LIFELINE" ] || kill -0 "$LIFELINE" 2>/dev/null || exit 0
}

# Checks the machine, and the limit of the container or service. Only Linux reports them.
has_spare_memory() {
  local group
  [ -r /proc/meminfo ] || return 0
  [ "$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo)" -gt $((RECORD_MEGABYTES << 10)) ] || return 1
  group=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)
  fits_limit "$group"/memory.{max,current} && fits_limit /sys/fs/cgroup/memory/memory.{limit,usage}_in_bytes # v2, v1
}

fits_limit() { # LIMIT_FILE USAGE_FILE
  local limit
  limit=$(grep -s '^[0-9]' "$1") || return 0
  [ $((limit - $(cat "$2"))) -gt $((RECORD_MEGABYTES << 20)) ]
}

# archive_options: those of JAVA_OPTS that an archive has to match. Others may name the real node's ports and files.
archive_options() {
  local option
  for option in ${JAVA_OPTS:-}; do
    case $option in -Xmx* | -XX:[+-]Use*GC | -XX:[+-]UseComp* | --add-*=*) printf '%s ' "$option" ;; esac
  done
}

# Keeps the scratch node's log if the recording fails.
record() {
  run_scratch_node && return
  mv -f "$RECORDING/node.log" "$CLASS_ARCHIVE.log"
  return 1
}

# Runs the scratch node on free ports and with default settings, so that it cannot reach the real cluster or Redis.
run_scratch_node() {
  local dir=$RECORDING http raft redis
  http=$(free_port) raft=$(free_port) redis=$(free_port)
  start_recorded_redis "$dir" "$redis" 2>"$dir/node.log" || return 1
  env -i PATH="$PATH" HOME="${HOME:-/}" JAVA_HOME="${JAVA%/bin/java}" JAVA_OPTS="${JAVA_OPTS:-}" \
    SELARAS_SERVER="$SERVER" SELARAS_WAR="$WAR" SELARAS_LIBRARIES="$LIBRARIES" SELARAS_CONF=/dev/null \
    SELARAS_DATA="$dir/node" SELARAS_RECORD=no RECORDED_ARCHIVE="$dir/archive" NODE_ID=node-1 \
    API_BIND_HOST=127.0.0.1 CLUSTER_NODES="node-1=127.0.0.1:$http:$raft" REDIS_URI="redis://127.0.0.1:$redis" \
    REDIS_PASSWORD_FILE="$dir/redis.password" ${LIFELINE:+nice -n 19} bash "$SELF" run >"$dir/node.log" 2>&1 9>&- &
  NODE=$!
  disown                # else the shell reports how it ended
  API_BIND_HOST='' NODE_PORT=$http await_ok '/locks?limit=1' $NODE || return 1
  make_calls "$http" 2>/dev/null || return 1
  kill -TERM $NODE
  await_end $NODE && [ -s "$dir/archive" ] || return 1
  cksum <"$dir/archive" >"$dir/sum" && sync "$dir/archive" "$dir/sum" || return 1
  rm -f "${CLASS_ARCHIVE%/*}/$LIBRARIES"-*.jsa{,.sum}   # of other JDKs
  mv -f "$dir/sum" "$CLASS_ARCHIVE.sum"
  mv -f "$dir/archive" "$CLASS_ARCHIVE"
}

# free_port: one below those that the system gives to outgoing connections
free_port() {
  local port
  while port=$((12000 + RANDOM % 18000)); do
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || { say $port; return; }
  done
}

# Other users can reach the port and read the arguments, so Redis gets a password in the private directory.
start_recorded_redis() { # DIR PORT
  local program password
  password=$(od -vAn -N32 -tx1 /dev/urandom | tr -d ' \n')
  [ ${#password} = 64 ] && echo "$password" >"$1/redis.password" && echo "requirepass $password" >"$1/redis.conf" || return 1
  program=$(scratch_redis) || return 0
  "$program" "$1/redis.conf" --dir "$1" --port "$2" --bind 127.0.0.1 --save '' >/dev/null 2>&1 9>&- &
  REDIS=$!
  disown
}

await_ok() { # PATH PID
  local end=$((SECONDS + RECORD_SECONDS))
  until [ "$(http_status "$1" 2>/dev/null)" = 200 ]; do
    [ $SECONDS -lt $end ] && kill -0 "$2" 2>/dev/null || return 1
    nap 0.5
  done
}

await_end() { # PID
  local end=$((SECONDS + RECORD_SECONDS))
  while kill -0 "$1" 2>/dev/null; do
    [ $SECONDS -lt $end ] || return 1
    nap 0.2
  done
}

end_recording() {
  local status=$? pid children=''
  # the node starts a second JVM to write the archive
  if kill -STOP "$NODE" 2>/dev/null; then children=$(pgrep -P "$NODE" 2>/dev/null) || true; fi
  for pid in $children $NODE $REDIS $LIFELINE; do kill -9 "$pid" 2>/dev/null || true; done
  rm -rf "$RECORDING"
  exit $status
}

# make_calls PORT: sends the calls on one connection. The last one closes it.
make_calls() {
  local n end=$((SECONDS + 20)) answers id
  exec 3<>"/dev/tcp/127.0.0.1/$1"
  cat <&3 >/dev/null &
  answers=$!
  for ((n = 1; n <= RECORDED_ROUNDS; n++)); do
    id="\"request_id\":\"series~class-archive-01~$n"    # clients number their calls
    print_call lock "{\"resource_id\":\"r$n\",\"holder_id\":\"a\",${id}1\"}"
    print_call queue/produce/q "{\"message\":\"$n\",${id}2\"}"
    print_call queue/consume/q
    print_call cache "{\"key\":\"$n\",\"value\":$n}"
    print_call "cache/$n"
    print_call unlock "{\"resource_id\":\"r$n\",\"holder_id\":\"a\",${id}3\"}"
  done >&3
  printf 'GET /locks HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
  while kill -0 $answers 2>/dev/null && [ $SECONDS -lt $end ]; do nap 0.1; done
  kill $answers 2>/dev/null || true
  exec 3>&-
}

print_call() { # PATH [JSON]
  if [ -z "${2:-}" ]; then
    printf 'GET /%s HTTP/1.1\r\nHost: localhost\r\n\r\n' "$1"
  else
    printf 'POST /%s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s' \
      "$1" "${#2}" "$2"
  fi
}
