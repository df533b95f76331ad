#!/bin/sh
# Installs the files of this folder on {{host}}, and starts the services. Run it as root, after you have installed the
# package of Selaras or unpacked its release in /opt/selaras. It replaces no settings that are in use.
set -eu
cd "$(dirname "$0")"
UNITS=/etc/systemd/system REDIS_CONF=/etc/selaras-redis

fail() { echo "error: $*" >&2; exit 1; }

# Sets CONF to the directory of the node's settings, and NODE_UNIT to its unit, unless the package has installed that.
find_selaras() {
  if [ -x /usr/share/selaras/bin/selaras ]; then
    CONF=/etc/selaras NODE_UNIT=''
  elif [ -x /opt/selaras/bin/selaras ]; then
    CONF=/opt/selaras/conf NODE_UNIT=/opt/selaras/systemd/selaras.service
  else
    fail 'install Selaras first: docs/install.md#on-three-machines'
  fi
}

find_redis() {
  REDIS=$(command -v redis-server || command -v valkey-server) || fail 'install Redis 7 or Valkey first'
  version=$("$REDIS" --version | sed -n 's/.*v=\([0-9]*\).*/\1/p')
  [ "${version:-0}" -ge 7 ] || fail "$REDIS is older than version 7"
}

check_machine() {
  [ "$(id -u)" = 0 ] || fail 'run this as root'
  command -v systemctl >/dev/null || fail 'this machine has no systemd: docs/install.md#without-systemd'
  if is_address '{{host}}' && command -v ip >/dev/null && [ -z "$(ip -o address show to '{{host}}')" ]; then
    fail 'this folder is for {{host}}, which is not an address of this machine'
  fi
  # the file that comes with Selaras has only comments
  if grep -qs '^[[:space:]]*[^#[:space:]]' "$CONF/selaras.conf"; then
    fail "$CONF/selaras.conf has settings already; move it away if this folder is to replace them"
  fi
  for file in $NODE_FILES cli.token; do refuse_other "$file" "$CONF"; done
  for file in redis.conf sentinel.conf; do refuse_other "$file" $REDIS_CONF; done
}

is_address() { case $1 in *:*) ;; *[!0-9.]*) return 1 ;; esac; }

refuse_other() { # FILE DIRECTORY
  [ ! -e "$1" ] || [ ! -e "$2/$1" ] || cmp -s "$1" "$2/$1" || fail "$2/$1 exists; move it away to replace it"
}

add_user() {
  id "$1" >/dev/null 2>&1 ||
    useradd --system --user-group --home-dir "/var/lib/$1" --no-create-home --shell /usr/sbin/nologin "$1"
}

install_redis() {
  add_user selaras-redis
  install -d -m 700 -o selaras-redis $REDIS_CONF
  install -m 600 -o selaras-redis redis.conf sentinel.conf $REDIS_CONF
  for unit in selaras-redis selaras-sentinel; do
    sed "s|^ExecStart=redis-server|ExecStart=$REDIS|" $unit.service >$UNITS/$unit.service
    SERVICES="$unit $SERVICES"
  done
}

install_node() {
  add_user selaras
  for file in $NODE_FILES selaras.conf; do
    [ ! -e "$file" ] || install -m 600 -o selaras "$file" "$CONF"
  done
  install -m 600 cli.token "$CONF"              # the operator's token is for root, and not for the node
  [ -z "$NODE_UNIT" ] || [ -e $UNITS/selaras.service ] || install -m 644 "$NODE_UNIT" $UNITS
}

# systemd calls a service started as soon as it has a process, even if that ends at once.
check_services() {
  sleep 5
  for unit in $SERVICES; do
    if ! systemctl --quiet is-active "$unit" || [ "$(systemctl show --value -p NRestarts "$unit")" != 0 ]; then
      journalctl --no-pager -n 10 -u "$unit" >&2 || true
      fail "the files are installed, but $unit does not stay up. Mend the cause; systemd starts it again by itself"
    fi
  done
}

NODE_FILES='tokens ca.crt node.crt node.key redis.password sentinel.password' SERVICES=selaras
umask 022
find_selaras
[ ! -e redis.conf ] || find_redis
check_machine
[ ! -e redis.conf ] || install_redis
install_node
systemctl daemon-reload
for unit in $SERVICES; do systemctl enable --now "$unit"; done
check_services
echo 'Started. The cluster begins when all its machines run; "selaras wait-ready" waits for that.'
echo 'You can delete this folder now.'
