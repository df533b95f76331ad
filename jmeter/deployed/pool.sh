# shellcheck shell=bash
# The load pool of deployed.sh: the same handlers drain a backlog from one queue, and as a pool from many.
POOL_HANDLERS=8 POOL_QUEUES=100 POOL_MILLIS='0 10 100'

pool_turn() { # MILLISECONDS QUEUES
  local messages=$BACKLOG
  # slow handlers get a backlog for about one turn, but at least two messages for each queue
  (($1 == 0)) || messages=$(((SECONDS_EACH * 1000 * POOL_HANDLERS / $1 / POOL_QUEUES + 2) * POOL_QUEUES))
  ask pool 300 "$POOL_HANDLERS $1 $messages $2"
}

pool_table() {
  local millis
  with_credentials selaras start_client pool "$(jars_of selaras)" deployed/PoolSpeed.java \
    "$(addresses selaras pool installed_url)"
  in_turns "$WARM_UP" pool-warm-up "1 $POOL_QUEUES" pool_turn 0
  echo
  echo "| messages/s with $POOL_HANDLERS handlers | one queue | a pool over $POOL_QUEUES queues | pool / one queue |"
  echo '|---|---|---|---|'
  for millis in $POOL_MILLIS; do
    in_turns "$TURNS" "pool-$millis" "1 $POOL_QUEUES" pool_turn "$millis"
    echo "| $millis ms each | $(figure "pool-$millis-1") | $(figure "pool-$millis-$POOL_QUEUES") |" \
      "$(ratio "pool-$millis-$POOL_QUEUES" "pool-$millis-1") |"
  done
}
