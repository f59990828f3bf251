#!/usr/bin/env bash
# Enlarges the volumes of a StatefulSet while its pods run. A person runs this script, with kubectl:
#
#   grow-volumes.sh NAMESPACE STATEFULSET SIZE        grow-volumes.sh orders events-broker 200Gi
#
# Claims can grow if their class allows it, but the claim template of a StatefulSet can't be changed
# (https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/). So the script enlarges the claims and deletes the
# StatefulSet without its pods. When it is applied again with the new size, it adopts the running pods, because it only
# compares the pod template.
#
# Guarantees:
# - Nothing changes unless the API server accepts the new size for every claim, including claims that were left by an earlier
#   scale-in. Volumes never shrink.
# - The StatefulSet is only deleted when all volumes have the new size. Its pods and claims stay.
# - The script can be repeated at any time, and skips steps that are done.
#
# Environment: GROW_SECONDS (600), the time limit for the volumes. Required permissions: get and patch on claims, get and delete
# on StatefulSets.
set -euo pipefail

refuse() {
  echo "refused: $*" >&2
  exit 1
}

[ $# = 3 ] || refuse "got $# words, expected NAMESPACE STATEFULSET SIZE"
namespace=$1 set=$2 size=$3
[[ $size =~ ^[0-9]+([KMGTPE]i|[kMGTPE])?$ ]] || refuse "got the size $size, expected one as the manifests have it: 200Gi"

kube() {
  kubectl --namespace "$namespace" "$@"
}

template=$(kube get statefulset "$set" --output 'jsonpath={.spec.persistentVolumeClaimRetentionPolicy.whenDeleted} {.spec.volumeClaimTemplates[*].metadata.name}')
read -r kept volume more <<<"$template"
[ -z "$more" ] || refuse "$set has several volumes for each member ($volume $more), expected one"
[ "$kept" = Retain ] ||
  refuse "the claims of $set go with it (whenDeleted: ${kept:-none}); apply it with retain: true before, and take that back afterwards"

claims=$(kube get persistentvolumeclaims --output 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}' | grep -Ex -- "$volume-$set-[0-9]+") ||
  refuse "no claim $volume-$set-N in $namespace"

grow() {
  kube patch persistentvolumeclaim "$1" --patch "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"$size\"}}}}" "${@:2}"
}

for claim in $claims; do
  grow "$claim" --dry-run=server >/dev/null || refuse "$claim can't be $size large; nothing was changed"
done
for claim in $claims; do grow "$claim"; done

# Prints the claims with volumes that are smaller than wanted, and the reason if it is known.
smaller() {
  local claim
  for claim in $claims; do
    kube get persistentvolumeclaim "$claim" --output 'jsonpath={.metadata.name} {.status.capacity.storage} {.status.conditions[*].type}{"\n"}' || echo "$claim unknown"
  done | awk -v size="$size" '
    function bytes(quantity,    unit) {
      unit = quantity
      sub(/^[0-9.]+/, "", unit)
      return quantity * (unit ~ /i$/ ? 1024 : 1000) ^ index("kmgtpe", tolower(substr(unit, 1, 1) (unit == "" ? "-" : "")))
    }
    bytes($2) < bytes(size)'
}

deadline=$((SECONDS + ${GROW_SECONDS:-600}))
until waiting=$(smaller) && [ -z "$waiting" ]; do
  if ((SECONDS >= deadline)); then
    echo "$waiting" >&2
    refuse "these volumes are not $size yet; where the claim says FileSystemResizePending, restart its pod, one at a time. Then run this again"
  fi
  sleep 5
done

kube delete statefulset "$set" --cascade=orphan
echo "now apply the manifests that have $size: until then no member of $set that is lost comes back"
