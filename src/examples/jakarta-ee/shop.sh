#!/usr/bin/env bash
# Runs the shop and its mail service on this machine, beside a Selaras cluster.
set -euo pipefail
cd "$(dirname "$0")"

usage() {
  cat <<EOF
usage: shop.sh COMMAND
  up                    build, and start or restart the shop and the mail service
  down                  stop both
  clean                 stop both, and delete the database and the logs
  start|stop|kill|pause|resume shop|mail
  order COUNT           order so many packs of tea, one by one
  await COUNT STEP...   wait until each step has been done COUNT times, and show all totals
environment: SELARAS_NODES (the ports 8001 to 8003), SHOP_PORT (8080), SHOP_DATA (data), JAVA_HOME
EOF
}

export SELARAS_NODES=${SELARAS_NODES:-http://127.0.0.1:8001,http://127.0.0.1:8002,http://127.0.0.1:8003}
SHOP_DATA=$(mkdir -p "${SHOP_DATA:=data}" && cd "$SHOP_DATA" && pwd -P)
export SHOP_DATA
URL=http://127.0.0.1:${SHOP_PORT:=8080}

fail() { echo "error: $*" >&2; exit 1; }

retry() { # SECONDS COMMAND...
  local end=$((SECONDS + $1))
  until "${@:2}"; do ((SECONDS < end)) && sleep 0.3 || return 1; done
}

# Exports JAVA_HOME, for Maven as well as for the servers.
find_java() {
  local java pattern='java\.home = ([^[:cntrl:]]+).*java\.specification\.version = ([0-9]+)'
  for java in "${JAVA_HOME:-}/bin/java" java /usr/lib/jvm/*/bin/java; do
    if [[ $("$java" -XshowSettings:properties -version 2>&1) =~ $pattern ]] && ((BASH_REMATCH[2] >= 25)); then
      export JAVA_HOME=${BASH_REMATCH[1]}
      return
    fi
  done
  fail 'no Java 25 or newer was found; set JAVA_HOME'
}

launch() { # NAME ARGUMENT...
  find_java
  : >"$SHOP_DATA/$1.log"
  nohup "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "-Dshop.process=$SHOP_DATA/$1" "${@:2}" >>"$SHOP_DATA/$1.log" 2>&1 &
  echo $! >"$SHOP_DATA/$1.pid"
}

pid() { cat "$SHOP_DATA/$1.pid" 2>/dev/null; }
# The pid alone is not enough, since another process may have it by now.
is_down() { [[ $(ps -ww -o command= -p "$(pid "$1")" 2>/dev/null) != *"-Dshop.process=$SHOP_DATA/$1"* ]]; }
has_logged_or_ended() { grep -q "$2" "$SHOP_DATA/$1.log" || ! kill -0 "$(pid "$1")" 2>/dev/null; } # NAME TEXT
totals() { curl -sSf -m 10 -w '\n' "$URL/api/totals"; }
has_total() { [[ $(totals 2>&1) =~ \"$2\":([0-9]+) ]] && ((BASH_REMATCH[1] >= $1)); } # COUNT STEP

start_shop() {
  ! (: <"/dev/tcp/127.0.0.1/$SHOP_PORT") 2>/dev/null || fail "port $SHOP_PORT is in use; stop what has it, or set SHOP_PORT"
  rm -rf "$SHOP_DATA/unpacked" && mkdir "$SHOP_DATA/unpacked"
  # on several threads, Payara's services can wait for each other for ever as they start
  launch shop "-Dh2.baseDir=$SHOP_DATA" "-Djava.io.tmpdir=$SHOP_DATA/unpacked" -Dorg.glassfish.maxStartupThreads=1 \
    -jar target/dependency/payara-micro.jar --nohazelcast --disablephonehome \
    --prebootcommandfile server/before-boot --postbootcommandfile server/after-boot \
    --postdeploycommandfile server/after-deployment --logproperties server/logging.properties \
    --port "$SHOP_PORT" --deploy target/shop.war --contextroot /
  if ! retry 180 has_logged_or_ended shop ' ready in ' || is_down shop || ! retry 60 totals &>/dev/null; then
    stop shop KILL
    fail "the shop did not start; see $SHOP_DATA/shop.log"
  fi
  echo "the shop is at $URL/"
}

start_mail() {
  launch mail -cp 'target/shop/WEB-INF/classes:target/shop/WEB-INF/lib/*' shop.MailService
  if ! retry 60 has_logged_or_ended mail 'is running' || is_down mail; then
    fail "the mail service did not start; does a cluster run at $SELARAS_NODES? See $SHOP_DATA/mail.log"
  fi
  echo "the mail service writes to $SHOP_DATA/mail.log"
}

signal() { # NAME SIGNAL
  ! is_down "$1" || fail "$1 is not running"
  kill "-$2" "$(pid "$1")"
}

stop() { # NAME SIGNAL
  is_down "$1" || { signal "$1" CONT && signal "$1" "$2"; }
  retry 60 is_down "$1" || fail "$1 does not stop; use: shop.sh kill $1"
}

down() { stop shop TERM && stop mail TERM; }

up() {
  down
  find_java
  mvn -q -B -Dmaven.test.skip package >"$SHOP_DATA/build.log" 2>&1 || {
    cat "$SHOP_DATA/build.log"
    fail 'the build failed; if it misses the libraries of Selaras, run "mvn -Dquick install" in their repository'
  }
  start_mail
  start_shop
}

order() { # COUNT
  for _ in $(seq "$1"); do
    curl -sSf -m 60 -o /dev/null -H 'Content-Type: application/json' "$URL/api/orders" -d '{"customer":"ann","item":"tea"}'
  done
}

await() { # COUNT STEP...
  local step
  for step in "${@:2}"; do retry 90 has_total "$1" "$step" || fail "$step has not reached $1: $(totals)"; done
  totals
}

case $* in
  up | down | order\ [1-9]* | await\ [1-9]*) "$@" ;;
  clean) down && rm -rf "$SHOP_DATA"/{shop.*.db,transactions,unpacked,{build,shop,mail}.{log,pid}} ;;
  'start shop' | 'start mail') if is_down "$2"; then "start_$2"; fi ;;
  'stop shop' | 'stop mail') stop "$2" TERM ;;
  'kill shop' | 'kill mail') stop "$2" KILL ;;
  'pause shop' | 'pause mail') signal "$2" STOP ;;
  'resume shop' | 'resume mail') signal "$2" CONT ;;
  help | --help) usage ;;
  *) usage >&2; exit 2 ;;
esac
