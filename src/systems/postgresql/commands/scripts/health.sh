# shellcheck shell=bash
# Asks an instance of PostgreSQL through its socket. Prints role, streaming (for each standby), waiting-commits, free-connections, recovered-at
# (after a crash), session (as JSON, for each one that waits for a lock or blocks another), and closed (as JSON, for each setting that keeps
# the applications from writing). It also prints user for each role that may log in and is no superuser.
# It prints idle-lock (as JSON) for each session that is idle in a transaction whose locks block all writes to a table.
# Without an answer, it prints silent and the error.

ROLE="SELECT 'role', CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END"
STANDBYS="SELECT 'streaming', application_name FROM pg_stat_replication WHERE state = 'streaming'"
USERS="SELECT 'user', rolname FROM pg_roles WHERE rolcanlogin AND NOT rolsuper"
WAITING_COMMITS="
  SELECT 'waiting-commits', count(*) FROM pg_stat_activity
  WHERE wait_event = 'SyncRep' AND query_start < now() - interval '10 s'"
FREE_CONNECTIONS="
  SELECT 'free-connections',
    current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int - count(*)
  FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
# The server replaces all its processes after one of them has crashed.
RECOVERY="
  SELECT 'recovered-at', to_json(backend_start) #>> '{}' FROM pg_stat_activity
  WHERE backend_type = 'checkpointer' AND backend_start > pg_postmaster_start_time() + interval '3 s'"
# Advisory locks and the waits of CREATE INDEX CONCURRENTLY are long on purpose. A statement may contain data, so only its first word is printed.
LOCKS="
  WITH waiting AS MATERIALIZED (
    SELECT pid, pg_blocking_pids(pid) AS blockers,
      CASE WHEN locktype NOT IN ('advisory', 'virtualxid') THEN extract(epoch FROM now() - waitstart)::int END AS waited
    FROM pg_locks WHERE NOT granted
  )
  SELECT 'session', json_build_object(
    'pid', pid, 'blockers', coalesce(blockers, '{}'), 'waited', waited,
    'application', application_name, 'user', usename, 'database', datname, 'state', state,
    'command', upper(substring(query FROM '^\s*([A-Za-z]+)')), 'age', extract(epoch FROM now() - xact_start)::int)
  FROM pg_stat_activity LEFT JOIN waiting USING (pid)
  WHERE blockers IS NOT NULL OR pid IN (SELECT unnest(blockers) FROM waiting)"
IDLE_HOLDERS="
  pg_locks JOIN pg_stat_activity USING (pid)
  WHERE locktype = 'relation' AND granted AND state LIKE 'idle in transaction%'
    AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')"
LOCKED_DATABASES="SELECT 'locked-database', datname FROM $IDLE_HOLDERS GROUP BY datname ORDER BY min(state_change)"
# Only the catalog of a table's own database says whether it is temporary. It doesn't show the tables that the transaction has created.
IDLE_LOCKS="
  SELECT 'idle-lock', jsonb_build_object(
    'pid', pid, 'application', application_name, 'user', usename, 'database', datname,
    'seconds', extract(epoch FROM now() - state_change)::int, 'tables', array_agg(DISTINCT format('%s.%I', relnamespace::regnamespace, relname)))
  FROM pg_class, $IDLE_HOLDERS
    AND datname = current_database() AND relation = pg_class.oid AND relkind IN ('r', 'p') AND relpersistence <> 't'
  GROUP BY pid, application_name, usename, datname, state_change"
# A role that is no member of a database's owner may be read-only on purpose. The databases of superusers have no applications.
CLOSED="
  WITH used AS (SELECT d.* FROM pg_database d JOIN pg_roles r ON r.oid = datdba WHERE NOT rolsuper AND NOT datistemplate)
  SELECT 'closed', json_build_object('subject', subject, 'refuses', refuses, 'statement', statement) FROM (
    SELECT 'all databases', 'writes', CASE WHEN sourcefile LIKE '%.auto.conf' THEN 'ALTER SYSTEM RESET ' || name END
    FROM pg_settings WHERE name = 'default_transaction_read_only' AND setting = 'on' AND source IN ('configuration file', 'command line')
    UNION SELECT CASE WHEN rolname IS NULL THEN 'the database ' || datname ELSE 'the user ' || rolname END, 'writes',
      CASE WHEN setrole = 0 AND setdatabase <> 0 THEN format('ALTER DATABASE %I', datname)
        ELSE concat('ALTER ROLE ', coalesce(quote_ident(rolname), 'ALL'), CASE WHEN setdatabase <> 0 THEN format(' IN DATABASE %I', datname) END)
      END || ' RESET default_transaction_read_only'
    FROM pg_db_role_setting JOIN used ON setdatabase IN (0, used.oid) LEFT JOIN pg_roles ON pg_roles.oid = setrole
    WHERE array_to_string(setconfig, ' ') ~* 'default_transaction_read_only=(on|t|y|1)'
      AND (setrole = 0 OR NOT rolsuper AND pg_has_role(pg_roles.oid, datdba, 'MEMBER'))
    UNION SELECT 'the database ' || datname, 'logins', format('ALTER DATABASE %I %s', datname,
      CASE WHEN datallowconn THEN 'CONNECTION LIMIT -1' ELSE 'ALLOW_CONNECTIONS true' END)
    FROM used WHERE NOT datallowconn OR datconnlimit = 0
    UNION SELECT 'the user ' || rolname, 'logins', format('ALTER ROLE %I %s', rolname,
      CASE WHEN rolconnlimit = 0 THEN 'CONNECTION LIMIT -1' ELSE 'VALID UNTIL ''infinity''' END)
    FROM pg_roles WHERE rolcanlogin AND NOT rolsuper AND (rolconnlimit = 0 OR rolvaliduntil < now())
  ) AS found (subject, refuses, statement)"

ask_server() {
  timeout 20 psql --no-psqlrc --no-align --tuples-only --field-separator=' ' --set=ON_ERROR_STOP=1 --dbname=postgres \
    --command="$ROLE" --command="$STANDBYS" --command="$WAITING_COMMITS" --command="$FREE_CONNECTIONS" \
    --command="$RECOVERY" --command="$LOCKS" --command="$CLOSED" --command="$USERS" --command="$LOCKED_DATABASES"
}

# A database that refuses the login or doesn't answer must not cost the other facts.
report_idle_locks() {
  local key database deadline=$((SECONDS + 5))
  while read -r key database && ((SECONDS < deadline)); do
    [[ $key == locked-database ]] || continue
    PGDATABASE=$database timeout 5 psql --no-psqlrc --no-align --tuples-only --field-separator=' ' \
      --command="$IDLE_LOCKS" < /dev/null 2> /dev/null || true
  done
}

if answer=$(ask_server 2>&1); then
  echo "$answer"
  report_idle_locks <<< "$answer"
else
  echo "silent $(grep -im 1 error <<< "$answer")"
fi
report_volume "$PGDATA" global/pg_control "$PGDATA/pg_wal"
