# shellcheck shell=bash
# Ports of the nodes, and requests to their HTTP API.

http_port() { say $((HTTP_PORT + $1 - 1)); }
raft_port() { say $((RAFT_PORT + $1 - 1)); }
tls_port() { say $((${API_TLS_PORT:-8443} + $1 - 1)); }
node_url() { say "http://127.0.0.1:$(http_port "$1")"; }

is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

port_owner() {
  { lsof -nP -t -iTCP:"$1" -sTCP:LISTEN || ss -Hltnp "sport = :$1" | grep -o 'pid=[0-9]*'; } \
    2>/dev/null | head -1 | tr -dc 0-9
}

require_free_port() { # PORT USE VARIABLE
  local pid
  is_listening "$1" || return 0
  pid=$(port_owner "$1" || true)
  fail "port $1 for $2 is in use${pid:+ by pid $pid}; choose another with $3"
}

require_node_ports() {
  require_free_port "$(http_port "$1")" "the API of node-$1" HTTP_PORT
  require_free_port "$(raft_port "$1")" "Raft of node-$1" RAFT_PORT
  [ -z "${API_TLS_CERTIFICATE:-}" ] || require_free_port "$(tls_port "$1")" "HTTPS of node-$1" API_TLS_PORT
}

get() { curl -s -m 2 "$(node_url "$1")$2" || true; }                                        # N PATH
http_status() { curl -s -m 2 -o /dev/null -w '%{http_code}' "$(node_url "$1")$2" || true; } # N PATH

# json_field NAME JSON: the first member of that name
json_field() { grep -o "\"$1\" *: *[^,}]*" <<<"$2" | head -1 | sed 's/^[^:]*: *//; s/"//g'; }

# cli 'N...' ARGUMENT...: runs the command line against these nodes. What up waits for is asked with curl instead,
# because a JVM would take the processor from the nodes that start.
cli() {
  local n urls=''
  for n in $1; do urls=$urls,$(node_url "$n"); done
  SELARAS_NODES=${urls#,} bash "$HERE/selaras.sh" "${@:2}"
}
