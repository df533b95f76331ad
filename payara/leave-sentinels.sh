#!/usr/bin/env bash
# Moves one machine that "selaras init" of release 0.4 has set up, with a Redis and a sentinel as services of their own,
# to one service for the node and its Redis. The release has this file as bin/leave-sentinels. Run it as root:
# docs/reference/sentinels.md. If it is interrupted, run it again.
set -euo pipefail

say() { printf '%s\n' "$*"; }
fail() { say "error: $*" >&2; exit 1; }

HOME_DIR=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
SELARAS=$HOME_DIR/bin/selaras CONF=$HOME_DIR/conf
UNITS=/etc/systemd/system OLD_CONF=/etc/selaras-redis OLD_DATA=/var/lib/selaras-redis DATA=/var/lib/selaras
LOCK_SECONDS=300        # how long the node may take to serve locks again

setting() { sed -n "s/^$2[ =]//p" "$1" | tail -n 1 | tr -d "\"'"; } # FILE NAME

check_machine() {
  [ "$(id -u)" = 0 ] || fail 'run this as root'
  [ -e $OLD_CONF/redis.conf ] || fail "there is no $OLD_CONF/redis.conf, so this machine has no Redis of release 0.4"
  local directory
  directory=$(setting $OLD_CONF/redis.conf dir)
  OLD_DATA=${directory:-$OLD_DATA}
  [ -d "$OLD_DATA/appendonlydir" ] || [ -d $DATA/redis/appendonlydir ] || fail "the data of Redis are not in $OLD_DATA"
  if [ -d "$OLD_DATA" ] && [ -e $DATA/redis ] && [ ! "$OLD_DATA" -ef $DATA/redis ]; then
    fail "$DATA/redis exists; move it away"
  fi
}

# A sentinel would give the servers roles behind the back of the nodes.
check_sentinels() {
  local address host
  for address in $(setting "$CONF/selaras.conf" redis.sentinel.nodes | tr , ' '); do
    host=${address%:*}
    if timeout 3 bash -c ": <>/dev/tcp/${host//[][]/}/${address##*:}" 2>/dev/null; then
      fail "the sentinel at $address runs. First run on every machine: systemctl disable --now selaras-sentinel"
    fi
  done
}

# A node of 0.4 does not mark its changes, so the server with the most changes could not be found.
check_versions() {
  case $("$SELARAS" status --json 2>/dev/null || true) in
    *'"version":"0.4'*) fail 'a node still runs release 0.4. Start the sentinels again, and finish the upgrade first' ;;
  esac
}

# Writes the new settings to NEW, from those that are in use, and checks them while the services still run.
convert_settings() {
  WORK=$(mktemp -d) NEW=$WORK/new/node-1
  trap 'rm -rf "$WORK"' EXIT
  mkdir -p "$WORK/old/node-1"
  find "$CONF/" -maxdepth 1 -xtype f -exec cp {} "$WORK/old/node-1" \;
  cp $OLD_CONF/redis.conf "$WORK/old/node-1"
  "$SELARAS" init --from "$WORK/old" --out "$WORK/new" >"$WORK/log" 2>&1 || fail "$(cat "$WORK/log")"
  find "$CONF/" -mindepth 1 -maxdepth 1 -xtype d -exec ln -s {} "$NEW" \;
  [ ! -e $UNITS/selaras-redis.service ] ||
    say "redis.own.program=$(setting $UNITS/selaras-redis.service ExecStart | cut -d' ' -f1)" >>"$NEW/selaras.conf"
  SELARAS_CONF=$NEW/selaras.conf "$SELARAS" check >/dev/null || fail 'nothing was changed'
}

# The data stay on their disk.
move_data() {
  if [ ! -e $DATA/redis ]; then
    if [ "$(stat -c %d "$OLD_DATA")" = "$(stat -c %d $DATA/)" ]; then
      mv "$OLD_DATA" $DATA/redis
    else
      ln -s "$OLD_DATA" $DATA/redis
    fi
  fi
  chown -R selaras: $DATA/redis/
}

# The unit that 0.4 has installed would end the node and Redis at the same moment.
extend_unit() {
  mkdir -p $UNITS/selaras.service.d
  printf '%s\n' '[Service]' KillMode=mixed OOMPolicy=continue TimeoutStopSec=45 >$UNITS/selaras.service.d/redis.conf
}

replace_services() {
  systemctl stop selaras
  systemctl disable --now selaras-redis selaras-sentinel
  move_data
  extend_unit
  cp -p "$CONF/selaras.conf" $OLD_CONF/
  install -m 600 -o selaras "$NEW/redis.conf" "$CONF/"
  install -m 600 -o selaras "$NEW/selaras.conf" "$CONF/selaras.conf.new"
  mv "$CONF/selaras.conf.new" "$CONF/selaras.conf"
}

start_service() {
  rm -f $UNITS/selaras-{redis,sentinel}.service "$CONF/sentinel.password"
  systemctl daemon-reload
  systemctl start selaras
  until "$SELARAS" ready locks >/dev/null; do
    [ $SECONDS -lt $LOCK_SECONDS ] || fail 'the node serves no locks; "journalctl -u selaras" says why'
    sleep 1
  done
}

[ $# = 0 ] || fail 'this command takes no arguments: docs/reference/sentinels.md'
umask 022
check_machine
if [ -z "$(setting "$CONF/selaras.conf" redis.own.address)" ]; then
  check_sentinels
  check_versions
  convert_settings
  replace_services
fi
start_service
say "This machine is done, and serves locks. Queues go on when all machines are done. The old settings are in $OLD_CONF."
