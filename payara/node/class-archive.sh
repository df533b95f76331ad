# shellcheck shell=bash
# The class archive. Archived classes halve the processor time of a start; from JDK 25 on the archive also has linked
# classes and their profiles (JEP 483, 514, 515), so a node is quick from its first calls on. A JVM writes it when it
# ends: before the first start of all, a node of its own works for some seconds and is thrown away. The archive is
# never written again, since nodes read it.

RECORD_SECONDS=600      # how long that node may take to start, and again to write the archive, on a busy machine
RECORDED_ROUNDS=300     # of calls

# Sets CLASS_ARCHIVE_OPTIONS. Creates the archive if there is none for this class path and this JDK.
choose_class_archive() {
  local key name archive
  if [ -n "${RECORDED_ARCHIVE:-}" ]; then
    CLASS_ARCHIVE_OPTIONS=("@$HERE/recording.options" "$(recording_option)=$RECORDED_ARCHIVE")
    return
  fi
  key=$({
    cat "${JAVA%/bin/java}/release" 2>/dev/null || "$JAVA" --version
    class_path
  } | cksum | tr -dc 0-9)
  name=$LIBRARIES-$key.jsa archive=$SERVER/$name
  if [ ! -e "$archive" ] && [ ! -w "$SERVER" ]; then archive=$DATA/$name; fi
  [ -e "$archive" ] || record_class_archive "$archive"
  if [ ! -e "$archive" ]; then
    CLASS_ARCHIVE_OPTIONS=(-Xshare:auto)
  elif has_profiles; then
    CLASS_ARCHIVE_OPTIONS=("-XX:AOTCache=$archive" "@$HERE/archive.options")
  else
    CLASS_ARCHIVE_OPTIONS=("-XX:SharedArchiveFile=$archive")
  fi
}

recording_option() { if has_profiles; then say -XX:AOTCacheOutput; else say -XX:ArchiveClassesAtExit; fi; }

# record_class_archive FILE: without an archive nodes only start slower, so a failure here ends nothing
record_class_archive() {
  say 'creating the class archive, once, so that nodes start faster' >&2
  (record_in "$(dirname "$1")/recording-$$" "$1") || say 'no class archive could be written; nodes start slower' >&2
}

# record_in DIR FILE: runs a node with ports of its own and none of the settings, which may name servers that others
# use. It has a Redis only if this machine has the program.
record_in() {
  local dir=$1 http raft redis
  NODE='' REDIS='' RECORDING=$dir
  trap end_recording EXIT
  trap 'exit 130' INT TERM
  mkdir -p "$dir"
  http=$(free_port) raft=$(free_port) redis=$(free_port)
  start_recorded_redis "$dir" "$redis"
  env -i PATH="$PATH" HOME="${HOME:-/}" JAVA_HOME="${JAVA%/bin/java}" JAVA_OPTS="${JAVA_OPTS:-}" \
    SELARAS_SERVER="$SERVER" SELARAS_WAR="$WAR" SELARAS_LIBRARIES="$LIBRARIES" SELARAS_CONF=/dev/null \
    SELARAS_DATA="$dir/node" RECORDED_ARCHIVE="$dir/archive" NODE_ID=node-1 \
    CLUSTER_NODES="node-1=127.0.0.1:$http:$raft" REDIS_URI="redis://127.0.0.1:$redis" \
    bash "$SELF" run >"$dir/node.log" 2>&1 9>&- &
  NODE=$!
  disown                # else the shell reports how it ended
  API_BIND_HOST='' NODE_PORT=$http await_locks || return 1
  make_calls "$http" 2>/dev/null || return 1
  kill -TERM $NODE
  await_end $NODE && [ -s "$dir/archive" ] || return 1
  rm -f "$(dirname "$2")/$LIBRARIES"-*.jsa       # of other JDKs
  mv -f "$dir/archive" "$2"
}

# free_port: one below those that the system gives to outgoing connections
free_port() {
  local port
  while port=$((12000 + RANDOM % 18000)); do
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || { say $port; return; }
  done
}

start_recorded_redis() { # DIR PORT
  local program=$SERVER/redis-server
  [ -x "$program" ] || program=$(command -v redis-server) || return 0
  "$program" --dir "$1" --port "$2" --bind 127.0.0.1 --save '' >/dev/null 2>&1 9>&- &
  REDIS=$!
  disown
}

await_locks() {
  local end=$((SECONDS + RECORD_SECONDS))
  until [ "$(http_status '/locks?limit=1' 2>/dev/null)" = 200 ]; do
    [ $SECONDS -lt $end ] && kill -0 "$NODE" 2>/dev/null || return 1
    sleep 0.5
  done
}

await_end() { # PID
  local end=$((SECONDS + RECORD_SECONDS))
  while kill -0 "$1" 2>/dev/null; do
    [ $SECONDS -lt $end ] || return 1
    sleep 0.2
  done
}

end_recording() {
  local status=$? pid
  for pid in $NODE $REDIS; do kill -9 "$pid" 2>/dev/null || true; done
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
  while kill -0 $answers 2>/dev/null && [ $SECONDS -lt $end ]; do sleep 0.1; done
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
