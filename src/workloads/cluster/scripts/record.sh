#!/usr/bin/env bash
# Task that records that a cluster has served, so that it does not open empty later. Running it again changes nothing.
#
# Guarantees:
# - The record appears only after a server is Ready, so it never blocks the first start.
# - The task asks only the Kubernetes API, so no NetworkPolicy of the servers has to admit it.
#
# Environment: SERVICE, the name of the clients' Service; USES_SSL_CLIENT, set in an image without openssl; the other variables as in
# initialized.sh, task.sh and openssl-api.sh.
set -euo pipefail

: "${API_TRIES:=3}" # the other tasks of a shared Job wait meanwhile
: "${PAUSE_SECONDS:=1}"
: "${WAIT_SECONDS:=86400}" # a Job that has given up would leave the cluster without its record

# shellcheck source=../../../render/builtin/scripts/task.sh
. "${BASH_SOURCE%/*}/task.sh"
# shellcheck source=../../../render/builtin/scripts/openssl-api.sh
. "${BASH_SOURCE%/*}/openssl-api.sh"
# shellcheck source=../../../render/builtin/scripts/ssl-client.sh
[ -z "${USES_SSL_CLIENT:-}" ] || . "${BASH_SOURCE%/*}/ssl-client.sh"
# shellcheck source=initialized.sh
. "${BASH_SOURCE%/*}/initialized.sh"

has_ready_server() {
  api 200 GET "/apis/discovery.k8s.io/v1/namespaces/$api_namespace/endpointslices?labelSelector=kubernetes.io/service-name=$SERVICE"
  if [[ $api_answer != *'"ready":true'* ]]; then
    tell 'waiting: no server is Ready'
    return 1
  fi
}

until_done has_ready_server
record_data
