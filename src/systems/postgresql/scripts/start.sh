#!/usr/bin/env bash
# Starts the single instance of PostgreSQL. The arguments are its settings.
#
# Guarantees:
# - An empty volume is initialized only if the cluster never had data. The setup Job records that in a Secret before any user can log in. A running pod sees
#   the new Secret after up to two minutes, so the pod also keeps its own record.
# - Only one server uses the volume, also if a pod was deleted by force and still runs. The server's own lock file does not work between containers.
# - The data folder appears only when initdb and the restore are complete. After an interruption both start again.
# - SIGTERM and SIGINT cause a fast shutdown. On SIGTERM the server itself would wait for its clients until it is killed.
# - The server is not process 1, because it treats an orphaned process that fails, such as one of kubectl exec, as a crash of its own.
# - A renewed certificate is loaded without a restart.
#
# Environment: PGDATA; with a restore also the variables of restore.sh.
set -euo pipefail
etc=$(dirname "$(dirname "$0")") started=${RUN_DIR:-/run/postgresql}/started
refuse() { echo "refused: $*" >&2; exit 1; }
set -- --hba_file="$etc/files/pg_hba.conf" --ident_file="$etc/files/pg_ident.conf" --listen_addresses='*' --huge_pages=off \
  --ssl=on --ssl_ca_file="$etc/tls/ca.crt" --ssl_cert_file="$etc/tls/tls.crt" --ssl_key_file="$etc/tls/tls.key" "$@"
trap 'exit 143' TERM INT
exec 9>"$PGDATA.lock" && flock --nonblock 9 || refuse 'another server still uses this volume. It may belong to a pod that was deleted by force.'
program=$(postgres --version | sed -E 's/^[^0-9]*([0-9]+).*/\1/')

if [ ! -e "$PGDATA" ]; then
  [ ! -e "$etc/initialized/username" ] && [ ! -e "$started" ] || refuse 'the volume is empty, but this cluster had data. Bring the old volume back,' \
    "or write initializeAgain: '<a new word>' in the program, with restore to start from a backup."
  rm -rf "$PGDATA.new"
  # On a node with huge pages, which the pod may not use, the server would end with a bus error. Version 15 can't be told so here.
  initdb --pgdata="$PGDATA.new" --username=postgres --auth=reject --data-checksums --encoding=UTF8 --locale=C.UTF-8 "$( ((program > 15)) && echo --set=huge_pages=off || echo --no-instructions)"
  # shellcheck source=restore.sh
  [ -z "${BACKUPS:-}" ] || . "$etc/files/restore.sh"
  mv "$PGDATA.new" "$PGDATA" && sync -f "$PGDATA"
fi
data=$(<"$PGDATA/PG_VERSION") && [ "$data" = "$program" ] || refuse "the volume has data of PostgreSQL $data, which version $program can't read. Write version $data again; docs/postgresql.md describes the migration."

# The kubelet may have given the group write access, which the server refuses. The lock file of the server is stale, because this script holds the lock.
touch "$started" && chmod 0700 "$PGDATA" && rm -f "$PGDATA/postmaster.pid"
loaded=$(<"$etc/tls/tls.crt")
postgres "$@" & server=$!
trap 'kill -INT "$server"' TERM INT
while sleep "${WATCH_SECONDS:-10}"; do [ "$(<"$etc/tls/tls.crt")" = "$loaded" ] || { loaded=$(<"$etc/tls/tls.crt") && kill -HUP "$server"; }; done &
# A signal ends the first wait, but not the server.
wait "$server" || wait "$server"
