# shellcheck shell=bash
# The sides of deployed.sh: selaras (ARCHIVE), baseline (BASELINE), rabbitmq, artemis and etcd. Each is a cluster and a
# program.
BUILDS=selaras${BASELINE:+ baseline}

is_build() { [[ $1 == selaras || $1 == baseline ]]; }
of_build() { if [ "$1" = baseline ]; then second "${@:2}"; else "${@:2}"; fi; } # BUILD COMMAND...: with its ports

selaras_down() { installed_down selaras; }
baseline_down() { installed_down baseline; }
selaras_redis_servers() { echo "$NODES"; }
baseline_redis_servers() { echo "$NODES"; }
redis_call() { of_build "$1" installed_redis "$@"; }

name_of() { # SIDE
  case $1 in selaras) echo Selaras ;; rabbitmq) echo RabbitMQ ;; artemis) echo Artemis ;; *) echo "$1" ;; esac
}

peer_of() { # LOAD: the systems that it is compared with, if any
  [ "$PEERS" = yes ] || return 0
  case $1 in
    job-* | miss-* | pool | timing) ;;
    lock-*) echo etcd ;;
    idle) echo "${BROKERS/artemis/} etcd" ;;
    fleet | slow) echo "${BROKERS/artemis/}" ;;
    *) echo "$BROKERS" ;;
  esac
}

sides_of() { echo "$BUILDS $(peer_of "$1")"; } # LOAD

loads_of() { # SIDE: those that have a rate
  local load
  for load in $LOADS; do if [[ $load == *-* && $(sides_of "$load") == *$1* ]]; then echo "$load"; fi; done
}

takes_part() { # SIDE
  local load
  for load in $LOADS; do [[ $(sides_of "$load") != *$1* ]] || return 0; done
  return 1
}

leading_machine() { # SIDE LOAD: where the Raft leader is, or the Redis master
  case $1:$2 in
    rabbitmq:*) echo 1 ;; # RabbitSpeed declares the queues there
    artemis:*) echo 1 ;;
    etcd:*) leader etcd ;;
    *:lock-*) of_build "$1" installed_leader "$1" ;;
    *) of_build "$1" installed_master "$1" ;;
  esac
}

addresses() { # SIDE LOAD FUNCTION: what the client is given
  local machines=$NODES choice=$PEER_CONNECT
  if is_build "$1"; then choice=$CONNECT; fi
  [ "$choice" = all ] || machines=$(leading_machine "$1" "$2")
  of_build "$1" for_machines "$machines" "$3"
}

issue_certificate() { # NAME of the files: for all machines, with the same CA and key type as the nodes of Selaras
  local hosts
  hosts=$(for_machines "$NODES" address_of)
  cp "$HOME_DIR/selaras/ca.crt" "$1.ca"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=peer \
    -CA "$1.ca" -CAkey "$HOME_DIR/selaras/ca.key" -addext "subjectAltName=IP:${hosts//,/,IP:}" \
    -addext basicConstraints=CA:FALSE -keyout "$1.key" -out "$1.crt" 2>"$1.log" || fail "$(<"$1.log")"
}

clusters_up() {
  PREPARE=yes installed_up selaras "$ARCHIVE"
  [ -z "$BASELINE" ] || PREPARE=yes second installed_up baseline "$BASELINE"
  ETCD_TLS=$HOME_DIR/peer
  issue_certificate "$HOME_DIR/peer"
  if takes_part rabbitmq; then RABBIT_TLS=$HOME_DIR/peer rabbitmq_up; fi
  if takes_part artemis; then ARTEMIS_TLS=$HOME_DIR/peer artemis_up; fi
  if takes_part etcd; then etcd_up; fi
}

start_client() { # SIDE JARS SOURCE ARGUMENT...
  local classes=$HOME_DIR/$1.classes
  "$JAVA_HOME/bin/javac" -proc:none -d "$classes" -cp "$2" -sourcepath "$HERE/jms:$HERE/${3%/*}" "$HERE/$3"
  start_program "$1" "$JAVA" "${TRUST[@]}" "-Dbacklog=$BACKLOG" "-DackEvery=$ACK_EVERY" \
    -cp "$classes:$2" "$(basename "$3" .java)" "${@:4}"
}

jars_of() { # BUILD: its clients, and the API of JMS
  local api=("$HOME_DIR/$1.release"/server/runtime/jakarta.jms-api*.jar)
  echo "${api[0]}:$HOME_DIR/$1.release/clients/*"
}

programs_up() {
  local build
  for build in $BUILDS; do
    with_credentials "$build" start_client "$build" "$(jars_of "$build")" \
      deployed/SelarasSpeed.java "$(addresses "$build" lock-1 installed_url)" "$(addresses "$build" send-1 installed_url)"
  done
  if takes_part rabbitmq; then
    start_client rabbitmq "$RABBIT_JARS" rabbitmq/RabbitSpeed.java "$(addresses rabbitmq send-1 rabbitmq_address)"
  fi
  if takes_part artemis; then start_client artemis "$ARTEMIS_JARS" artemis/ArtemisSpeed.java "$(artemis_url 1)"; fi
  if takes_part etcd; then
    start_client etcd "$JETCD_JARS" etcd/EtcdSpeed.java "$(addresses etcd lock-1 etcd_url)" "$ETCD_TLS.ca"
  fi
}
