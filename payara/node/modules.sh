# shellcheck shell=bash
# Leaves out the parts of Payara that Selaras does not use. Each of them would add its services, CDI extensions and
# servlet initializers to every start. A node that gets more arguments, such as a second application, has all of them.

TRIMMED_LAUNCHER=launch-selaras.jar
UNUSED_MODULES=(
  # web frameworks. The servlet container itself refers to classes of Pages (wasp) and WebSocket (tyrus), so those stay.
  jakarta.faces jsf-connector jspcaching-connector jstl-connector 'krazo-.*' jakarta.mvc-api 'jersey-mvc.*'
  web-sse 'tyrus-container-glassfish-.*'
  # databases, batch jobs, mail, messaging and AI
  'org.eclipse.persistence.*' gf-jpa-connector jpa-container data-core '(payara-j|glassfish-)batch-.*'
  'hazelcast-eclipselink-.*' 'hazelcast-ejb-timer-.*' 'gf-jms-injection-.*' payara-jsr107 agentic-ai-core
  'payara-micro-cdi-.*'
  # Selaras checks tokens and requests itself
  'soteria.*' 'security-connector-.*' realm-stores cdi-auth-roles microprofile-jwt-auth hibernate-validator-cdi
  jersey-bean-validation microprofile-fault-tolerance 'jmx-monitoring-.*'
  # parts of Jersey
  'jersey-media-(jaxb|multipart|sse)' jersey-gf-ejb jersey-cdi1x-transaction jersey-mp-rest-client
  microprofile-rest-client
)

# server_jars SERVER: all of them, one on each line
server_jars() (
  # Payara wrote this file; it sets MICRO_CLASSPATH
  # shellcheck source=/dev/null
  . "$1/.env"
  tr : '\n' <<<"$MICRO_CLASSPATH"
)

# modules [-v]: filters a list of jars, and prints the unused ones, or with -v all others
modules() {
  local IFS='|'
  grep -E "$@" "^runtime/(${UNUSED_MODULES[*]})\.jar$"
}

# trim_configuration FROM TO: writes the configuration of the server without that of the unused modules
trim_configuration() {
  sed -e '/<batch-runtime-configuration/d' \
    -e '/<monitoring-service-configuration/,/<\/monitoring-service-configuration/d' \
    -e '/<message-security-config/,/<\/message-security-config/d' \
    -e 's/<cdi-service .*/<cdi-service enable-concurrent-deployment="false" pre-loader-thread-pool-size="0"\/>/' \
    -e 's/<payara-executor-service-configuration /&scheduled-thread-pool-executor-core-pool-size="1" /' \
    "$1/domain.xml" >"$2/domain.xml"
  cp "$HERE/node/default-web.xml" "$2"
}

# create_trimmed_launcher SERVER PAYARA_DIRECTORY: for a server that was just unpacked. Payara starts the modules that
# are on its launcher's class path.
create_trimmed_launcher() (
  local used
  cd "$1" && cp launch-micro.jar $TRIMMED_LAUNCHER || exit 1
  used=$(server_jars . | grep ^runtime/ | modules -v | paste -sd' ' -)
  "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$2/release/TrimServer.java" $TRIMMED_LAUNCHER "$used" runtime/*.jar
)
