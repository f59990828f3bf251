#!/usr/bin/env bash
# Runs several tasks in one pod, in turns: `tasks.sh topics users` runs topics.sh and users.sh of this folder.
#
# Guarantees:
# - A task that waits for the system, or that failed, does not delay the others. Each try of a task is short. It exits with
#   4 if it makes progress and is not done.
# - Only the newest Job works. Older Jobs exit with 0. A running pod reads the name of the newest Job with a delay of one or
#   two minutes. So after a wait all tasks run once more, because an older Job may have undone changes.
# - The Jobs of other declarations are deleted first, so that a return to one of them runs it again. If that fails, the tasks run anyway.
# - The tasks run from a copy, because a mounted ConfigMap changes while a pod runs.
# - SIGTERM is forwarded to the running task, so that it can clean up.
#
# It exits with 0 if all tasks are done; with 3 if all are done or failed (podFailurePolicy: FailJob); with 1 if no task has ended for
# WAIT_SECONDS (the Job retries).
#
# Environment: MEMBER_DIR (a writable folder); WAIT_SECONDS (1800: a task may wait until some members have restarted); the variables
# of task.sh, of replace-jobs.sh and of the tasks.
set -euo pipefail

here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=task.sh
. "$here/task.sh"

: "${WAIT_SECONDS:=1800}"
files=$MEMBER_DIR/files
mkdir -p "$files"
cp -L "$here"/* "$files"
printed=$MEMBER_DIR/printed
: >"$printed"

# Prefixes each line with the name of its task, and omits lines that the task has printed before.
report() {
  local line
  while IFS= read -r line; do
    line="$1: $line"
    ! grep -qxF -e "$line" "$printed" || continue
    echo "$line" | tee -a "$printed"
  done
}

run() {
  local code=0
  exec 3> >(report "$1")
  reporter=$!
  WAIT_SECONDS=0 bash "$files/$1.sh" >&3 2>&1 3>&- &
  running=$!
  exec 3>&-
  wait "$running" || code=$?
  wait "$reporter" # the pod may end next, and what is not printed by then is lost
  return "$code"
}

end_if_superseded() {
  if superseded; then echo "superseded by $(cat "$CURRENT_FILE"): nothing left to do"; exit 0; fi
}

running=''
trap '[ -z "$running" ] || { kill -TERM "$running" 2>/dev/null && wait "$running" "$reporter"; }; exit 143' TERM INT

refused=''

# Runs the tasks until each is done or failed. Fails if one had to wait.
pass() {
  local waiting=$* again task code waited=0
  refused=''
  while [ -n "$waiting" ]; do
    again=''
    for task in $waiting; do
      end_if_superseded
      code=0
      run "$task" || code=$?
      case $code in
        0) SECONDS=0 ;;
        3) refused+=" $task" ;;
        4) SECONDS=0 again+=" $task" ;;
        *) again+=" $task" ;;
      esac
    done
    waiting=$again
    if [ -n "$waiting" ]; then waited=1; give_up_in_time; pause; fi
  done
  return "$waited"
}

if [ -n "${CURRENT_MAP:-}" ] && ! API_TRIES=3 bash "$files/replace-jobs.sh"; then
  echo 'warning: the Jobs of other declarations remain. Delete them, or a return to an earlier declaration has no effect' >&2
fi
until pass "$@"; do :; done # after a wait an older Job may have undone something
end_if_superseded
[ -z "$refused" ] || refuse "${refused# }; see above. The other tasks are done"
echo 'everything is as declared'
