# shellcheck shell=bash
# The load timing of deployed.sh: how late deadlines are met, and how long failovers take, each after a rest.
DEADLINE_MS=2000 REST_SECONDS=6

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

timed_call() { # BUILD NODE METHOD PATH [JSON]: the response, and the ms since 1970 at which it came
  curl -sSf -m 20 --cacert "$HOME_DIR/$1/ca.crt" --oauth2-bearer "$(<"$HOME_DIR/$1/operator.token")" -X "$3" \
    ${5:+-H 'Content-Type: application/json' -d "$5"} "$(of_build "$1" installed_url "$2")$4" && echo " $(now_ms)"
}

late_lease() { # BUILD: each of these prints milliseconds
  local lock="\"resource_id\":\"timing-$RANDOM\"" granted handed
  granted=$(timed_call "$1" 1 POST /lock "{$lock,\"holder_id\":\"a\",\"ttl_ms\":$DEADLINE_MS}")
  handed=$(timed_call "$1" 2 POST /lock "{$lock,\"holder_id\":\"b\",\"ttl_ms\":100,\"wait_ms\":10000}")
  echo $((${handed##* } - ${granted##* } - DEADLINE_MS))
}

next_message() { # BUILD QUEUE: when it came
  local received
  received=$(timed_call "$1" 2 GET "/queue/consume/$2?ack=auto&wait_ms=10000")
  [[ $received == *message_id* ]] || fail "no message in $2: $received"
  echo "${received##* }"
}

late_message() { # BUILD
  local sent
  sent=$(timed_call "$1" 1 POST /queue/produce/delayed "{\"message\":1,\"delay_ms\":$DEADLINE_MS}")
  echo $(($(next_message "$1" delayed) - ${sent##* } - DEADLINE_MS))
}

late_schedule() { # BUILD
  local name=timing-$RANDOM declared
  declared=$(timed_call "$1" 1 PUT "/schedule/$name" "{\"every_ms\":$DEADLINE_MS,\"queue\":\"$name\",\"message\":1}")
  [[ $declared =~ \"next_at\":([0-9]+) ]] || fail "no schedule: $declared"
  echo $(($(next_message "$1" "$name") - BASH_REMATCH[1]))
  timed_call "$1" 1 DELETE "/schedule/$name" >/dev/null
}

failover_pause() { # SIGNAL node|redis BUILD: until another machine's node serves the affected call again
  local machine pid start call=(POST /queue/produce/failover '{"message":1}')
  if [ "$2" = node ]; then
    machine=$(leading_machine "$3" lock-1)
    call=(POST /lock "{\"resource_id\":\"timing-$RANDOM\",\"holder_id\":\"a\",\"lock_type\":\"shared\",\"ttl_ms\":100}")
  else
    machine=$(leading_machine "$3" send-1)
  fi
  pid=$(<"$HOME_DIR/$3/$2-$machine/pid") start=$(now_ms)
  kill "-$1" "$pid"
  until timed_call "$3" $((machine % 3 + 1)) "${call[@]}" >/dev/null 2>&1; do
    (($(now_ms) - start < 60000)) || fail "$3 has not failed over"
  done
  echo $(($(now_ms) - start))
  [ "$1" != STOP ] || kill -CONT "$pid"
  (of_build "$3" installed "$3" 1 wait-ready --timeout 5m >&2) || fail "$3 has not recovered"
}

rested_turn() { sleep $REST_SECONDS && "$@"; }

timing_row() { # TITLE COMMAND...
  local name=timing-${*:2} row="| $1 |" build
  in_turns "$TURNS" "${name// /-}" "$BUILDS" rested_turn "${@:2}"
  for build in $BUILDS; do row+=" $(figure "${name// /-}-$build") |"; done
  echo "$row"
}

timing_table() {
  printf '\n%s\n%s\n' "| ms | Selaras |${BASELINE:+ baseline |}" "|---|---|${BASELINE:+---|}"
  timing_row 'a lock passes on after its lease' late_lease
  timing_row 'a delayed message arrives after its time' late_message
  timing_row 'a scheduled message arrives after its time' late_schedule
  timing_row 'the Redis master is paused' failover_pause STOP redis
  timing_row 'the Redis master is killed' failover_pause KILL redis
  timing_row 'the leader is paused' failover_pause STOP node
  timing_row 'the leader is killed' failover_pause KILL node
}
