# shellcheck shell=bash
# Three members of etcd, for the comparisons that have sourced beside.sh. If ETCD_TLS is set, clients and members use
# TLS, with the files of that name that end in .crt, .key and .ca.
ETCD_PORT=${ETCD_PORT:-23791}     # the members talk to each other ten ports higher
ETCD_LEASES=51                    # BesideEtcd: 50 waiters and a holder

etcd_url() { echo "http${ETCD_TLS:+s}://$(address_of "$1"):$((ETCD_PORT + $1 - 1))"; }
etcd_peer() { ETCD_PORT=$((ETCD_PORT + 10)) etcd_url "$1"; }
etcd_pid() { cat "$HOME_DIR/etcd/$1/pid"; }
etcd_version() { etcd --version | sed -n 's/^etcd Version: //p'; }
etcd_call() { curl -s -m 5 ${ETCD_TLS:+--cacert "$ETCD_TLS.ca"} "$(etcd_url "$1")/v3/$2" -d "$3"; } # NODE PATH BODY
etcd_leads() { etcd_call "$1" maintenance/status '{}' | grep -q '"member_id":"\([0-9]*\)".*"leader":"\1"'; }
etcd_start() { etcd_launch "$1" && etcd_await "$1"; }

etcd_up() {
  local n lease
  for n in $NODES; do etcd_launch "$n"; done
  for n in $NODES; do etcd_await "$n"; done
  for lease in $(seq $ETCD_LEASES); do
    etcd_call 1 lease/grant "{\"ID\":$lease,\"TTL\":86400}" | grep -q '"ID"' || fail 'etcd grants no lease'
  done
}

etcd_down() {
  local file
  for file in "$HOME_DIR"/etcd/*/pid; do [ ! -s "$file" ] || kill -9 "$(<"$file")" 2>/dev/null || true; done
}

etcd_launch() {
  local dir=$HOME_DIR/etcd/$1 options=(--logger zap --log-level error)
  mkdir -p "$dir"
  [ -z "${ETCD_TLS:-}" ] || options+=(--{,peer-}cert-file="$ETCD_TLS.crt" --{,peer-}key-file="$ETCD_TLS.key"
    --peer-trusted-ca-file="$ETCD_TLS.ca")
  on_machine "$1" etcd --name "$1" --data-dir "$dir/data" "${options[@]}" \
    --listen-client-urls "$(etcd_url "$1")" --advertise-client-urls "$(etcd_url "$1")" \
    --listen-peer-urls "$(etcd_peer "$1")" --initial-advertise-peer-urls "$(etcd_peer "$1")" \
    --initial-cluster "1=$(etcd_peer 1),2=$(etcd_peer 2),3=$(etcd_peer 3)" >"$dir/log" 2>&1 &
  echo $! >"$dir/pid"
  disown $!
}

etcd_await() {
  local tries=100
  until etcd_call "$1" maintenance/status '{}' | grep -q '"leader":"[1-9]'; do
    kill -0 "$(etcd_pid "$1")" 2>/dev/null || fail "etcd ended: $(tail -1 "$HOME_DIR/etcd/$1/log")"
    ((tries-- > 0)) || fail 'etcd does not answer'
    sleep 0.1
  done
}
