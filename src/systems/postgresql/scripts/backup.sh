#!/usr/bin/env bash
# Dumps the roles and all databases into an object store, and deletes old backups.
#
# A backup is the folder <time of its start>-<identifier of the system>. The file `complete` is written last, and a restore ignores folders without it.
# Each database is consistent in itself, but two databases are dumped at different times.
#
# Old backups are deleted only after a complete one, and only those with the same identifier. initdb chooses the identifier, so a cluster that was
# initialized again never deletes the backups of the data that it lost.
#
# Environment: PGHOST, PGUSER, RCLONE (the program), BACKUPS (the folder of the backups), KEEP_DAYS.
set -euo pipefail
export PGSSLMODE=verify-full PGSSLROOTCERT=/etc/postgresql/tls/ca.crt PGSSLCERT=/etc/postgresql/tls/tls.crt PGSSLKEY=/etc/postgresql/tls/tls.key
query() { psql --no-align --tuples-only --field-separator=' ' --command="$1"; }
system=$(query 'SELECT system_identifier FROM pg_control_system()')
name=$(date -u +%Y%m%dT%H%M%SZ)-$system
pg_dumpall --roles-only | "$RCLONE" rcat "$BACKUPS/$name/roles.sql"
databases=$(query 'SELECT oid, datname FROM pg_database WHERE datallowconn AND NOT datistemplate')
while read -r oid database; do
  # Without a timeout, a lock that is never released would block this backup and all later ones.
  PGDATABASE=$database pg_dump --format=custom --create --lock-wait-timeout=10min | "$RCLONE" rcat "$BACKUPS/$name/${database//[^a-zA-Z0-9_]/_}.$oid.dump"
done <<<"$databases"
date -u +%FT%TZ | "$RCLONE" rcat "$BACKUPS/$name/complete"
echo "the backup $name is complete"

oldest=$(date -u --date="$KEEP_DAYS days ago" +%Y%m%dT%H%M%SZ)
for old in $("$RCLONE" lsf --dirs-only "$BACKUPS"); do
  [[ $old != *-$system/ || $old == "$name/" || $old > $oldest ]] || { "$RCLONE" purge "$BACKUPS/$old" && echo "deleted the backup ${old%/}"; }
done
