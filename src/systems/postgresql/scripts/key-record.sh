# shellcheck shell=bash
# The part of generate-keys.sh that keeps the fingerprints in a database. Each function takes an entry of DATABASES.
#
# Environment:
#   DATABASES  `<prefix>:<origin>` for each database. The variables of its grant begin with the prefix. The origin is
#              `new` if the program has created it empty, `inherited` if it may have come with data, or `replica` at a replica site, which admits no login
# shellcheck disable=SC2153,SC2154 # generate-keys.sh sets NAME, fingerprints, missing and version

: "${PAUSE_SECONDS:=2}"
readonly TABLE=cdk8s_data_keys.fingerprints

# run_sql DATABASE: runs its input in one transaction, as the owner of the database if the login may be.
run_sql() (
  prefix=${1%:*}
  for variable in $(compgen -e "${prefix}PG"); do
    export "${variable#"$prefix"}=${!variable}"
  done
  PGCONNECT_TIMEOUT=10 psql --no-psqlrc --no-password --quiet --no-align --tuples-only --field-separator=' ' --set=ON_ERROR_STOP=1 --single-transaction --file=- <<< "
    SET LOCAL search_path = pg_catalog;
    SELECT count(set_config('role', pg_get_userbyid(datdba), true)) FROM pg_database WHERE datname = current_database() AND pg_has_role(datdba, 'MEMBER') \\gset
    SELECT to_regclass('$TABLE') IS NOT NULL AS has_record \\gset
    $(cat)"
)

describe_database() {
  local name=${1%:*}PGDATABASE
  echo "the database ${!name}"
}

# It waits without a limit, because a restore can take hours.
wait_for_database() {
  local error printed=''
  until [ "${1#*:}" = replica ] || error=$(run_sql "$1" 2>&1 < /dev/null); do
    if [ "$error" != "$printed" ]; then
      echo "waiting for $(describe_database "$1"): $error"
      printed=$error
    fi
    sleep "$PAUSE_SECONDS"
  done
}

read_record() {
  run_sql "$1" <<< "\\if :has_record
    SELECT key, fingerprint FROM $TABLE WHERE secret = '$NAME' ORDER BY key;
    \\endif"
}

# It also creates the table, so that no key is generated that can't be recorded.
check_database() {
  local record has_tables
  if [ "${1#*:}" = replica ]; then
    ((${#missing[@]} == 0)) || refuse "this site is a replica, and the Secret $NAME lacks ${missing[*]%=*}. Copy the Secret from the primary site."
    return
  fi
  record=$(read_record "$1")
  check_record "$(describe_database "$1")" <<< "$record"
  if [[ ${1#*:} == inherited && -z $record && -z $version ]]; then
    has_tables=$(run_sql "$1" <<< "SELECT EXISTS (SELECT FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
      WHERE relkind = 'r' AND nspname !~ '^(pg_|information_schema$|cdk8s_data_)'
        AND pg_class.oid NOT IN (SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'e'));")
    if [ "$has_tables" = t ]; then
      refuse "$(describe_database "$1") has tables, which may need earlier keys. Create the Secret $NAME with those keys. If there were none, run kubectl create -n $api_namespace secret generic $NAME."
    fi
  fi
  run_sql "$1" <<< "\\if :has_record \\else
    CREATE SCHEMA cdk8s_data_keys;
    CREATE TABLE $TABLE (secret text, key text, fingerprint text NOT NULL, PRIMARY KEY (secret, key));
    \\endif"
}

record_in_database() {
  local key rows=''
  if [ "${1#*:}" = replica ]; then
    return
  fi
  for key in "${!fingerprints[@]}"; do
    rows+="${rows:+, }('$NAME', '$key', '${fingerprints[$key]}')"
  done
  run_sql "$1" <<< "INSERT INTO $TABLE VALUES $rows ON CONFLICT (secret, key) DO UPDATE SET fingerprint = excluded.fingerprint;"
}
