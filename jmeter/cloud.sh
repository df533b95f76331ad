#!/usr/bin/env bash
# Runs a command beside three simulated cloud machines, with slow disks and a slow network. The machines and the command
# each have a new network namespace. These can only reach each other, and disappear with their last process.
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail

usage() {
  cat <<EOF
usage: jmeter/cloud.sh COMMAND...
needs root, Linux 5.19 or later, gcc and iproute2
The command has the address $CLOUD_SUBNET.4. Machine N (1 to 3) has $CLOUD_SUBNET.N, and the command starts a program there
with: nsenter --net=\$CLOUD_DIR/N PROGRAM...
environment (default)
  SYNC_MS (2)        the least time that a sync takes; with 0, syncs are neither delayed nor counted
  ROUND_TRIP_MS (1)  the time added to a round trip between any two of the four
EOF
}

. "$(dirname "${BASH_SOURCE[0]}")/common/beside.sh"
: "${SYNC_MS:=2}" "${ROUND_TRIP_MS:=1}"

# Each stage replaces the process, so the command gets the signals and sets the exit status.
isolate() { # COMMAND...
  local name
  for name in SYNC_MS ROUND_TRIP_MS; do
    [[ ${!name} =~ ^[0-9]{1,2}(\.[0-9]+)?$ ]] || fail "$name must be a number below 100: ${!name}"
  done
  [[ $OSTYPE == linux* && $EUID == 0 ]] || fail 'simulated machines need Linux and root'
  need gcc gcc
  need ip iproute2
  mkdir -p "$HERE/../target/cloud"
  CLOUD_DIR=$(realpath "$HERE/../target/cloud") CLOUD_STAGE=create exec unshare --net --mount "$0" "$@"
}

create() { # COMMAND...
  local program host disk=()
  mount -t tmpfs cloud "$CLOUD_DIR"
  mkdir "$CLOUD_DIR/syncs"
  for program in network disk probe; do gcc -O2 -pthread -o "$CLOUD_DIR/$program" "$HERE/cloud/$program.c"; done
  for host in $NODES 4; do
    touch "$CLOUD_DIR/$host"
    unshare "--net=$CLOUD_DIR/$host" ip link set lo up
  done
  [ "$SYNC_MS" = 0 ] || disk=("$CLOUD_DIR/disk" "$SYNC_MS" "$CLOUD_DIR/syncs")
  CLOUD_STAGE=connect exec "${disk[@]}" "$CLOUD_DIR/network" "$ROUND_TRIP_MS" "$CLOUD_DIR" "$0" "$@"
}

connect() { # COMMAND...
  local host measured
  for host in $NODES 4; do
    (on_machine "$host" ip address add "$(address_of "$host")/29" dev cloud)
    (on_machine "$host" ip link set cloud mtu 9000 txqueuelen 4096 up)
  done
  measured=$(cloud_delays)
  say "simulated machines: $measured"
  unset CLOUD_STAGE {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY     # no proxy is reachable from here
  exec "$@"
}

case ${1:-} in -h | --help | help) usage; exit ;; '' | -*) usage >&2; exit 2 ;; esac
case ${CLOUD_STAGE:-} in create) create "$@" ;; connect) connect "$@" ;; *) isolate "$@" ;; esac
