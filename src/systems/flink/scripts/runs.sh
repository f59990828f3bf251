# shellcheck shell=bash
# Finds the state that a new run begins with, and removes results that keep leaders from trying again. Sourced by keep-run.sh, which sets the variables.

# The last checkpoint or savepoint of all runs. A complete one has a file _metadata.
newest_state() {
  local files paths
  files=$(store_files "$STATE/checkpoints/*/chk-*/_metadata" "$STATE/savepoints/*/savepoint-*/_metadata" "$STATE/savepoints/savepoint-*/_metadata") || return
  [ -n "$files" ] || return 0
  mapfile -t paths <<<"$files"
  files=$(store_times "${paths[@]}") || return
  # If several have the same time, it is the savepoint, because a job is stopped with it, or else the checkpoint with the highest number.
  awk '{
    number = $2
    if (sub(/.*\/chk-/, "", number)) number += 0; else number = 1e18
    if ($1 > time || ($1 == time && number > highest)) { time = $1; highest = number; path = $2 }
  } END { sub(/\/_metadata$/, "", path); print path }' <<<"$files"
}

# Whether leaders of another run may still complete a checkpoint.
others_lead() {
  local pods="app.kubernetes.io/name=flink,app.kubernetes.io/instance=$PROCESSOR,app.kubernetes.io/component=leader,job-name!=$LEADERS"
  ask_api "/api/v1/namespaces/$NAMESPACE/pods" --get --data-urlencode "labelSelector=$pods" --data-urlencode 'fieldSelector=status.phase!=Succeeded,status.phase!=Failed' --data limit=1
  if [ "$status" != 200 ]; then
    tell "the API server answers $status for the list of pods. If it is 403, the service account needs the permission to list them"
  elif grep -q '"items" *: *\[ *\]' <<<"$answer"; then
    return 1
  else
    tell "waiting until pod $(text_of name) of the previous run has ended. If its Job still exists, delete the Job"
  fi
}

# Creates the ConfigMap with the last state of the previous run, unless the Job of `upgrade` has created it. Fails while that state is unknown.
record_newest_state() {
  local path
  if recorded; then return 0; fi
  [ "$status" = 404 ] || return 1
  if others_lead; then return 1; fi
  path=$(newest_state) || return 1
  if [ -z "$path" ]; then
    tell "restoreFrom is declared, but $STATE contains no checkpoint or savepoint. If this is the first run, remove restoreFrom"
    return 1
  fi
  if record "$path"; then
    tell "this run begins with $path"
  else
    tell "the API server answers $status for the new ConfigMap $RECORD. If it is 403, the service account needs the permission to create ConfigMaps"
    return 1
  fi
}

# Deletes the result of a failed start, so that the leaders start the job again. Flink keeps the result of each job that ended, so that no standby leader
# runs it again, and does the same if the start failed. The result stays if the job had checkpoints, because another start would not use them.
forget_failed_start() {
  local found states
  found=$(store_files "$STATE/ha/job-result-store$HA_ID/*.json" "$STATE/ha/application-result-store$HA_ID/*.json") || return
  # The leaders process files that are marked as dirty.
  mapfile -t found < <(grep -vE '^$|_DIRTY\.json$' <<<"$found")
  ((${#found[@]} > 0)) || return 0
  states=$(store_text "${found[@]}") || return
  # `status` belongs to a job, `state` to the application.
  states=$(grep -oE '"application-(status|state)" *: *"[A-Z]+"' <<<"$states")
  if ! grep -q '"FAILED"' <<<"$states" || grep 'status' <<<"$states" | grep -qv '"FAILED"'; then return 0; fi
  states=$(store_files "$STATE/checkpoints/$JOB_ID/chk-*/_metadata") || return
  if [ -n "$states" ]; then
    tell "the job has failed permanently. To continue from its last checkpoint, write restoreFrom: Savepoint.named('<new name>')"
    return 0
  fi
  store_delete "${found[@]}" && echo 'the last start of the job failed, and the leaders try again'
}
