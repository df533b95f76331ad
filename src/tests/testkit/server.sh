#!/usr/bin/env bash
# Runs a Payara Micro from the unpacked server of the tests, with the archive of its classes. That takes less than half
# the processor time of a start from its jar. Becomes the server's process; relative paths are those of APP.
#
#   src/tests/testkit/server.sh APP HOME JAR OPTION... MAIN ARGUMENT...
#
# APP is the app/ of payara/cluster.sh, HOME gets the server's files, and JAR is one more for the class path, or empty.
# JAVA_HOME has to be the JDK that wrote the archive. The server gets its ARGUMENTs and where its files are.
set -euo pipefail
HERE=$PWD/payara OPTIONS=$PWD/src/tests/testkit/jvm.options
war=$(echo "$1"/war-*/selaras)
SELARAS_LIBRARIES=$(cat "${war%/*}/libraries")
export SELARAS_SERVER=$1 SELARAS_WAR=$war SELARAS_LIBRARIES
# shellcheck source=/dev/null # these are checked with payara/selaras.sh
for file in java modules server class-archive; do . "$HERE/node/$file.sh"; done

say() { printf '%s\n' "$*"; }
log() { say "$*"; }

home=$2/server jar=$3 JAVA=$JAVA_HOME/bin/java
shift 3
choose_class_archive
choose_server_options launch-micro.jar
rm -rf "$home" && mkdir -p "$home"
cp -R "$SERVER/config" "$SERVER/docroot" "$SERVER/lib" "$home"
cd "$SERVER"
exec "$JAVA" "${SERVER_OPTIONS[@]}" "@$OPTIONS" -cp "$(class_path):$(unused_class_path)${jar:+:$jar}" "$@" --rootdir "$home" --nocluster
