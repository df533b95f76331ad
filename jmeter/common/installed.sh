# shellcheck shell=bash
# Clusters as the manual installs them: from a release archive, with `selaras init`, TLS and tokens. For the comparisons
# that have sourced beside.sh. The cluster NAME has its settings and data in $HOME_DIR/NAME.
HTTPS_SHIFT=50

own_archive() {
  local archive
  archive=$HERE/../target/selaras-$(sed -n 's:.*<revision>\(.*\)</revision>:\1:p' "$HERE/../pom.xml").tar.gz
  [ -e "$archive" ] || fail 'build first: mvn -Dquick -Drelease.skip=false package'
  echo "$archive"
}

# The environment would override the settings that init has written.
installed() { # NAME NODE ARGUMENT...: replaces this shell with bin/selaras
  on_machine "$2" env -u HTTP_PORT -u RAFT_PORT -u REDIS_PORT -u REDIS_FAILOVER -u SELARAS_HOME SELARAS_RECORD=no \
    SELARAS_CONF="$HOME_DIR/$1/node-$2/selaras.conf" SELARAS_DATA="$HOME_DIR/$1/data-$2" \
    "$HOME_DIR/$1.release/bin/selaras" "${@:3}"
}

installed_up() { installed_init "$@"; installed_start "$1"; } # NAME ARCHIVE

installed_init() { # NAME ARCHIVE: with PREPARE=yes, it also creates the class archive, which takes a minute or two
  local home=$HOME_DIR/$1
  mkdir "$home.release"
  tar xzf "$2" -C "$home.release" --strip-components 1
  "$home.release/bin/selaras" init --nodes "$(for_machines "$NODES" address_of)" --out "$home" --http-port "$HTTP_PORT" \
    --https-port $((HTTP_PORT + HTTPS_SHIFT)) --raft-port "$RAFT_PORT" --redis-port "$REDIS_PORT" >"$home.log" 2>&1 ||
    fail "$(<"$home.log")"
  [ "${PREPARE:-}" != yes ] || (installed "$1" 1 prepare >&2) || fail "the class archive of $1 was not created"
}

installed_start() { # NAME
  local home=$HOME_DIR/$1 n
  for n in $NODES; do
    installed "$1" "$n" run >"$home/log-$n" 2>&1 &
    echo $! >>"$home/services"
  done
  (installed "$1" 1 wait-ready --timeout 5m >&2) || fail "$1 has not started: $(tail -n 15 "$home"/log-*)"
  for n in $NODES; do list_processes "$home" "$n"; done
}

list_processes() { # HOME NODE: puts their ids where the measurements look for them
  local process file
  for process in node redis; do
    mkdir -p "$1/$process-$2"
    ln -sf "$1/data-$2/$process.pid" "$1/$process-$2/pid"
  done
  for file in "$1/data-$2"/*/keeper.pid; do      # names the keeper's parent
    process=$(pgrep -P "$(cat "$file")") || continue
    mkdir -p "$1/redis-keeper-$2"
    echo "$process" >"$1/redis-keeper-$2/pid"
  done 2>/dev/null
}

installed_down() { # NAME
  local services
  [ -e "$HOME_DIR/$1/services" ] || return 0
  mapfile -t services <"$HOME_DIR/$1/services"
  rm "$HOME_DIR/$1/services"
  kill "${services[@]}"
  wait "${services[@]}"
}

installed_kill() { # NAME NODE: like a crash of its machine, so nothing is started again
  local home=$HOME_DIR/$1 service
  service=$(sed -n "$2p" "$home/services")
  sed -i "$2d" "$home/services"
  kill -9 "$service" "$(<"$home/node-$2/pid")" "$(<"$home/redis-$2/pid")"
  wait "$service" 2>/dev/null || true
}

installed_address() { # NODE FIRST_PORT: init counts the ports up if the nodes share an address
  if [ -n "${CLOUD_DIR:-}" ]; then echo "$(address_of "$1"):$2"; else echo "127.0.0.1:$(($2 + $1 - 1))"; fi
}
installed_url() { echo "https://$(installed_address "$1" $((HTTP_PORT + HTTPS_SHIFT)))"; } # NODE
installed_urls() { for_machines "$NODES" installed_url; }

installed_status() { # NAME FIELD [NODE]: the first value of that field of /status
  curl -sf -m 20 --cacert "$HOME_DIR/$1/ca.crt" --oauth2-bearer "$(<"$HOME_DIR/$1/operator.token")" \
    "$(installed_url "${3:-1}")/status" |
    grep -o "\"$2\":[^,}]*" | sed -n '1{s/^[^:]*://;s/"//g;p}'
}

installed_elections() { echo $(($(installed_status "$1" epoch) + $(installed_status "$1" term))); } # NAME
installed_leader() { CLUSTER=$1 leader raft; } # NAME: the node that leads
installed_master() { CLUSTER=$1 leader redis; } # NAME: the node beside the Redis master
raft_leads() { [ "$(installed_status "$CLUSTER" role "$1")" = leader ]; }
redis_leads() { [ "$(installed_status "$CLUSTER" master)" = "$(installed_address "$1" "$REDIS_PORT")" ]; }

installed_redis() { # NAME NODE COMMAND...
  REDISCLI_AUTH=$(<"$HOME_DIR/$1/node-$2/redis.password") timeout 10 redis-cli --cacert "$HOME_DIR/$1/ca.crt" \
    -u "rediss://$(installed_address "$2" "$REDIS_PORT")" "${@:3}"
}

trust_installed() { # NAME: sets TRUST to the options with which a JVM trusts its CA
  "$JAVA_HOME/bin/keytool" -importcert -noprompt -file "$HOME_DIR/$1/ca.crt" -keystore "$HOME_DIR/trust" -storepass public
  # shellcheck disable=SC2034 # for the caller
  TRUST=("-Djavax.net.ssl.trustStore=$HOME_DIR/trust" -Djavax.net.ssl.trustStorePassword=public)
}

with_credentials() { # NAME COMMAND...: for the programs that it starts, with the token of ROLE (app)
  SELARAS_TOKEN=$(<"$HOME_DIR/$1/${ROLE:-app}.token") SELARAS_AUTHORITY=$HOME_DIR/$1/ca.crt "${@:2}"
}
