#!/usr/bin/env bash
# Creates the Secrets with the passwords, because manifests must not contain them. Existing Secrets are never changed.
# The administrator's password is random. That of a user is the SHA-256 of `<user>:<administrator's password>`, which the servers calculate too.
#
# Environment: CLUSTER (the cluster's name), USERS (names, separated by blanks), NAMESPACE, RUN (a folder in memory), TOKEN (a file).
set -euo pipefail
: "${RUN:=/run/task}" "${TOKEN:=/var/run/secrets/kubernetes.io/serviceaccount/token}"

# secrets PATH [OPTION...]: one request, because the Job repeats a failed run. The wget of Alpine verifies the server with /etc/ssl/cert.pem.
secrets() { timeout 30 wget -q -Y off -O - --header "Authorization: Bearer $(<"$TOKEN")" "${@:2}" "https://kubernetes.default.svc/api/v1/namespaces/$NAMESPACE/secrets$1"; }

# create USER: the password is the hash of the standard input. The Secret lacks the workload's labels, because GitOps tools would prune it.
create() {
  printf '{"metadata":{"name":"%s","labels":{"app.kubernetes.io/managed-by":"cdk8s-data"}},"stringData":{"password":"%s"}}' "$CLUSTER-$1-password" "$(sha256sum | cut -c-64)" >"$RUN/secret"
  error=$(secrets '' --header 'Content-Type: application/json' --post-file "$RUN/secret" 2>&1 >/dev/null) || [[ $error == *' 409 '* ]] || { echo "$CLUSTER-$1-password: $error"; exit 1; }
}

head -c 64 /dev/urandom | create admin
admin=$(secrets "/$CLUSTER-admin-password" | sed -n 's/.*[ {,]"password": *"\([^"]*\)".*/\1/p' | base64 -d)
[[ $admin =~ ^[A-Za-z0-9]{32,}$ ]] || { echo "$CLUSTER-admin-password: the key password must have 32 or more letters and digits"; exit 1; }
for user in ${USERS:-}; do printf %s "$user:$admin" | create "$user"; done
