# Starts the watch over the progress, before run.sh starts the command of a pod.
# RUN_STALLED_FROM_START: set if the time until the first progress is limited too.
# A container that restarts in its pod finds the old files.
rm -f "$PROGRESS_FILE" "$PROGRESS_FILE.stalled"
[ -z "$RUN_STALLED_FROM_START" ] || : > "$PROGRESS_FILE"
# The kubelet stops a stalled command with SIGTERM. The exit code 143 is not counted, so the pod would run again without end. 110 is the number of ETIMEDOUT.
# A shell has only one trap for its exit, so this one also does the work of the trap in trial.sh.
trap 'case $? in 0) [ -z "$RUN_RANKING" ] || rank || exit 1 ;; 143) [ ! -e "$PROGRESS_FILE.stalled" ] || exit 110 ;; esac' EXIT
