#!/usr/bin/env bash
# Adds the missing keys to the Secret of a GeneratedSecret. The fingerprint of each value is recorded in a ConfigMap, and in each database that the keys
# encrypt, so that it is restored with the data. docs/reference/identity.md has the formats.
#
# Guarantees:
# - A value that exists is never changed.
# - Nothing is generated until all records were read. If a recorded key is missing or has another value, the Job changes nothing, and fails.
# - A value is recorded after the Secret has it, so an interrupted Job leaves no record of a value that never existed.
# - Values appear in no command line and in no log.
#
# Environment:
#   SECRET      the name of the Secret
#   KEYS        `<key>=<encoding>:<size>` for each key
#   RECORD_MAP  the name of the ConfigMap
#   ABANDONED   the fingerprints that no longer count
#   DATABASES   see key-record.sh of PostgreSQL
#   and those of openssl-api.sh and secret-owner.sh
set -euo pipefail
shopt -s inherit_errexit

readonly NAME=${SECRET:?} KEYS=${KEYS:?} REFUSED=70 LABELS='"labels":{"app.kubernetes.io/managed-by":"cdk8s-data"}'
files=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=openssl-api.sh
. "$files/openssl-api.sh"
# shellcheck source=secret-owner.sh
. "$files/secret-owner.sh"
if [ -n "${DATABASES:-}" ]; then
  # shellcheck source=../../../systems/postgresql/scripts/key-record.sh
  . "$files/key-record.sh"
fi

declare -A fingerprints

refuse() {
  echo "refused: $1" >&2
  echo "Then run kubectl delete -n $api_namespace jobs -l app.kubernetes.io/instance=$NAME,app.kubernetes.io/component=generate, and apply again." >&2
  exit "$REFUSED"
}

# read_data KEY: prints a value of the Secret or ConfigMap in the last answer, if it has that key.
read_data() {
  local pattern='"data": *\{[^}]*"'${1//./[.]}'": *"([^"]+)"'
  if [[ $api_answer =~ $pattern ]]; then
    printf %s "${BASH_REMATCH[1]}"
  fi
}

# Sets `version`, which is empty if the Secret does not exist, `fingerprints` and `missing`.
read_secret() {
  local entry key value problem pattern='"resourceVersion": *"([^"]+)"'
  api '200 404' GET "$SECRETS/$NAME"
  version='' missing=()
  if [[ $api_answer =~ $pattern ]]; then
    version=${BASH_REMATCH[1]}
  fi
  for entry in $KEYS; do
    key=${entry%=*}
    problem=$(check_secret_owner "$NAME" "$api_answer" "$key") || refuse "$problem"
    value=$(read_data "$key")
    if [ -z "$value" ]; then
      missing+=("$entry")
    else
      fingerprints[$key]=$(printf %s "$value" | base64 -d | sha256sum | cut -c 1-12)
    fi
  done
}

# check_record PLACE: reads the lines `<key> <fingerprint>` of a record. The Secret is read after it, because another Job may write both.
check_record() {
  local key recorded lost='' abandon='' state
  read_secret < /dev/null
  while read -r key recorded; do
    if [[ -n $recorded && " $KEYS" == *" $key="* && $recorded != "${fingerprints[$key]:-}" && " ${ABANDONED:-} " != *" $recorded "* ]]; then
      state=${fingerprints[$key]:+has another value}
      lost+="${lost:+, }$key ${state:-is missing}"
      abandon+="${abandon:+, }'$recorded'"
    fi
  done
  if [ -n "$lost" ]; then
    refuse "$1 shows that the Secret $NAME was in use, but $lost. Restore the Secret from your copy. To give up the data that needs the former value, add $abandon to abandonedKeys."
  fi
}

check_config_map() {
  local entry record=''
  api '200 404' GET "$CONFIG_MAPS/$RECORD_MAP"
  for entry in $KEYS; do
    record+="${entry%=*} $(read_data "${entry%=*}")"$'\n'
  done
  check_record "the ConfigMap $RECORD_MAP" <<< "$record"
}

# random_value ENCODING SIZE
random_value() {
  local text=''
  case $1 in
    hex) head -c "$2" /dev/urandom | od -An -v -tx1 | tr -d ' \n' ;;
    base64) head -c "$2" /dev/urandom | base64 | tr -d '\n' ;;
    base64Url) random_value base64 "$2" | sed 'y|+/|-_|' | tr -d '\n' ;;
    alphanumeric)
      while ((${#text} < $2)); do
        text+=$(head -c 512 /dev/urandom | LC_ALL=C tr -dc A-Za-z0-9)
      done
      printf %s "${text:0:$2}"
      ;;
  esac
}

# The Secret has none of the construct's labels, because a GitOps tool would prune it. Both requests fail with 409 if another Job was faster.
add_missing_keys() {
  local entry format value data=''
  for entry in "${missing[@]}"; do
    format=${entry#*=}
    value=$(random_value "${format%:*}" "${format#*:}" | base64 -w 0)
    data+="${data:+,}\"${entry%=*}\":\"$value\""
  done
  if [ -z "$version" ]; then
    api '201 409' POST "$SECRETS" "{\"metadata\":{\"name\":\"$NAME\",$LABELS,$(owner_annotations '*')},\"data\":{$data}}"
  else
    api '200 409' PATCH "$SECRETS/$NAME" "{\"metadata\":{\"resourceVersion\":\"$version\"},\"data\":{$data}}"
  fi
  if [ "$api_status" != 409 ]; then
    echo "generated ${missing[*]%=*}. Keep a copy of the Secret $NAME outside of this Kubernetes cluster"
  fi
}

write_config_map() {
  local key data=''
  for key in "${!fingerprints[@]}"; do
    data+="${data:+,}\"$key\":\"${fingerprints[$key]}\""
  done
  api '201 409' POST "$CONFIG_MAPS" "{\"metadata\":{\"name\":\"$RECORD_MAP\",$LABELS},\"data\":{$data}}"
  if [ "$api_status" = 409 ]; then
    api 200 PATCH "$CONFIG_MAPS/$RECORD_MAP" "{\"data\":{$data}}"
  fi
}

# The wait comes first, because someone may restore the Secret meanwhile.
for database in ${DATABASES:-}; do
  wait_for_database "$database"
done
while true; do
  check_config_map
  for database in ${DATABASES:-}; do
    check_database "$database"
  done
  if ((${#missing[@]} == 0)); then
    break
  fi
  add_missing_keys
done
write_config_map
for database in ${DATABASES:-}; do
  record_in_database "$database"
done
echo "the Secret $NAME has all its keys"
