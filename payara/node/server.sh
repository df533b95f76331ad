# shellcheck shell=bash
# Starts the server with the application.

SERVER=${SELARAS_SERVER:-$HOME_DIR/server}      # the unpacked Payara Micro
WAR=${SELARAS_WAR:-$SERVER/selaras}             # the unpacked application, without its libraries
LIBRARIES=${SELARAS_LIBRARIES:-libraries}       # the directory with the libraries, in SERVER

# Makes the directory of the node. Only one node at a time may use it; the lock ends with its process.
prepare_data() {
  DATA=${SELARAS_DATA:-$HOME_DIR/data}
  mkdir -p "$DATA" 2>/dev/null || true
  [ -w "$DATA" ] || fail "cannot write to $DATA; choose another directory with SELARAS_DATA"
  DATA=$(cd "$DATA" && pwd -P)
  if command -v flock >/dev/null; then
    exec 9>"$DATA/lock"
    flock -n 9 || fail "another node runs in $DATA; choose another directory with SELARAS_DATA"
  fi
}

# Writes how the server logs: to files in SELARAS_LOGS if that is set, else to the standard output.
write_logging() {
  local handler=ConsoleHandler
  cat "$HERE/logging.properties"
  if [ -n "${SELARAS_LOGS:-}" ]; then
    handler=FileHandler
    say 'handlers=java.util.logging.FileHandler'
    say "java.util.logging.FileHandler.pattern=$SELARAS_LOGS/node.log"
  fi
  [ "${LOG_FORMAT:-text}" = text ] || say "java.util.logging.$handler.formatter=selaras.launcher.JsonLines"
}

# Writes the commands that the server runs before it boots.
write_preboot() {
  local listener=configs.config.server-config.network-config.network-listeners.network-listener.http-listener
  cat "$HERE/preboot.asadmin"
  [ -z "${API_BIND_HOST:-}" ] || say "set $listener.address=${API_BIND_HOST//[][]/}"
}

# launcher: a server that an older release has unpacked has only Payara's own, which starts all modules
launcher() { if [ -e "$SERVER/$TRIMMED_LAUNCHER" ]; then say "$TRIMMED_LAUNCHER"; else say launch-micro.jar; fi; }

# class_path: from SERVER. The largest jars are in it twice, and first: when the JVM writes the class archive, it looks
# for each class at all jars before its own.
class_path() (
  cd "$SERVER"
  {
    find runtime "$LIBRARIES" -name '*.jar' -size +2000 | LC_ALL=C sort # 1 MB
    launcher
    server_jars . | grep ^runtime/
    printf '%s\n' "$LIBRARIES"/*.jar
  } | modules -v | paste -sd: -
)

# unused_class_path: the remaining jars of Payara. The class archive stays valid if they are appended.
unused_class_path() { server_jars "$SERVER" | modules | paste -sd: -; }

# choose_server_options LAUNCHER: sets SERVER_OPTIONS, for each JVM that runs the server with the class archive.
choose_server_options() {
  local option MICRO_OPENS
  SERVER_OPTIONS=("@$HERE/jvm.options" "-XX:CompilerDirectivesFile=$HERE/compiler.json" "${CLASS_ARCHIVE_OPTIONS[@]}")
  [ "${CLASS_ARCHIVE_OPTIONS[0]}" != -Xshare:auto ] || SERVER_OPTIONS+=("@$HERE/unarchived.options")
  # Payara wrote this file; it sets MICRO_OPENS
  # shellcheck source=/dev/null
  . "$SERVER/.env"
  for option in $MICRO_OPENS; do SERVER_OPTIONS+=("$option"); done
  SERVER_OPTIONS+=("-Dfish.payara.micro.BootJar=file:${SERVER// /%20}/$1"
    "-Dfish.payara.micro.UnpackDir=$SERVER")
}

# run_server ARGUMENT...: replaces this shell with java, which then gets the signals itself. Each start begins with a
# new directory of the server; the Raft log stays.
run_server() {
  local option jars
  rm -rf "$DATA/server" "$DATA/tmp" && mkdir "$DATA/server" "$DATA/tmp"
  cp -R "$SERVER/config" "$SERVER/docroot" "$SERVER/lib" "$DATA/server"
  write_logging >"$DATA/server/logging.properties"
  write_preboot >"$DATA/server/preboot.asadmin"
  jars=$(class_path)
  if [ $# = 0 ]; then
    trim_configuration "$SERVER/config" "$DATA/server/config"
    choose_server_options "$(launcher)"
  else
    jars=$jars:$(unused_class_path)
    choose_server_options launch-micro.jar
  fi
  [ -z "${SELARAS_DEV:-}" ] || SERVER_OPTIONS+=("@$HERE/dev.options")
  for option in ${JAVA_OPTS:-}; do SERVER_OPTIONS+=("$option"); done
  export NODE_PORT RAFT_DIR=${RAFT_DIR:-$DATA/raft} PAGES_DIR=${PAGES_DIR:-$DATA/pages}
  unset SELARAS_TOKEN                           # the token of an operator, which no node needs
  cd "$SERVER"
  exec "$JAVA" "${SERVER_OPTIONS[@]}" "-Dselaras.node=$DATA" "-Djava.io.tmpdir=$DATA/tmp" \
    -cp "$jars" selaras.launcher.Launcher \
    --rootdir "$DATA/server" --port "$NODE_PORT" --logproperties "$DATA/server/logging.properties" \
    --prebootcommandfile "$DATA/server/preboot.asadmin" --postdeploycommandfile "$HERE/postdeploy.asadmin" \
    --deploy "$WAR" --contextroot / "$@"
}
