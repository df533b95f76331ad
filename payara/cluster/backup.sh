# shellcheck shell=bash
# Backup and restore; docs/operating/backup.md#restore says what a restore means for holders of locks and for messages.

backup() { cli "$NODES" backup save "$1"; } # FILE

# restore FILE: begins a new Raft log. If the start fails after that, the next up continues with the backup, for
# an hour; that is why the settings are saved first.
restore() {
  if any_node_runs; then fail 'nodes are running; stop them first with: payara/cluster.sh down'; fi
  prepare
  cli "$NODES" backup restore "$1" --to "$STATE/restore" >/dev/null
  install_app
  start_redis
  export RAFT_RESTORE_FILE=$STATE/restore
  save_settings
  set_raft_logs_aside "$NODES"
  up
  say "restored from $1; the previous state is in $STATE/node-N/$ASIDE"
}
