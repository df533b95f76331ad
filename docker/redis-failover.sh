#!/bin/sh
# Runs one of three Redis servers, or one of their three sentinels, for docker-compose.failover.yml and for
# payara/cluster.sh. The settings are those that `selaras init` writes, without passwords.
#
#   redis-failover.sh redis|sentinel NUMBER DIRECTORY [OPTION...]
#
# SERVERS and SENTINELS each have three times address:port, with spaces between them. The first server begins as the
# master. REDIS_SERVER names the program, if it is not redis-server.
set -eu
part=$1 number=$2 directory=$3
shift 3

# nth NUMBER LIST: prints "address port"
nth() { echo "$2" | cut -d ' ' -f "$1" | tr : ' '; }

listen() { # LIST
  own=$(nth "$number" "$1")
  printf 'bind %s\nbind-source-addr %s\nport %s\nprotected-mode no\n' "${own% *}" "${own% *}" "${own#* }"
}

redis_settings() {
  listen "$SERVERS"
  cat <<EOF
maxmemory-policy noeviction
appendonly yes
appendfsync always
save ""
min-replicas-to-write 1
min-replicas-max-lag 5
repl-backlog-size 64mb
repl-diskless-sync-delay 0
EOF
  [ "$number" = 1 ] || echo "replicaof $(nth 1 "$SERVERS")"
}

sentinel_settings() {
  listen "$SENTINELS"
  cat <<EOF
sentinel myid $(printf %040d "$number")
sentinel monitor selaras $(nth 1 "$SERVERS") 2
sentinel down-after-milliseconds selaras 3000
sentinel failover-timeout selaras 10000
EOF
  for n in 1 2 3; do
    [ $n = 1 ] || echo "sentinel known-replica selaras $(nth $n "$SERVERS")"
    [ $n = "$number" ] || echo "sentinel known-sentinel selaras $(nth $n "$SENTINELS") $(printf %040d $n)"
  done
}

# The file is written once, because a fail-over records the new roles in it.
file=$directory/$part.conf
if [ ! -e "$file" ]; then "${part}_settings" >"$file.new" && mv "$file.new" "$file"; fi
[ "$part" = redis ] || set -- --sentinel "$@"
# The entry point of Redis's image gives the directory to the user redis, and runs the server as that user.
exec "${REDIS_SERVER:-$(command -v docker-entrypoint.sh || echo redis-server)}" "$file" "$@"
