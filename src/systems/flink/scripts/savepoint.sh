#!/usr/bin/env bash
# Stops the job with a savepoint, and stores the path of the savepoint in a ConfigMap. It runs as a Job; running it again changes nothing.
#
# Guarantees:
# - The ConfigMap $RECORD is created once, after the job has stopped, and never changed. While it is missing, the next run does not start.
# - Each savepoint is requested once. The id of the request is derived from $RECORD, and the leader knows it until it ends, so that a restarted script
#   finds the request of the previous one. Only after a failed savepoint the script sends another request, with the next id.
# - It does not stop the next run, whose leaders have the same address and may start while this script still waits.
# - The script exits with 1 if another attempt may help, and with 3 if the job ended in another way.
#
# Environment
#   REST       the address of the leaders, http://fraud-rest.streams.svc:8081
#   TARGET     the folder for the savepoint
#   JOB_ID     the id of the job, if it is known for the version of Flink
#   RECORD     the ConfigMap; NAMESPACE, its namespace
#   WAIT_SECONDS (1800): the longest wait for a running job and for the savepoint; PAUSE_SECONDS (1)
set -euo pipefail

: "${WAIT_SECONDS:=1800}"
: "${PAUSE_SECONDS:=1}"
# shellcheck source=record.sh
. "$(dirname "${BASH_SOURCE[0]}")/record.sh"
trap 'rm -f "$body"' EXIT

refuse() {
  echo "refused: $*" >&2
  exit 3
}

# Finds the only job of the leaders. $job is its id, and $state its state.
find_job() {
  ask "$REST/jobs"
  [ "$status" = 200 ] || { tell "waiting: $REST answers $status"; return 1; }
  job=$(text_of id)
  state=$(text_of status)
  [ -n "$job" ] || { tell 'waiting: the leader has not started the job yet'; return 1; }
  [ "$job" = "${JOB_ID:-$job}" ] || { tell "waiting: job $job belongs to another run"; return 1; }
}

# Reads the progress of the request with the id $trigger. A new leader does not know the requests of the previous one.
look() {
  ask "$REST/jobs/$job/savepoints/$trigger"
  case $status in
    200) progress=$(text_of id) location=$(text_of location) ;;
    404) progress=NONE location='' ;;
    *) return 1 ;;
  esac
}

cause() {
  tr '\n' ' ' <<<"$answer" | grep -oE '"(stack-trace|class)" *: *"[^"]*' | tail -n 1 | cut -d '"' -f 4 | sed -E 's/\\[nt].*//' | cut -c 1-300 || true
}

# Makes one attempt, and succeeds when the savepoint is complete.
bring_about() {
  find_job || return 1
  look || { tell "waiting: the leader answers $status for the savepoint"; return 1; }
  case $progress in
    COMPLETED)
      if [ -n "$location" ]; then
        until record "$location"; do
          ((SECONDS < WAIT_SECONDS)) || refuse "the job has stopped with the savepoint $location, but the API server answers $status for the new ConfigMap $RECORD. If it is 403, the service account needs the permission to create ConfigMaps"
          sleep "$PAUSE_SECONDS"
        done
        echo "the job has stopped with the savepoint $location"
        return 0
      fi
      echo "the savepoint failed: $(cause)"
      number=$((number + 1))
      name_request
      ((number <= 20)) || { echo 'stopped after 20 failed savepoints' >&2; exit 1; }
      return 1
      ;;
    NONE) ;;
    *) tell 'waiting: the savepoint is in progress'; return 1 ;;
  esac
  case $state in
    RUNNING) ;;
    FINISHED | CANCELED | FAILED) refuse "the job is $state without this savepoint. Its last state is in $TARGET/..; continue from there with Savepoint.at" ;;
    *) tell "waiting: the job is $state"; return 1 ;;
  esac
  ask "$REST/jobs/$job/stop" --header 'Content-Type: application/json' --data "{\"drain\":false,\"targetDirectory\":\"$TARGET\",\"triggerId\":\"$trigger\"}"
  [ "$status" = 202 ] || { tell "waiting: the leader answers $status: $(cut -c 1-300 <<<"$answer")"; return 1; }
  echo "requested a savepoint of job $job in $TARGET"
  return 1
}

# Sets the id of the next request: 32 hexadecimal digits.
name_request() {
  trigger=$(printf '%s %s' "$RECORD" "$number" | md5sum | cut -c 1-32)
}

if recorded; then exit 0; fi
[ "$status" = 404 ] || exit 1
number=1
name_request
until bring_about; do
  ((SECONDS < WAIT_SECONDS)) || { echo "no savepoint after $WAIT_SECONDS s. If the job has stopped since then, its savepoint is in $TARGET; continue from there with Savepoint.at" >&2; exit 1; }
  sleep "$PAUSE_SECONDS"
  if recorded; then exit 0; fi
done
