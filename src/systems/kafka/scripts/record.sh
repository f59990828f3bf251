#!/usr/bin/env bash
# Task that records in a ConfigMap that the cluster has served, for empty-volume.sh. Running it again changes nothing.
#
# Guarantees:
# - The record appears only after a broker is Ready, so it never blocks the first start.
# - It has neither an owner nor the cluster's labels, so it outlives a deletion or a prune of the cluster.
# - The task asks only the Kubernetes API, so no operator's NetworkPolicy has to admit it.
#
# Environment: INITIALIZED_MAP, the ConfigMap's name; SERVICE, the Service of the clients; the other variables as in task.sh and openssl-api.sh.
set -euo pipefail

: "${API_TRIES:=3}" # the other tasks of the Job wait meanwhile
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=../../../render/builtin/scripts/task.sh
. "$here/task.sh"
# shellcheck source=../../../render/builtin/scripts/openssl-api.sh
. "$here/openssl-api.sh"

has_ready_broker() {
  api 200 GET "/apis/discovery.k8s.io/v1/namespaces/$api_namespace/endpointslices?labelSelector=kubernetes.io/service-name=$SERVICE"
  if [[ $api_answer != *'"ready":true'* ]]; then
    tell 'waiting: no broker is Ready'
    return 1
  fi
}

api '200 404' GET "$CONFIG_MAPS/$INITIALIZED_MAP"
if [ "$api_status" = 404 ]; then
  until_done has_ready_broker
  metadata="{\"name\":\"$INITIALIZED_MAP\",\"labels\":{\"app.kubernetes.io/managed-by\":\"cdk8s-data\"}}"
  api '201 409' POST "$CONFIG_MAPS" "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":$metadata,\"data\":{\"name\":\"$INITIALIZED_MAP\"}}"
fi
echo "the ConfigMap $INITIALIZED_MAP records that the cluster has data"
