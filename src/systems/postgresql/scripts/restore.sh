# shellcheck shell=bash
# The functions with which start.sh restores a backup into "$PGDATA.new".
#
# Guarantees:
# - Only a complete backup is restored. An error in the roles or in a chosen database ends the script, whose last line names the database and the object.
# - A materialized view that can't be refreshed is only a warning, because each query of it fails until it is refreshed. So are missing statistics.
# - A database that is not chosen, or that the backup has omitted, gets a placeholder that allows no connections. Otherwise the setup Job would create
#   an empty database, which looks healthy to clients. The placeholder's comment says where the data is, and backup.sh passes it on.
# - All roles are restored, so that such a database can be added later with its owners and privileges.
# - The server runs only on a socket with another port meanwhile, so that the pod is not Ready and no client can connect.
# - The file `restored-from` has the identifier of the data in the backup, because initdb has chosen another one. With it, backup.sh takes the folder over.
# - Settings that would stop a restore, such as those of a read-only database, don't apply to it. The restored database keeps them.
#
# Environment:
#   RCLONE, BACKUPS   the program, and the folder of the backups
#   BEFORE            optional: the backup must have begun before this time, as 20261225T100000Z
#   CHOSEN_DATABASES  optional: the databases to restore, one on each line
#   SESSION_OPTIONS   the options that turn the timeouts of a session off
readonly RESTORE_PORT=5433
readonly RESTORE_OPTIONS="${SESSION_OPTIONS:-} -c search_path=pg_catalog -c default_transaction_read_only=off -c temp_file_limit=-1"
# A line of `pg_restore --list` that refreshes a materialized view.
readonly REFRESH_ENTRY='^[0-9]+; [0-9]+ [0-9]+ MATERIALIZED VIEW DATA '

# rclone ignores the region that EKS sets in the pods.
if [[ $BACKUPS == :s3,provider=AWS,* ]]; then
  export RCLONE_S3_REGION=${RCLONE_S3_REGION:-${AWS_REGION:-}}
fi

# Sets `backup` to the name of the newest complete backup that began before BEFORE.
choose_backup() {
  local complete initializations name
  complete=$("$RCLONE" lsf --files-only --recursive --max-depth 2 --include '/*/complete' "$BACKUPS" | cut -d / -f 1 | LC_ALL=C sort)
  initializations=$(cut -d - -f 2- <<< "$complete" | sort --unique | wc -l)
  # A cluster that started empty by mistake writes backups too, and the newest one would then be empty.
  if [ -z "${BEFORE:-}" ] && ((initializations > 1)); then
    refuse "the backups in $BACKUPS were made from different initializations, as the ends of their names show. Choose one with restore.before: $complete"
  fi
  backup=''
  for name in $complete; do
    if [[ -z ${BEFORE:-} || ${name%%-*} < $BEFORE ]]; then
      backup=$name
    fi
  done
  if [ -z "$backup" ]; then
    refuse "$BACKUPS has no complete backup${BEFORE:+ that began before $BEFORE}. Check restore.store, restore.clusterName and restore.before."
  fi
}

download() {
  "$RCLONE" cat "$BACKUPS/$backup/$1"
}

# read_contents DUMP OPTION...: runs pg_restore for entries that have no rows. It stops reading early, which fails the download.
read_contents() {
  { download "$1" 2> /dev/null || true; } | pg_restore "${@:2}"
}

# Sets `dumps` to the files of the backup, and `names` to their databases. A file's name has `_` for other characters, so it only stands in for a
# damaged dump.
list_dumps() {
  local files dump name
  files=$("$RCLONE" lsf --include '*.dump' "$BACKUPS/$backup")
  for dump in $files; do
    name=$(read_contents "$dump" --list | sed --quiet 's/^; *dbname: //p') || true
    dumps+=("$dump")
    names+=("${name:-${dump%%.*}}")
  done
}

# has_line TEXT LINE
has_line() {
  [[ $'\n'$1$'\n' == *$'\n'"$2"$'\n'* ]]
}

is_chosen() {
  [ -z "${CHOSEN_DATABASES:-}" ] || has_line "$CHOSEN_DATABASES" "$1"
}

# format_list NAME...: prints ['a', 'b'].
format_list() {
  local list
  printf -v list "'%s', " "$@"
  echo "[${list%, }]"
}

refuse_missing_databases() {
  local name available
  printf -v available '%s\n' "${names[@]}"
  while IFS='' read -r name; do
    if [ -n "$name" ] && ! has_line "$available" "$name"; then
      refuse "the backup $backup has no dump of the database $name, only of $(format_list "${names[@]}")." \
        'Correct restore.databases or restore.before.'
    fi
  done <<< "${CHOSEN_DATABASES:-}"
}

# abort_restore DATABASE: reports the errors of pg_restore. The server ends first, so that its log does not follow the explanation.
abort_restore() {
  local name object others=()
  kill -INT "$server" || true
  wait "$server" || true
  cat "$work/errors" >&2
  object=$(sed --quiet --regexp-extended 's/^pg_restore: from TOC entry [0-9]+; [0-9]+ [0-9]+ (.*) [^ ]*$/\1/p' "$work/errors")
  for name in "${names[@]}"; do
    if [ "$name" != "$1" ] && is_chosen "$name"; then
      others+=("$name")
    fi
  done
  echo "refused: the database $1 can't be restored from the backup $backup: the error is in ${object:-the download or the file of its dump}." \
    "To start without it, write restore: { databases: $(format_list "${others[@]:-postgres}") } in the program." \
    'docs/tasks/backup.md#rescue-a-database-that-cant-be-restored describes its rescue.' >&2
  exit 1
}

# initdb has created the role postgres.
restore_roles() {
  download roles.sql | grep --invert-match --line-regexp 'CREATE ROLE postgres;' | psql --quiet --set=ON_ERROR_STOP=1
}

# restore_objects DUMP DATABASE: restores everything but the rows of materialized views.
restore_objects() {
  local options=(--dbname=postgres --exit-on-error --use-list="$work/objects")
  if [ "$2" != postgres ]; then
    options+=(--create)
  fi
  read_contents "$1" --create --list > "$work/entries" 2> "$work/errors" || return
  sed --regexp-extended "/$REFRESH_ENTRY/d" "$work/entries" > "$work/objects" || return
  # Only the verbose output names the object that has failed.
  download "$1" | pg_restore --verbose "${options[@]}" 2>&1 | sed --quiet --regexp-extended '/^pg_restore: (from TOC entry|error:)/,$p' > "$work/errors"
}

# restore_postgres_properties DUMP: the privileges and settings of the database postgres, which pg_restore only applies to a database that it creates.
# Dropping it first would fail if an extension such as pg_cron is connected to it.
restore_postgres_properties() {
  sed --quiet --regexp-extended '/^[0-9]+; 0 0 ACL - DATABASE /p' "$work/entries" > "$work/properties"
  read_contents "$1" --create --use-list="$work/properties" --file=- | sed '/^CREATE DATABASE postgres /d' |
    psql --quiet --output=/dev/null --set=ON_ERROR_STOP=1
}

# refresh_views DUMP: in the database PGDATABASE. Views that had no rows in the backup have no entry.
refresh_views() {
  sed --quiet --regexp-extended "/$REFRESH_ENTRY/p" "$work/entries" > "$work/views"
  # pg_restore needs --dbname, where a name with `=` would be a list of settings.
  if [ ! -s "$work/views" ] || read_contents "$1" --dbname=application_name=pg_restore --use-list="$work/views"; then
    return
  fi
  VIEWS=$work/views psql --quiet --no-align --tuples-only --set=ON_ERROR_STOP=1 <<< "
    \\set views \`cat \"\$VIEWS\"\`
    SELECT format('warning: queries of a materialized view in the database %I fail until you run: REFRESH MATERIALIZED VIEW %I.%I',
        current_database(), schemaname, matviewname)
      FROM pg_matviews, strpos(:'views', format(' DATA %s %s ', schemaname, matviewname)) AS place
      WHERE NOT ispopulated AND place > 0 ORDER BY place"
}

# restore_database DUMP DATABASE
restore_database() {
  local -x PGDATABASE=$2
  restore_objects "$1" "$2" || abort_restore "$2"
  if [ "$2" = postgres ]; then
    restore_postgres_properties "$1"
  fi
  refresh_views "$1"
  # A dump contains no statistics, without which queries are planned badly.
  vacuumdb --analyze-only || echo "warning: the database $2 lacks statistics, so queries may be slow. Correct the error above, and run ANALYZE in it."
}

# Prints the statements that add the databases without a restored dump to the table `omitted`.
list_omitted_databases() {
  local index file
  for index in "${!dumps[@]}"; do
    if ! is_chosen "${names[index]}"; then
      echo "INSERT INTO omitted VALUES ('${names[index]//\'/\'\'}', 'not restored from ${BACKUPS//\'/\'\'}/$backup/${dumps[index]}');"
    fi
  done
  file=$("$RCLONE" lsf --include /omitted.sql "$BACKUPS/$backup")
  if [ -n "$file" ]; then
    download omitted.sql
  fi
}

# The database postgres always exists, and stays empty if it is not chosen.
create_placeholders() {
  {
    echo 'CREATE TEMPORARY TABLE omitted (name text, origin text);'
    list_omitted_databases
    echo "
      SELECT format('CREATE DATABASE %I TEMPLATE template0 ALLOW_CONNECTIONS false', name),
          format('REVOKE ALL ON DATABASE %I FROM PUBLIC', name),
          format('COMMENT ON DATABASE %I IS %L', name, origin),
          format('SELECT %L', format('warning: the database %I allows no connections, because it was %s', name, origin))
        FROM omitted WHERE name NOT IN (SELECT datname FROM pg_database) \\gexec
      SELECT 'warning: the database postgres is empty, because it was ' || origin FROM omitted WHERE name = 'postgres';"
  } | psql --quiet --no-align --tuples-only --set=ON_ERROR_STOP=1
}

report_read_only_databases() {
  psql --no-align --tuples-only --command="
    SELECT format('the database %1\$I is read-only, as it was in the backup. To allow writes: ALTER DATABASE %1\$I RESET default_transaction_read_only', datname)
    FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase
    WHERE setrole = 0 AND array_to_string(setconfig, ' ') ~* 'default_transaction_read_only=(on|t|y|1)'"
}

# The arguments are the settings of the server.
restore_backup() {
  # The list of a database with many large objects may not fit into /tmp.
  local server index dumps=() names=() work=$PGDATA.new/restore
  local -x PGPORT=$RESTORE_PORT PGOPTIONS=$RESTORE_OPTIONS
  list_dumps
  refuse_missing_databases
  echo "restoring the backup $backup"
  mkdir -p "$work"
  postgres -D "$PGDATA.new" "$@" --listen_addresses= --port="$RESTORE_PORT" &
  server=$!
  until pg_isready --quiet; do
    kill -0 "$server"
    sleep 1
  done
  restore_roles
  for index in "${!dumps[@]}"; do
    if is_chosen "${names[index]}"; then
      restore_database "${dumps[index]}" "${names[index]}"
    fi
  done
  create_placeholders
  report_read_only_databases
  kill -INT "$server"
  wait "$server"
  rm -r "$work"
  echo "${backup#*-}" > "$PGDATA.new/restored-from"
}
