#!/usr/bin/env bash
# Dumps the roles and all databases into an object store, and deletes old backups.
#
# Guarantees:
# - Nothing is written or deleted in the folder of another owner.
# - A backup is the folder <time of its start>-<identifier of the system>. The file `complete` is written last, and a restore ignores folders without it.
# - Each database is consistent in itself, but two databases are dumped at different times.
# - A database that allows no connections can't be dumped. The backup of the others is completed, but the Job fails,
#   and keeps the old backups, which may have the only copy. The file omitted.sql names the database, so that restore.sh creates a placeholder for it.
#   A placeholder allows no connections either, so each backup passes on where its data is.
# - The server may be unreachable for five minutes at the start. An enforcer of NetworkPolicies admits a new pod late, and each retry would be a new pod.
# - The backup records the word of initializeAgain, so that find-backup.sh can tell a new word from a used one.
# - Old backups are deleted only after a complete one, and only those with the same identifier. initdb chooses the identifier, so a cluster that was
#   initialized again never deletes the backups of the data that it lost.
#
# Environment: PGHOST, PGUSER, PGOPTIONS, RCLONE (the program), BACKUPS (the folder of the backups), FOLDER_OWNER, KEEP_DAYS, INITIALIZE_AGAIN (optional),
# WAIT_SECONDS (300).
set -euo pipefail
export PGSSLMODE=verify-full PGSSLROOTCERT=/etc/postgresql/tls/ca.crt PGSSLCERT=/etc/postgresql/tls/tls.crt PGSSLKEY=/etc/postgresql/tls/tls.key

# shellcheck source=../../../workloads/cluster/scripts/store.sh
. "${BASH_SOURCE%/*}/store.sh"
# shellcheck source=../../../workloads/cluster/scripts/folder-owner.sh
. "${BASH_SOURCE%/*}/folder-owner.sh"
# shellcheck source=../../../workloads/cluster/scripts/installation.sh
. "${BASH_SOURCE%/*}/installation.sh"
# shellcheck source=../../../workloads/cluster/scripts/retention.sh
. "${BASH_SOURCE%/*}/retention.sh"

# initdb creates the first two again. The limit -2 marks a database whose DROP DATABASE was interrupted.
readonly USER_DATABASES="datname NOT IN ('template0', 'template1') AND datconnlimit <> -2"
# The comment of a placeholder, and null for other databases.
readonly ORIGIN="substring(shobj_description(oid, 'pg_database') FROM '^not restored from .*')"
# The Job is not retried after this exit code.
readonly DATABASE_OMITTED=70

query() {
  psql --no-align --tuples-only --field-separator=' ' --command="$1"
}

# After the limit, the first query fails with the reason.
wait_for_server() {
  local deadline=$((SECONDS + ${WAIT_SECONDS:-300}))
  until pg_isready --quiet || ((SECONDS >= deadline)); do
    sleep 1
  done
}

upload() {
  "$RCLONE" rcat "$BACKUPS/$backup/$1"
}

dump_databases() {
  local databases oid database
  databases=$(query "SELECT oid, datname FROM pg_database WHERE datallowconn AND $USER_DATABASES")
  while read -r oid database; do
    # Without a timeout, a lock that is never released would block this backup and all later ones.
    PGDATABASE=$database pg_dump --format=custom --create --lock-wait-timeout=10min | upload "${database//[^a-zA-Z0-9_]/_}.$oid.dump"
  done <<< "$databases"
}

# query_closed_databases EXPRESSION
query_closed_databases() {
  query "SELECT $1 FROM pg_database WHERE NOT datallowconn AND $USER_DATABASES"
}

record_omitted_databases() {
  local default="not restored from the backup $backup, during which it allowed no connections"
  omitted=$(query_closed_databases "format('INSERT INTO omitted VALUES (%L, %L);', datname, coalesce($ORIGIN, '$default'))")
  if [ -n "$omitted" ]; then
    upload omitted.sql <<< "$omitted"
  fi
}

exit_if_database_omitted() {
  if [ -z "$omitted" ]; then
    return
  fi
  query_closed_databases "format('error: the backup lacks the database %I, which ', datname) || CASE WHEN $ORIGIN IS NULL
    THEN format('allows no connections. To admit only superusers, run: ALTER DATABASE %I ALLOW_CONNECTIONS true CONNECTION LIMIT 0', datname)
    ELSE format('was %s. Rescue it as docs/tasks/backup.md#rescue-a-database-that-cant-be-restored describes, or give it up with: DROP DATABASE %I', $ORIGIN, datname) END" >&2
  exit "$DATABASE_OMITTED"
}

wait_for_server
system=$(query 'SELECT system_identifier FROM pg_control_system()')
# restore.sh writes this file.
restored_from=$(query "SELECT pg_read_file('restored-from', 0, 64, true)")
claim_backups "$system" "$restored_from"
backup=$(date -u +%Y%m%dT%H%M%SZ)-$system

pg_dumpall --roles-only | upload roles.sql
record_omitted_databases
dump_databases
if [ -n "${INITIALIZE_AGAIN:-}" ]; then
  echo "$INITIALIZE_AGAIN" | upload "initialized-$INITIALIZE_AGAIN"
fi
date -u +%FT%TZ | upload complete
echo "the backup $backup is complete"
exit_if_database_omitted
delete_expired_backups "$backup"
