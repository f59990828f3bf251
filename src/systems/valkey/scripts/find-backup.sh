#!/usr/bin/env bash
# Writes the record from which a primary with an empty volume learns whether the cluster had data (empty-volume.sh). After the loss of the Kubernetes
# cluster only the store shows that, and only the ServiceAccount of the backups is known to have access to it.
#
# Guarantees:
# - Until the cluster serves, the record has the name of the newest complete backup, or `none`.
# - It is also `none` if the word of initializeAgain is new. The store has the word before that answer is given, so no word permits two starts.
# - A store that can't be read gives no answer, because a new Kubernetes cluster often lacks access at first. The script keeps trying.
# - As soon as the cluster serves, the record says that it has data, and that the word is used. That needs no access to the store.
#
# Environment:
#   RCLONE, BACKUPS   the program, and the folder of the backups
#   FOLDER_OWNER      the cluster's name in the record of the folder's owner
#   INITIALIZE_AGAIN  the word of initializeAgain, if the program has one
#   SERVICE           the address of the cluster, with its port
#   INITIALIZED_MAP   the ConfigMap
#   QUESTION          the key of the answer, which depends on the folder and the word, so that the Job of an older declaration can't overwrite it
set -euo pipefail

# shellcheck source=../../../render/builtin/scripts/openssl-api.sh
. "${BASH_SOURCE%/*}/openssl-api.sh"
# shellcheck source=../../../workloads/cluster/scripts/store.sh
. "${BASH_SOURCE%/*}/store.sh"
# shellcheck source=../../../workloads/cluster/scripts/folder-owner.sh
. "${BASH_SOURCE%/*}/folder-owner.sh"
# shellcheck source=../../../workloads/cluster/scripts/installation.sh
. "${BASH_SOURCE%/*}/installation.sh"
# shellcheck source=../../../workloads/cluster/scripts/newest-backup.sh
. "${BASH_SOURCE%/*}/newest-backup.sh"
# shellcheck source=../../../workloads/cluster/scripts/initialized.sh
. "${BASH_SOURCE%/*}/initialized.sh"

: "${PAUSE_SECONDS:=3}"

# The Service leads only to Ready pods. An accepted connection would not be enough, because the proxy of a mesh accepts all of them.
is_serving() {
  local answer
  answer=$(printf 'PING\r\nQUIT\r\n' | timeout 5 openssl s_client -quiet -connect "$SERVICE" 2> /dev/null) || true
  [[ $answer == -NOAUTH* ]]
}

answered=no
until is_serving; do
  if [ "$answered" = yes ]; then
    sleep "$PAUSE_SECONDS"
  elif find_newest_backup; then
    record "$QUESTION" "$newest"
    answered=yes
    echo 'waiting until the cluster serves'
  else
    sleep "$PAUSE_SECONDS"
  fi
done

record_data
