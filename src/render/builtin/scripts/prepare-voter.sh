#!/usr/bin/env bash
# Prepares a member of a component that bootstraps its system: it restores the record of the bootstrap, and then runs prepare.sh.
#
# Guarantees:
# - A member whose volume shows that the system was bootstrapped creates the ConfigMap $FOUNDING_MARKER if it is missing, as it is after the loss of the
#   Kubernetes cluster. Without the ConfigMap, the first member would bootstrap a second system when its volume is replaced.
# - A member with data starts even if the API server does not answer. It tries again at its next start.
# - The first member bootstraps only when all others have reported an empty volume, because one that has not started yet may have data. A majority is
#   enough after $REPORT_WAIT_SECONDS, so that a missing zone does not block an installation.
# - The log says that the system starts without data.
#
# Environment: the variables of prepare.sh, and
#   JOINED_FILES   a pattern of files that are not empty if the member has been part of the system
#   EMPTY_REPORTS  the ConfigMaps with which the other members report, in the order of their ordinals; unset: the first member does not wait
set -euo pipefail

: "${MEMBER_DIR:=/run/member}"
: "${REPORT_WAIT_SECONDS:=300}"
: "${REPORT_PAUSE_SECONDS:=2}"
export TMPDIR=$MEMBER_DIR # the root file system is read-only
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=kube-api.sh
. "$here/kube-api.sh"

config_maps=/api/v1/namespaces/$NAMESPACE/configmaps
ordinal=${HOSTNAME##*-}
read -r -a reports <<< "${EMPTY_REPORTS:-}"

# The decision `no` proves nothing, because a member also makes it if the record was left from a system whose volumes are gone.
was_bootstrapped() {
  local file
  if grep -qsxE 'yes|spent' "$FOUNDING_DIR/founding.decision"; then
    return 0
  fi
  for file in ${JOINED_FILES:-}; do
    if [ -s "$file" ]; then
      return 0
    fi
  done
  return 1
}

create_config_map() {
  local body=$MEMBER_DIR/config-map.json
  printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","labels":{%s}},"immutable":true}' \
    "$(json_text "$1")" "$(json_labels "${FOUNDING_LABELS:-}")" > "$body"
  kube_post "$config_maps" "$body"
}

# The ConfigMap has no token, so no member takes it for the record of its own, unfinished bootstrap.
restore_marker() {
  KUBE_API_TRIES=1 create_config_map "$FOUNDING_MARKER"
  case $kube_status in
    201) echo "ConfigMap $NAMESPACE/$FOUNDING_MARKER was missing, and is created again" ;;
    409) ;;
    *) echo "warning: ConfigMap $NAMESPACE/$FOUNDING_MARKER can't be checked (answer: $kube_status). Replace no volume while it is missing" >&2 ;;
  esac
}

# It also reports while the record exists, because a person may delete a leftover record after this member has started.
report_empty_volume() {
  local report=${reports[ordinal - 1]:-}
  if [ -z "$report" ]; then
    return
  fi
  create_config_map "$report"
  if [[ $kube_status != 201 && $kube_status != 409 ]]; then
    echo "refused: ConfigMap $NAMESPACE/$report can't be created (answer: $kube_status), and the first member may wait for it" >&2
    exit 1
  fi
}

# An error must not end the wait, because prepare.sh would bootstrap if its own request succeeded.
marker_is_missing() {
  kube_get "$config_maps/$FOUNDING_MARKER"
  if [[ $kube_status != 200 && $kube_status != 404 ]]; then
    echo "refused: ConfigMap $NAMESPACE/$FOUNDING_MARKER can't be read (answer: $kube_status), so it is unknown whether the cluster has data." \
      "403 means that the service account lacks get on it" >&2
    exit 1
  fi
  [ "$kube_status" = 404 ]
}

# Sets `silent` to the pods that have not reported.
find_silent_members() {
  local index
  silent=()
  for index in "${!reports[@]}"; do
    kube_get "$config_maps/${reports[index]}"
    if [ "$kube_status" != 200 ]; then
      silent+=("${HOSTNAME%-*}-$((index + 1))")
    fi
  done
}

enough_have_reported() {
  local members=$((${#reports[@]} + 1))
  if ((${#silent[@]} == 0)); then
    return 0
  fi
  ((SECONDS >= REPORT_WAIT_SECONDS && members - ${#silent[@]} > members / 2))
}

wait_for_reports() {
  local logged=''
  while marker_is_missing; do
    find_silent_members
    if enough_have_reported; then
      echo 'starting a new cluster without data. If this cluster had data, its volumes were not restored: see docs/tasks/lost-cluster.md'
      return
    fi
    if [ "${silent[*]}" != "$logged" ]; then
      logged=${silent[*]}
      echo "waiting: this volume is empty, and these pods have not started and may have data: $logged"
    fi
    sleep "$REPORT_PAUSE_SECONDS"
  done
}

trap 'exit 143' TERM # process 1 ignores a signal that it does not handle
if was_bootstrapped; then
  restore_marker
elif ((ordinal > 0)); then
  report_empty_volume
elif [ ! -s "$FOUNDING_DIR/founding.decision" ]; then
  wait_for_reports
fi
exec bash "$here/prepare.sh"
