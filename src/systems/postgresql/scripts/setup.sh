#!/usr/bin/env bash
# Creates the Secrets with random passwords, waits for the server, and runs setup.sql. Without an operator it also records that the volume has data, and sets the passwords.
#
# Guarantees:
# - Existing Secrets are never changed, and the Job can't read them through the API server.
# - The record of the volume exists before any user can log in.
# - Only the newest Job makes changes. It asks the API server before each try, because a mounted ConfigMap can be two minutes old.
# - Passwords appear in no command line and in no log: psql sends only their hashes.
#
# Environment: PGHOST, PGUSER, and PGPASSWORD with an operator; GENERATED (`role=secret` for each random password);
# CURRENT_TASK (the name of this Job); INITIALIZED (the Secret that records that the volume has data; unset with an operator).
set -euo pipefail && shopt -s nullglob
api=${API_DIR:-/var/run/secrets/kubernetes.io/serviceaccount} users=${USERS_DIR:-/etc/postgresql/users} host=kubernetes.default.svc
declare -A passwords
# With another search path, the owner of a database could make this Job call its own functions.
export PGOPTIONS='-c search_path=pg_catalog -c role=none -c client_min_messages=warning'
# With an operator only ca.crt is mounted, and libpq ignores the missing files.
export PGSSLMODE=verify-full PGSSLROOTCERT=/etc/postgresql/tls/ca.crt PGSSLCERT=/etc/postgresql/tls/tls.crt PGSSLKEY=/etc/postgresql/tls/tls.key

# kube METHOD PATH [BODY]: prints the answer with its status line. The images have neither curl nor wget.
kube() {
  printf '%s\r\n' "$1 /api/v1/namespaces/$(<"$api/namespace")/$2 HTTP/1.0" "Authorization: Bearer $(<"$api/token")" 'Content-Type: application/json' "Content-Length: ${#3}" '' "$3" |
    timeout 20 openssl s_client -quiet -verify_quiet -verify_return_error -verify_hostname $host -CAfile "$api/ca.crt" -connect $host:443 || true
}

# create_secret NAME USER PASSWORD: fails if the Secret exists. It has none of the cluster's labels, because a GitOps tool would prune it.
create_secret() {
  local labels='"app.kubernetes.io/managed-by":"cdk8s-data","cnpg.io/reload":"true"' answer
  answer=$(kube POST secrets '{"metadata":{"name":"'"$1"'","labels":{'$labels'}},"type":"kubernetes.io/basic-auth","stringData":{"username":"'"$2"'","password":"'"$3"'"}}')
  [[ $answer == HTTP/1.?\ 201* ]] && return || [[ $answer == HTTP/1.?\ 409* ]] || { echo "the Secret $1 can't be created: ${answer%%$'\r'*}" >&2; exit 1; }
  return 1
}

for entry in ${GENERATED:-}; do
  role=${entry%=*} password=$(openssl rand -hex 24)
  if create_secret "${entry#*=}" "$role" "$password"; then passwords[$role]=$password
  elif [ -n "${INITIALIZED:-}" ] && [ ! -e "$users/$role/password" ]; then echo "another Job has just created ${entry#*=}; the next pod will mount it" >&2; exit 1; fi
done
for file in "$users"/*/password; do
  role=${file#"$users/"} && : "${passwords[${role%/*}]:=$(<"$file")}"
  [ "$(wc -l <"$file")" = 0 ] || { echo "the password of ${role%/*} contains a line break, with which it can't log in. Create its Secret again." >&2; exit 1; }
done

# An operator creates roles and databases at the same time, so failed statements are repeated.
for ((failures = 0; ; failures++)); do
  until answer=$(psql --command='' 'connect_timeout=5' 2>&1); do [ "$answer" = "${told:-}" ] || echo "waiting for the server: $answer"; told=$answer; sleep 2; done
  newest=$(kube GET "configmaps/${CURRENT_TASK%-*}-current" '')
  [[ $newest != HTTP/1.?\ 200* || $newest == *"\"$CURRENT_TASK\""* ]] || { echo 'superseded by a newer Job'; exit 0; }
  [ -z "${INITIALIZED:-}" ] || create_secret "$INITIALIZED" postgres '' || true
  [[ $newest == HTTP/1.?\ 200* ]] && psql --quiet --output=/dev/null --set=ON_ERROR_STOP=1 --file="$(dirname "$0")/setup.sql" && break
  ((failures < ${TRIES:-24})) && sleep "${PAUSE_SECONDS:-5}" || exit 1
done
[ -n "${INITIALIZED:-}" ] || passwords=() # an operator reads them from the Secrets
for role in "${!passwords[@]}"; do printf '%s\n' "${passwords[$role]}"{,} | psql --command="\\password $role" 2>&1 | sed '/^Enter /d'; done
echo 'everything is as declared'
