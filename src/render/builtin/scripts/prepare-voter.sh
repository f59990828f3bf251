#!/usr/bin/env bash
# Prepares a member of a component that bootstraps its system: it restores the record of the bootstrap, and then runs prepare.sh.
#
# Guarantees:
# - A member whose volume shows that the system was bootstrapped creates the ConfigMap $FOUNDING_MARKER if it is missing, as it is after the loss of the
#   Kubernetes cluster. Without the ConfigMap, the first member would bootstrap a second system when its volume is replaced.
# - A member with data starts even if the API server does not answer. It tries again at its next start.
#
# Environment: JOINED_FILES, a pattern of files that are not empty if the member has been part of the system; the variables of prepare.sh.
set -euo pipefail

: "${MEMBER_DIR:=/run/member}"
export TMPDIR=$MEMBER_DIR # the root file system is read-only
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=kube-api.sh
. "$here/kube-api.sh"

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

# The ConfigMap has no token, so no member takes it for the record of its own, unfinished bootstrap.
restore_marker() {
  local path=/api/v1/namespaces/$NAMESPACE/configmaps body=$MEMBER_DIR/marker.json
  printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","labels":{%s}},"immutable":true}' \
    "$(json_text "$FOUNDING_MARKER")" "$(json_labels "${FOUNDING_LABELS:-}")" > "$body"
  KUBE_API_TRIES=1 kube_post "$path" "$body"
  case $kube_status in
    201) echo "ConfigMap $NAMESPACE/$FOUNDING_MARKER was missing, and is created again" ;;
    409) ;;
    *) echo "warning: ConfigMap $NAMESPACE/$FOUNDING_MARKER can't be checked (answer: $kube_status). Replace no volume while it is missing" >&2 ;;
  esac
}

if was_bootstrapped; then
  restore_marker
fi
exec bash "$here/prepare.sh"
