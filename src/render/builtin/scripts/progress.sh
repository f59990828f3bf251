# The liveness probe of a command that touches PROGRESS_FILE when it makes progress. Without the file, the command is not watched yet.
# RUN_STALLED_SECONDS: the longest pause. While the probe fails, a second file tells stalled.sh why the kubelet stops the command.
last=$(stat -c %Y "$PROGRESS_FILE" 2> /dev/null) || exit 0
pause=$(($(date +%s) - last))
[ "$pause" -gt "$RUN_STALLED_SECONDS" ] || exec rm -f "$PROGRESS_FILE.stalled"
echo "$PROGRESS_FILE was not touched for $pause s" | tee "$PROGRESS_FILE.stalled"
exit 1
