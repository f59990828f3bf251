#!/usr/bin/env bash
# Starts the single instance of PostgreSQL. The arguments are its settings.
#
# Guarantees:
# - An empty volume is initialized only if the cluster never had data. The setup Job records that in a Secret before any user can log in. A running pod sees
#   the new Secret after up to two minutes, so the pod also keeps its own record.
# - That Secret is lost with the Kubernetes cluster. So if the cluster has backups, an empty volume is only filled from the newest one, which
#   find-backup.sh reports. A volume with data needs no report.
# - Only one server uses the volume, also if a pod was deleted by force and still runs. The server's own lock file does not work between containers.
# - The data folder appears only when initdb and the restore are complete. After an interruption both start again.
# - SIGTERM and SIGINT cause a fast shutdown. On SIGTERM the server itself would wait for its clients until it is killed.
# - The server is not process 1, because it treats an orphaned process that fails, such as one of kubectl exec, as a crash of its own.
# - A renewed certificate and a changed CA are loaded without a restart.
#
# Environment: PGDATA, CLUSTER (the cluster's name); with a restore also the variables of restore.sh.
set -euo pipefail

etc=$(dirname "$(dirname "${BASH_SOURCE[0]}")")
socket_folder=${RUN_DIR:-/run/postgresql}
started=$socket_folder/started
: "${WATCH_SECONDS:=10}"

settings=(
  --hba_file="$etc/files/pg_hba.conf"
  --ident_file="$etc/files/pg_ident.conf"
  --listen_addresses='*'
  --huge_pages=off
  --ssl=on
  --ssl_ca_file="$etc/tls/ca.crt"
  --ssl_cert_file="$etc/tls/tls.crt"
  --ssl_key_file="$etc/tls/tls.key"
  "$@"
)

refuse() {
  echo "refused: $*" >&2
  exit 1
}

lock_volume() {
  exec 9> "$PGDATA.lock"
  if ! flock --nonblock 9; then
    refuse 'another server still uses this volume. It may belong to a pod that was deleted by force.'
  fi
}

refuse_if_cluster_had_data() {
  if [ -e "$etc/initialized/username" ] || [ -e "$started" ]; then
    refuse 'the volume is empty, but this cluster had data. Bring the old volume back,' \
      "or write initializeAgain: '<a new word>' in the program, with restore to start from a backup."
  fi
}

# Sets `newest` to the answer of find-backup.sh, or to `none` if the program declares no backups. The kubelet updates both files while the pod runs.
wait_for_newest_backup() {
  local question waited=no
  newest=none
  while [ -e "$etc/files/backup-question" ]; do
    question=$(< "$etc/files/backup-question")
    if [ -e "$etc/newest-backup/$question" ]; then
      newest=$(< "$etc/newest-backup/$question")
      return
    fi
    if [ "$waited" = no ]; then
      echo "the volume is empty: waiting until the Job $CLUSTER-backup-<hash> has looked for backups. If this takes more than two minutes, read its log." \
        'If it has ended, delete it and apply again.'
      waited=yes
    fi
    sleep 1
  done
}

# Whether the chosen backup is the newest one, or a later one of the same data.
restores_newest_backup() {
  [[ ${backup#*-} == "${newest#*-}" && ! $backup < $newest ]]
}

refuse_if_newest_backup_is_ignored() {
  local fix="write restore: { store: <the store of backup>, clusterName: '$CLUSTER' } in the program"
  if [ "$newest" = none ]; then
    return
  elif [ -z "$backup" ]; then
    refuse "the volume is empty, but the store has the backup $newest of this cluster. If that is another environment, give backup.store another path." \
      "Otherwise bring the old volume back, or $fix." \
      "To start without that data, write initializeAgain: '<a new word>'."
  elif ! restores_newest_backup; then
    refuse "restore chooses the backup $backup, but the newest backup of this cluster is $newest. To restore that one, $fix." \
      "To start without its data, write initializeAgain: '<a new word>'."
  fi
}

create_data_folder() {
  local options=(--username=postgres --auth=reject --data-checksums --encoding=UTF8 --locale=C.UTF-8 --no-instructions)
  # On a node with huge pages, which the pod may not use, the server would end with a bus error. Version 15 lacks this option.
  if ((major >= 16)); then
    options+=(--set=huge_pages=off)
  fi
  # The order of text in indexes then does not depend on the C library of the image.
  if ((major >= 17)); then
    options+=(--locale-provider=builtin --builtin-locale=C.UTF-8)
  fi
  rm -rf "$PGDATA.new"
  initdb --pgdata="$PGDATA.new" "${options[@]}"
}

initialize_volume() {
  backup=''
  refuse_if_cluster_had_data
  wait_for_newest_backup
  if [ -n "${BACKUPS:-}" ]; then
    # shellcheck source=restore.sh
    . "$etc/files/restore.sh"
    choose_backup
  fi
  refuse_if_newest_backup_is_ignored
  create_data_folder
  if [ -n "$backup" ]; then
    restore_backup "${settings[@]}"
  fi
  mv "$PGDATA.new" "$PGDATA"
  sync -f "$PGDATA"
}

refuse_other_major_version() {
  local stored
  stored=$(< "$PGDATA/PG_VERSION")
  if [ "$stored" != "$major" ]; then
    refuse "the volume has data of PostgreSQL $stored, which version $major can't read." \
      "Write version $stored again; docs/postgresql/README.md describes the migration."
  fi
}

# Adds pg_stat_statements to the libraries of the image and of ALTER SYSTEM, so that a database can get the extension without a restart.
# A declared shared_preload_libraries comes later, and wins.
preload_statistics() {
  local libraries
  if [ -e "$(dirname "$(command -v postgres)")/../lib/pg_stat_statements.so" ]; then
    libraries=$(postgres -C shared_preload_libraries)
    settings=(--shared_preload_libraries="${libraries:+$libraries,}pg_stat_statements" "${settings[@]}")
  fi
}

# Sets `mounted`, and starts no program.
read_certificates() {
  mounted=$(< "$etc/tls/tls.crt")$(< "$etc/tls/ca.crt")
}

# reload_changed_certificates CERTIFICATES: the argument has those that the server has loaded.
reload_changed_certificates() {
  local loaded=$1
  while sleep "$WATCH_SECONDS"; do
    read_certificates
    if [ "$mounted" != "$loaded" ]; then
      loaded=$mounted
      kill -HUP "$server"
    fi
  done
}

run_server() {
  local mounted
  read_certificates
  postgres "${settings[@]}" &
  server=$!
  trap 'kill -INT "$server"' TERM INT
  reload_changed_certificates "$mounted" &
  # A signal ends the first wait, but not the server.
  wait "$server" || wait "$server"
}

trap 'exit 143' TERM INT
lock_volume
# These outlive a killed container, and the server refuses to start if another process has got the id in them.
rm -f "$socket_folder"/.s.PGSQL.*.lock
major=$(postgres --version | sed -E 's/^[^0-9]*([0-9]+).*/\1/')
if [ ! -e "$PGDATA" ]; then
  initialize_volume
fi
refuse_other_major_version
touch "$started"
# The kubelet may have given the group write access, which the server refuses.
chmod 0700 "$PGDATA"
# The lock file of the server is stale, because this script holds the lock.
rm -f "$PGDATA/postmaster.pid"
preload_statistics
run_server
