#!/usr/bin/env bash
# Lets the leaders of a run start their job: it records the state that the run begins with, and removes the result of a start that failed. It runs beside
# each worker, because neither the Job of the leaders nor their ConfigMap can be changed after the run has begun.
#
# Arguments
#   STATE      the folder of the processor in its store
#   HA_ID      `high-availability.cluster-id` of this run, and JOB_ID, the id of its job
#   PROCESSOR  its name, and LEADERS, the Job with the leaders of this run
#   RECORD     the ConfigMap that this run begins with, if it is to be created here
#
# Environment: as in flink-member.sh, and PAUSE_SECONDS (5)
set -uo pipefail

STATE=$1 HA_ID=$2 JOB_ID=$3 PROCESSOR=$4 LEADERS=$5 RECORD=${6:-}
: "${PAUSE_SECONDS:=5}"
for part in flink-member record store runs; do
  # shellcheck source=/dev/null
  . "$(dirname "${BASH_SOURCE[0]}")/$part.sh"
done
trap 'rm -f "$body"' EXIT
NAMESPACE=$(cat "$SERVICE_ACCOUNT_DIR/namespace")

# Waits, and ends the script if the worker has ended.
pause() {
  sleep "$PAUSE_SECONDS"
  kill -0 "$PPID" 2>/dev/null || exit 0
}

leader_answers() {
  timeout 5 bash -c ": <'/dev/tcp/$PROCESSOR-leader/6123'" 2>/dev/null
}

if [ -n "$RECORD" ]; then
  until record_newest_state; do pause; done
fi
# Reading an object store needs a Java process, for which a busy worker has no memory. When no leader has answered for a minute, the worker's tasks have
# ended. Until leaders have answered for two minutes in a row, the store is also read whenever they stop, because a failed start ends them within seconds.
case $STATE in file:*) patience=0 ;; *) patience=12 ;; esac
answered=0 missed=0 started=false
while true; do
  if leader_answers; then
    answered=$((answered + 1)) missed=0
    ((answered < 24)) || started=true
  elif ((missed >= patience)) || { ((answered > 0)) && ! $started; }; then
    forget_failed_start
    answered=0 missed=0
  else
    answered=0 missed=$((missed + 1))
  fi
  pause
done
