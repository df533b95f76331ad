# shellcheck shell=bash
# Two brokers of Apache Artemis, for the comparisons that have sourced beside.sh. Clients use the first, and the second
# is its ARTEMIS_COPY: a mirror or a backup. ../README.md#artemis has the difference. All connections use TLS, with the
# files of the name ARTEMIS_TLS that end in .ca, .crt and .key.
: "${ARTEMIS_PORT:=5790}" "${ARTEMIS_COPY:=mirror}"

artemis_url() { echo "tcp://$(address_of "$1"):$((ARTEMIS_PORT + $1 - 1))?sslEnabled=true"; } # NODE
artemis_connector() { echo "$(artemis_url "$1");trustStoreType=PEM;trustStorePath=$ARTEMIS_TLS.ca"; } # NODE

artemis_mirror() { # NODE: its settings
  [ "$1" = 2 ] || cat <<EOF
  <broker-connections>
    <amqp-connection name="copy" uri="$(artemis_connector 2)" retry-interval="500"><mirror sync="true"/></amqp-connection>
  </broker-connections>
EOF
}

artemis_backup() { # NODE: its settings
  local roles=('' primary backup)
  cat <<EOF
  <connectors>
    <connector name="self">$(artemis_connector "$1")</connector>
    <connector name="other">$(artemis_connector $((3 - $1)))</connector>
  </connectors>
  <cluster-connections>
    <cluster-connection name="pair">
      <connector-ref>self</connector-ref>
      <static-connectors><connector-ref>other</connector-ref></static-connectors>
    </cluster-connection>
  </cluster-connections>
  <ha-policy><replication><${roles[$1]}/></replication></ha-policy>
EOF
}

# The journal's buffer timeout, in nanoseconds, is far below the time of a sync, so that no send waits for it.
start_artemis() { # NODE JOURNAL_TYPE
  local dir=$HOME_DIR/artemis/$1
  mkdir "$dir"
  cat >"$dir/broker.xml" <<EOF
<configuration xmlns="urn:activemq"><core xmlns="urn:activemq:core">
  <security-enabled>false</security-enabled>
  <journal-type>$2</journal-type>
  <journal-pool-files>10</journal-pool-files>
  <journal-buffer-timeout>100000</journal-buffer-timeout>
  <max-disk-usage>-1</max-disk-usage>
  <acceptors>
    <acceptor name="tls">$(artemis_url "$1");keyStorePath=$ARTEMIS_TLS.p12;keyStorePassword=public;tcpSendBufferSize=1048576;tcpReceiveBufferSize=1048576</acceptor>
  </acceptors>
  <address-settings>
    <address-setting match="#">
      <auto-delete-queues>false</auto-delete-queues>
      <auto-delete-addresses>false</auto-delete-addresses>
    </address-setting>
  </address-settings>
$("artemis_$ARTEMIS_COPY" "$1")
</core></configuration>
EOF
  on_machine "$1" "$JAVA" -XX:+UseG1GC -Xms512M -Xmx2G --enable-native-access=ALL-UNNAMED \
    --add-opens java.base/jdk.internal.misc=ALL-UNNAMED -Dorg.slf4j.simpleLogger.log.org.apache.activemq.audit=off \
    "-Djava.library.path=$HOME_DIR/artemis/lib/linux-$(uname -m)" "-Dartemis.instance=$dir" \
    -cp "$HOME_DIR/artemis:$ARTEMIS_JARS" ArtemisServer "file:$dir/broker.xml" >"$dir/output" 2>&1 &
  echo $! >"$dir/pid"
  disown
}

await_artemis() { # NODE PATTERN of its log
  local log=$HOME_DIR/artemis/$1/output tries=240
  until grep -qs "$2" "$log"; do
    ((tries-- > 0)) || fail "Artemis has not started: $(tail -n 15 "$log")"
    sleep 0.5
  done
}

artemis_up() {
  local dir=$HOME_DIR/artemis
  "$JAVA_HOME/bin/javac" -proc:none -d "$dir" -cp "$ARTEMIS_JARS" "$HERE/artemis/ArtemisServer.java"
  (cd "$dir" && "$JAVA_HOME/bin/jar" xf "$(tr : '\n' <<<"$ARTEMIS_JARS" | grep artemis-native)" lib)
  openssl pkcs12 -export -in "$ARTEMIS_TLS.crt" -inkey "$ARTEMIS_TLS.key" -passout pass:public -out "$ARTEMIS_TLS.p12"
  start_artemis 1 NIO     # needs fewer syncs for a send than ASYNCIO, which syncs after every write
  if [ "$ARTEMIS_COPY" = mirror ]; then
    start_artemis 2 ASYNCIO     # a mirror asks for no sync, so with NIO it would confirm without one
    await_artemis 2 'Server is now active'
    grep -q 'Using AIO Journal' "$dir/2/output" || fail 'the mirror of Artemis needs libaio.so.1; Debian: apt install libaio1'
    await_artemis 1 'Connected on Server AMQP'
  else
    start_artemis 2 NIO
    await_artemis 2 'is synchronized with'
  fi
  await_artemis 1 'Server is now active'
}

artemis_down() {
  local file
  for file in "$HOME_DIR"/artemis/*/pid; do
    [ ! -s "$file" ] || kill -9 "$(<"$file")"
    rm -f "$file"
  done
}
