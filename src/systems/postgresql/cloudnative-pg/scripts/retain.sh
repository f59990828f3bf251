#!/usr/bin/env bash
# Keeps the PVCs of a Cluster of CloudNativePG when that is deleted, and hands them to the next Cluster of its name.
#
# The Cluster owns its PVCs, so they get the namespace as a second owner. But the operator adopts only PVCs without an owner, and would initialize the
# first of the others. So the Service of the primary is kept too: the operator does nothing while a Cluster doesn't own it. See reconcileRestoredCluster
# and serviceReconciler in its internal/controller.
#
# Guarantees:
# - A PVC is kept once it has data, and only while the Cluster has the annotation cdk8s-data/retain.
# - A new Cluster starts only with the PVC of the former primary, or from a backup if no PVC is left. The operator labels that PVC before it sends clients
#   to a new primary.
# - No PVC loses its second owner while a deleted Cluster is still its first.
# - It can be interrupted, and several runs can overlap.
#
# Environment:
#   CLUSTER    the cluster's name
#   INSTANCES  the number of instances for which a Job waits. A scheduled run has none, and waits only for an adoption
#   the variables of openssl-api.sh
set -euo pipefail

# shellcheck source=../../../../render/builtin/scripts/openssl-api.sh
. "${BASH_SOURCE%/*}/openssl-api.sh"

: "${PAUSE_SECONDS:=2}"
readonly NAMESPACE=/api/v1/namespaces/$api_namespace
readonly CLAIMS=$NAMESPACE/persistentvolumeclaims SERVICES=$NAMESPACE/services
# shellcheck disable=SC2153 # CLUSTER is in the environment
readonly SERVICE=$CLUSTER-rw KUBECTL="kubectl -n $api_namespace"
readonly DELETE_CLUSTER="$KUBECTL delete clusters.postgresql.cnpg.io $CLUSTER"
readonly KEPT='"kind":"Namespace"' OWNED='"kind":"Cluster"'
readonly PRIMARY='"cnpg.io/instanceRole":"primary"' DATA='"cnpg.io/pvcRole":"PG_DATA"' FILLED='"cnpg.io/pvcStatus":"ready"'

# The API server writes no spaces, and a field that an annotation quotes has backslashes. So these functions find fields as text, in one line for each object.
list() {
  api 200 GET "$1"
  printf '%s\n' "${api_answer//'{"metadata":{"name":'/$'\n"name":'}" | having '"name":' | having '"uid":'
}

having() {
  grep -F -- "$1" || true
}

lacking() {
  grep -vF -- "$1" || true
}

count() {
  grep -c . || true
}

# field KEY OBJECT: prints the first text with that key.
field() {
  [[ $2 =~ \"$1\":\"([^\"]*)\" ]] && echo "${BASH_REMATCH[1]}"
}

# Prints an object's owners, one on each line.
owners() {
  if [[ $1 =~ \"ownerReferences\":\[([^]]*)\] ]]; then
    echo "${BASH_REMATCH[1]//'},{'/$'}\n{'}"
  fi
}

# set_kept COLLECTION true|false: gives the objects of the input their second owner, or takes it away. Fails if one has changed since it was read.
set_kept() {
  local object wanted
  while read -r object; do
    [ -n "$object" ] || continue
    wanted=$({
      owners "$object" | lacking "$KEPT"
      if $2; then echo "$namespace_owner"; fi
    } | paste -sd,)
    api '200 404 409' PATCH "$1/$(field name "$object")" \
      "{\"metadata\":{\"resourceVersion\":\"$(field resourceVersion "$object")\",\"ownerReferences\":[$wanted]}}"
    [ "$api_status" = 200 ] || return 1
  done
}

# The functions below set `state`, to `done: `, `waiting: `, `adopting: ` or `refused: ` and a reason.

protect() {
  local filled
  filled=$(having "$OWNED" <<< "$claims" | having "$FILLED")
  state='waiting: an object has changed'
  if [[ $cluster != *'"cdk8s-data/retain":"true"'* ]]; then
    having "$OWNED" <<< "$claims" | having "$KEPT" | set_kept "$CLAIMS" false || return 0
    having "$KEPT" <<< "$service" | set_kept "$SERVICES" false || return 0
    state='done: the PVCs are deleted with the Cluster'
    return
  fi
  if [ -n "$filled" ]; then
    lacking "$KEPT" <<< "$service" | set_kept "$SERVICES" true || return 0
    lacking "$KEPT" <<< "$filled" | set_kept "$CLAIMS" true || return 0
  fi
  if (($(having "$DATA" <<< "$filled" | count) < ${INSTANCES:-0})); then
    state='waiting: not all instances have data yet'
  else
    state='done: the PVCs stay when the Cluster is deleted'
  fi
}

# The operator pauses longer after each refusal, up to 17 minutes, unless an object of the Cluster changes.
wake_operator() {
  api '200 404' PATCH "$SERVICES/$CLUSTER-r" "{\"metadata\":{\"annotations\":{\"cdk8s-data/handed-over\":\"$(date +%s)\"}}}"
}

hand_over() {
  local pods
  pods=$(list "$NAMESPACE/pods?labelSelector=cnpg.io/cluster=$CLUSTER,cnpg.io/podRole=instance")
  if [[ $pods == *"$OWNED"* ]]; then
    state='waiting: the pods of the former Cluster still exist'
  elif [[ -z $claims && $cluster == *'"volumeSnapshots":{'* ]]; then
    # The plugin refuses a base backup if the cluster has later ones, but has no part in the restore of a snapshot.
    state="refused: the cluster had data, which may be newer than restore.snapshot. To restore its backups, run $DELETE_CLUSTER, and apply the program"
    state+=" without snapshot. To start from that snapshot, run $KUBECTL delete service $SERVICE"
  elif [[ -z $claims && $cluster == *'"bootstrap":{"recovery":'* ]]; then
    api '200 404 409' DELETE "$SERVICES/$SERVICE" "{\"preconditions\":{\"uid\":\"$(field uid "$service")\"}}"
    wake_operator
    state='waiting: no PVC is left, so the cluster starts from a backup'
  elif [ -z "$claims" ]; then
    state="refused: the cluster had data, but its PVCs are gone. To restore it, run $DELETE_CLUSTER, and apply the program with restore."
    state+=" To start empty, run $KUBECTL delete service $SERVICE"
  elif (($(having "$DATA" <<< "$claims" | having "$PRIMARY" | count) != 1)); then
    state="refused: the PVC of the former primary is gone or unknown, and a standby may lack commits. To continue with the data of one PVC, give only that"
    state+=" the label: $KUBECTL label pvc <name> cnpg.io/instanceRole=primary --overwrite"
  else
    state='adopting: the operator gets the PVCs of the former Cluster'
    having "$KEPT" <<< "$claims" | set_kept "$CLAIMS" false || return 0
    # The operator adopts only once, so its cache must have all PVCs by then.
    sleep "$PAUSE_SECONDS"
    having "$KEPT" <<< "$service" | set_kept "$SERVICES" false || return 0
    wake_operator
  fi
}

# Someone has deleted the Service, or the Cluster came back before Kubernetes had removed the former one from the owners.
refuse_started_cluster() {
  state="refused: the Cluster has started without the PVCs of the former one. Run $DELETE_CLUSTER, wait until its pods are gone, and apply again."
  lacking "$KEPT" <<< "$service" | set_kept "$SERVICES" true || true
  if [[ $cluster == *"\"targetPrimary\":\"$CLUSTER-1\""* && $left == *"\"name\":\"$CLUSTER-1\""* ]]; then
    api '200 404' PATCH "$CLAIMS/$CLUSTER-1" '{"metadata":{"labels":{"cnpg.io/instanceRole":null,"role":null}}}'
    state+=" The operator has initialized the PVC $CLUSTER-1, and moved its data to the folder pgdata_<time>. Before you apply, move that back, or delete this PVC if another one has the data."
  fi
}

inspect() {
  api '200 404' GET "/apis/postgresql.cnpg.io/v1/namespaces/$api_namespace/clusters/$CLUSTER"
  # The owners of the Cluster would come before its own uid.
  cluster=$(sed -E 's/"ownerReferences":\[[^]]*\]//' <<< "$api_answer")
  if [[ $api_status = 404 || $cluster == *'"deletionTimestamp":'* ]]; then
    state='waiting: the Cluster does not exist'
    return
  fi
  service=$(list "$SERVICES?fieldSelector=metadata.name=$SERVICE")
  claims=$(list "$CLAIMS?labelSelector=cnpg.io/cluster=$CLUSTER" | lacking '"deletionTimestamp":')
  left=$(lacking "$OWNED" <<< "$claims" | having "$KEPT")
  if [ -n "$(printf '%s\n' "$service" "$claims" | having "$OWNED" | lacking "$(field uid "$cluster")")" ]; then
    state='waiting: Kubernetes still deletes the former Cluster'
  elif [[ -n $left && ($cluster == *'"targetPrimary":'* || $cluster == *'"reason":"BootstrapCompleted"'*) ]]; then
    refuse_started_cluster
  elif [[ -n $service && $service != *"$OWNED"* ]]; then
    hand_over
  elif [[ $state == adopting:* && (-z $service || -n $(lacking "$OWNED" <<< "$claims")) ]]; then
    return
  elif [ -z "$service" ]; then
    wake_operator
    state='waiting: the operator has not created the Service yet'
  else
    protect
  fi
}

api 200 GET "$NAMESPACE"
namespace_owner="{\"apiVersion\":\"v1\",$KEPT,\"name\":\"$api_namespace\",\"uid\":\"$(field uid "$api_answer")\"}"

state='' logged=''
while true; do
  inspect
  [ "$state" = "$logged" ] || echo "$state"
  logged=$state
  case $state in
    done:*) exit 0 ;;
    waiting:*) [ -n "${INSTANCES:-}" ] || exit 0 ;;
    refused:*) [ -n "${INSTANCES:-}" ] || exit 1 ;;
  esac
  sleep "$PAUSE_SECONDS"
done
