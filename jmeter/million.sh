#!/usr/bin/env bash
# A million messages in one queue: memory of each, and consume beside a queue of ten. Needs a build:
# mvn -DskipTests package. Starts a Redis of its own, in memory, on a free port; about 700 MB.
# MESSAGES (1000000)
#
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/beside.sh"
find_java
cd "$HERE/.."
exec "$JAVA" \
  -cp "src/core/target/tests/test-classes:src/testkit/target/classes:src/server/target/selaras/WEB-INF/lib/*" \
  "-Dselaras.messages=${MESSAGES:-1000000}" selaras.queue.redis.MillionMessages
