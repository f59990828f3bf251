#!/usr/bin/env bash
# Deletes the old volume snapshots of a cluster, with their Backups.
#
# Guarantees:
# - The newest complete backup stays, however old it is, and so does each later one.
# - Each request for snapshots has the selector, so those of other clusters are neither read nor deleted.
#
# Environment: SELECTOR (the label of the cluster's snapshots), KEEP_DAYS.
set -euo pipefail
# shellcheck source=../../../../render/builtin/scripts/openssl-api.sh
. "${BASH_SOURCE%/*}/openssl-api.sh"

readonly SNAPSHOTS="/apis/snapshot.storage.k8s.io/v1/namespaces/$api_namespace/volumesnapshots?labelSelector=${SELECTOR:?}"
readonly BACKUPS=/apis/postgresql.cnpg.io/v1/namespaces/$api_namespace/backups
readonly BACKUP_LABEL=cnpg.io/backupName

# Prints each text that a key has in the answer. JSON within an annotation doesn't match, because its quotes are escaped.
values_of() {
  { grep -o "\"$1\":\"[^\"]*\"" <<< "$api_answer" || true; } | cut -d '"' -f 4
}

# Whether the answer has a backup that can be restored. The operator writes the end time when all its snapshots are ready.
is_complete() {
  [[ $api_answer == *'"cnpg.io/backupEndTime":"'* && $api_answer == *'"cnpg.io/pvcRole":"PG_DATA"'* &&
    $api_answer != *'"readyToUse":false'* && $api_answer != *'"deletionTimestamp":"'* ]]
}

declare -A taken_at
newest_complete=0
api 200 GET "$SNAPSHOTS"
for backup in $(values_of "$BACKUP_LABEL" | sort -u); do
  api 200 GET "$SNAPSHOTS,$BACKUP_LABEL=$backup"
  created=$(values_of creationTimestamp | sort | tail -n 1)
  [ -n "$created" ] || continue
  taken_at[$backup]=$(date -d "$created" +%s)
  if is_complete && ((taken_at[$backup] > newest_complete)); then
    newest_complete=${taken_at[$backup]}
  fi
done

expired_before=$(($(date +%s) - KEEP_DAYS * 86400))
for backup in "${!taken_at[@]}"; do
  if ((taken_at[$backup] < expired_before && taken_at[$backup] < newest_complete)); then
    # The snapshots go last, so that the next run finds an interrupted deletion.
    api '200 202 404' DELETE "$BACKUPS/$backup"
    api 200 DELETE "$SNAPSHOTS,$BACKUP_LABEL=$backup"
    echo "deleted $backup"
  fi
done
