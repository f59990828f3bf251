#!/usr/bin/env bash
# Deletes all Jobs of this task except the one that was applied last. That may be this Job.
#
# The name of a Job ends with a hash of its content, and kubectl apply does not run a finished Job again. So a return to an earlier declaration only has
# an effect if the Job of that declaration is gone.
#
# Guarantee: the Job that was applied last is never deleted. The Jobs are listed before its name is read, and an apply writes the name before the Job.
#
# Environment: CURRENT_TASK (the name of this Job), CURRENT_MAP (the ConfigMap with the name of the Job that was applied last), TASK_JOBS (a label
# selector for the Jobs of this task); the variables of openssl-api.sh.
set -euo pipefail

# shellcheck source=openssl-api.sh
. "$(dirname "${BASH_SOURCE[0]}")/openssl-api.sh"

# Prints the names of this task's Jobs that occur in the last answer.
jobs_in_answer() {
  grep -oE "\"${CURRENT_TASK%-*}-[0-9a-f]{10}\"" <<< "$api_answer" | tr -d '"' | sort -u || true
}

is_current() {
  api 200 GET "$CONFIG_MAPS/$CURRENT_MAP"
  [[ $api_answer == *"\"$1\""* ]]
}

# Without the policy, the pods of the Job would keep running.
delete_unless_current() {
  if ! is_current "$1"; then
    api '200 202 404' DELETE "$JOBS/$1?propagationPolicy=Background"
    echo "deleted the Job $1 of another declaration"
  fi
}

api 200 GET "$JOBS?labelSelector=$TASK_JOBS"
for job in $(jobs_in_answer); do
  if [ "$job" != "$CURRENT_TASK" ]; then
    delete_unless_current "$job"
  fi
done
delete_unless_current "$CURRENT_TASK"
