# shellcheck shell=bash
# The functions with which server.sh decides about a primary without data, in a cluster with retained volumes, `backup` or `restore`. No other server has data then.
#
# Guarantees:
# - With retained volumes or `backup`, such a primary starts only if the cluster never had data, or with a new word of initializeAgain.
#   record.sh writes that record, or find-backup.sh with `backup`.
# - The record is lost with the Kubernetes cluster. So if the store has backups of this cluster, the primary starts only from the newest one.
# - With `restore`, it starts only with the data of a complete backup.
# - Each refusal is decided again while the pod runs, so a new word or a volume that has come back needs no restart.
#
# Environment: CLUSTER (its name), RECORD (a folder); with `restore` also RCLONE, BACKUPS, and BEFORE (optional, as 20261225T100000Z).
# shellcheck disable=SC2034 # server.sh logs `reason`

if [ -n "${BACKUPS:-}" ]; then
  # shellcheck source=../../../workloads/cluster/scripts/store.sh
  . "${BASH_SOURCE%/*}/store.sh"
  # shellcheck source=snapshots.sh
  . "${BASH_SOURCE%/*}/snapshots.sh"
fi

: "${RECORD:=/etc/initialized}"
: "${RETRY_SECONDS:=30}"

NEW_WORD="initializeAgain: '<a new word>'"
# A StatefulSet does not replace the next pod while the last one is not Ready.
APPLY='apply, and delete the pods of the servers'

# Sets `newest` to the newest backup of this cluster, or to `none`. Fails, and sets `reason`, if the cluster had data, or if that is unknown.
read_record() {
  local question
  newest=none
  if [[ -e $FILES/record-key && -e $RECORD/$(< "$FILES/record-key") ]]; then
    reason="the volumes are empty, but this cluster had data. Bring a volume back; or write $NEW_WORD in the program, with restore to start from a backup, $APPLY."
    return 1
  fi
  [ -e "$FILES/backup-question" ] || return 0
  question=$(< "$FILES/backup-question")
  if [ ! -e "$RECORD/$question" ]; then
    reason="the volumes are empty, and the Job $CLUSTER-backup-<hash> has not looked for backups yet. If this takes more than two minutes, read its log."
    reason+=' If it has ended, delete it and apply again.'
    return 1
  fi
  newest=$(< "$RECORD/$question")
}

# Sets `backup` to the newest complete backup that began before BEFORE. Fails, and sets `reason`, if there is none.
choose_backup() {
  local name
  reason="the store of restore can't be read. Give the ServiceAccount $CLUSTER-server access to $BACKUPS."
  list_backups --low-level-retries 2 || return
  # A cluster that started empty by mistake writes backups too, and the newest one would then be empty.
  if [ -z "${BEFORE:-}" ] && (($(cut -d - -f 2 <<< "$complete" | sort --unique | wc -l) > 1)); then
    reason="the backups in $BACKUPS were made from different initializations, as the ends of their names show. Choose one with restore.before, $APPLY: $complete"
    return 1
  fi
  for name in $complete; do
    if [[ -z ${BEFORE:-} || ${name%%-*} < $BEFORE ]]; then
      backup=$name
    fi
  done
  reason="$BACKUPS has no complete backup${BEFORE:+ that began before $BEFORE}. Correct restore.store, restore.clusterName or restore.before, $APPLY."
  [ -n "$backup" ]
}

# Fails, and sets `reason`, unless the chosen backup is the newest one of this cluster, or a later one of the same data.
keeps_newest_backup() {
  local fix="write restore: { store: <the store of backup>, clusterName: '$CLUSTER' } in the program, $APPLY. To start without its data, write $NEW_WORD."
  if [ "$newest" = none ]; then
    return 0
  elif [ -z "$backup" ]; then
    reason="the volumes are empty, but the store has the backup $newest of this cluster. If that is another environment, give backup.store another path."
    reason+=" Otherwise bring a volume back; or $fix"
    return 1
  fi
  reason="restore chooses the backup $backup, but the newest backup of this cluster is $newest. To restore that one, $fix"
  [[ ${backup#*-} == "${newest#*-}" && ! $backup < $newest ]]
}

# A server that has waited as an empty replica has such a folder too. It is kept, because nothing proves that it is empty.
restore_backup() {
  echo "restoring the backup $backup"
  if [ -e "$DATA/appendonlydir" ]; then
    mv --no-target-directory "$DATA/appendonlydir" "$DATA/before-restore-$EPOCHSECONDS" || return
  fi
  download_snapshot "$backup" "$DATA/appendonlydir"
}

# Succeeds if the primary may start empty. Otherwise it sets `reason`, also after a restore, because the other servers may have changed meanwhile.
may_start_empty() {
  local backup=''
  read_record || return
  if [ -z "${BACKUPS:-}" ]; then
    keeps_newest_backup
    return
  fi
  # Each attempt costs requests to the store.
  if ((SECONDS < ${next_attempt:-0})); then
    reason=$restore_reason
    return 1
  fi
  if choose_backup && keeps_newest_backup && restore_backup; then
    reason="the backup $backup is restored, and the servers are compared again"
  fi
  restore_reason=$reason
  next_attempt=$((SECONDS + RETRY_SECONDS))
  return 1
}
