#!/usr/bin/env bash
# Keeps a worker from starting while the leaders would run the job without the last checkpoint in its store. Leaders find their checkpoints only
# through a ConfigMap. If that is lost with the Kubernetes cluster, they begin without state or with an old savepoint, and report no error.
#
# Guarantees:
# - It ends when the store has no checkpoint of this run, or the leaders' counter is beyond the last one. Flink raises the counter before it writes a
#   checkpoint, so this holds after every crash. Without workers the job neither processes a record nor raises the counter.
# - If the leaders can use the store but this script can't read it, the worker starts with a warning.
#
# Arguments: STATE, HA_ID and JOB_ID as in keep-run.sh.
# Environment: as in flink-member.sh, and PAUSE_SECONDS (5).
set -uo pipefail

STATE=$1 HA_ID=$2 JOB_ID=$3
: "${PAUSE_SECONDS:=5}"
: "${MEMBER_DIR:=/run/member}"
# keep-run.sh uses the default folder at the same time.
export STORE_DIR=$MEMBER_DIR/store-at-start
for part in flink-member record store; do
  # shellcheck source=/dev/null
  . "$(dirname "${BASH_SOURCE[0]}")/$part.sh"
done
# shellcheck disable=SC2154 # record.sh sets $body
trap 'rm -f "$body"' EXIT

readonly CHECKPOINTS=$STATE/checkpoints/$JOB_ID
readonly POINTERS=${HA_ID##*/}-$JOB_ID-config-map
readonly STORE_TRIES=3

# Prints the highest number of a complete checkpoint of this run, or nothing.
last_checkpoint() {
  local files
  files=$(store_files "$CHECKPOINTS/chk-*/_metadata") || return
  sed -nE 's|.*/chk-([0-9]+)/_metadata$|\1|p' <<< "$files" | sort -n | tail -n 1
}

# Reads the leaders' ConfigMap into $answer. Workers may list ConfigMaps, but not get them.
# shellcheck disable=SC2154 # record.sh sets $status
read_pointers() {
  local namespace
  namespace=$(< "$SERVICE_ACCOUNT_DIR/namespace")
  ask_api "/api/v1/namespaces/$namespace/configmaps" --get --data-urlencode "fieldSelector=metadata.name=$POINTERS"
  if [ "$status" != 200 ]; then
    tell "waiting: the API server answers $status for the list of ConfigMaps"
    return 1
  fi
}

# The leaders create the ConfigMap after they have written the job to the store.
# shellcheck disable=SC2154 # record.sh sets $answer
leaders_use_store() {
  read_pointers && [[ $answer == *"\"$POINTERS\""* ]]
}

leaders_are_beyond() {
  local checkpoint=$1 counter
  read_pointers || return 1
  counter=$(text_of counter)
  if ((${counter:-0} > checkpoint)); then
    return 0
  fi
  tell "waiting: the store has checkpoint $checkpoint of this run, but the leaders have no record of it, as after the loss of the Kubernetes cluster." \
    "The job would lose that state. To continue from it, write restoreFrom: Savepoint.named('<new name>') and delete the Job of the present leaders." \
    "To begin without it, delete $CHECKPOINTS"
  return 1
}

failures=0
while true; do
  if checkpoint=$(last_checkpoint); then
    if [ -z "$checkpoint" ] || leaders_are_beyond "$checkpoint"; then
      exit 0
    fi
  elif leaders_use_store; then
    failures=$((failures + 1))
    if ((failures == STORE_TRIES)); then
      echo "warning: $CHECKPOINTS can't be listed, so it is unknown whether the job continues from its last checkpoint" >&2
      exit 0
    fi
  fi
  sleep "$PAUSE_SECONDS"
done
