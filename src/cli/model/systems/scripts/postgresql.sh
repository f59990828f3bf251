# shellcheck shell=bash
# Asks an instance of PostgreSQL through its socket. Prints role, streaming (for each standby), waiting-commits and free-connections.
# Without an answer, it prints silent and the error.

ROLE="SELECT 'role', CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END"
STANDBYS="SELECT 'streaming', application_name FROM pg_stat_replication WHERE state = 'streaming'"
WAITING_COMMITS="
  SELECT 'waiting-commits', count(*) FROM pg_stat_activity
  WHERE wait_event = 'SyncRep' AND query_start < now() - interval '10 s'"
FREE_CONNECTIONS="
  SELECT 'free-connections',
    current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int - count(*)
  FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"

ask_server() {
  timeout 20 psql --no-psqlrc --no-align --tuples-only --field-separator=' ' --set=ON_ERROR_STOP=1 --dbname=postgres \
    --command="$ROLE" --command="$STANDBYS" --command="$WAITING_COMMITS" --command="$FREE_CONNECTIONS"
}

if answer=$(ask_server 2>&1); then
  echo "$answer"
else
  echo "silent ${answer%%$'\n'*}"
fi
report_volume "$PGDATA"
