# shellcheck shell=bash
# Restores the newest complete backup into "$PGDATA.new". start.sh sources this file, with the server's settings as arguments.
# The server runs only on a socket with another port meanwhile, so that the pod is not Ready and no client can connect.
#
# Environment: RCLONE (the program), BACKUPS (the folder of the backups), BEFORE (optional: the backup must have begun before this time, as 20261225T100000Z).
backups=$("$RCLONE" lsf --files-only --recursive --max-depth 2 --include '/*/complete' "$BACKUPS")
# A cluster that started empty by mistake writes backups too, and the newest one would then be empty.
[ -n "${BEFORE:-}" ] || [ "$(sed 's/^[^-]*-//' <<<"$backups" | sort -u | wc -l)" = 1 ] ||
  refuse "the backups in $BACKUPS were made from different initializations, as the ends of their names show. Choose one with restore.before: ${backups//\/complete/}"
backup=$(LC_ALL=C sort <<<"$backups" | LC_ALL=C awk -F/ -v before="${BEFORE:-9}" '$1 != "" && $1 < before "" { last = $1 } END { print last }')
[ -n "$backup" ] || refuse "$BACKUPS has no complete backup${BEFORE:+ that began before $BEFORE}. Check restore.store, restore.clusterName and restore.before."
echo "restoring the backup $backup"
postgres -D "$PGDATA.new" "$@" --listen_addresses= --port=5433 &
until pg_isready --quiet --port=5433; do kill -0 $! && sleep 1 || exit 1; done
"$RCLONE" cat "$BACKUPS/$backup/roles.sql" | grep -vx 'CREATE ROLE postgres;' | psql --port=5433 --quiet --set=ON_ERROR_STOP=1
dumps=$("$RCLONE" lsf --include '*.dump' "$BACKUPS/$backup")
for dump in $dumps; do
  # initdb has created the database postgres
  create=--create && [[ $dump != postgres.*.dump ]] || create=--no-password
  "$RCLONE" cat "$BACKUPS/$backup/$dump" | pg_restore --port=5433 --dbname=postgres --exit-on-error "$create"
done
# A dump contains no statistics, without which queries are planned badly.
vacuumdb --port=5433 --all --analyze-only
kill -INT $! && wait $!
