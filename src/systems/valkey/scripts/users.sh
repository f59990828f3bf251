#!/usr/bin/env bash
# Creates the Secrets with the passwords of a Valkey cluster. Runs as a Job, because manifests must not contain passwords.
#
# Guarantees:
# - Afterwards the administrator and each user of $USERS has a Secret. Existing Secrets are never changed.
# - The administrator's password is random. That of a user is the SHA-256 of `<user>:<administrator's password>`, which the servers calculate too.
#
# Environment: as in passwords.sh, and CLUSTER (the cluster's name), USERS (the users without `passwordSecret`, separated by spaces).
set -euo pipefail

# shellcheck source=../../../render/builtin/scripts/passwords.sh
. "${BASH_SOURCE%/*}/passwords.sh"

ADMIN_SECRET=$CLUSTER-admin-password

# shellcheck disable=SC2154 # kube_get sets kube_status and kube_body
read_admin_password() {
  kube_get "/api/v1/namespaces/$NAMESPACE/secrets/$ADMIN_SECRET"
  if [ "$kube_status" != 200 ]; then
    fail "secret $NAMESPACE/$ADMIN_SECRET can't be read ($kube_status)"
  fi
  admin_password=$(json_string password "$kube_body" | base64 -d)
  # A user could guess a short password from its own. Other characters would need quoting in the servers' files.
  if [[ ! $admin_password =~ ^[A-Za-z0-9]{32,}$ ]]; then
    fail "secret $NAMESPACE/$ADMIN_SECRET: the key password must have 32 or more letters and digits"
  fi
}

derived_password() {
  printf %s "$1:$admin_password" | sha256sum | cut -c-64
}

create_password_secret "$ADMIN_SECRET" "$(random_password)"
read_admin_password
for user in ${USERS:-}; do
  create_password_secret "$CLUSTER-$user-password" "$(derived_password "$user")"
done
