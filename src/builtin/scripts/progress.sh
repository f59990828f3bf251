# Defines the test whether a command makes progress. The liveness probe and stalled.sh use it.
# PROGRESS_FILE: the file that the command touches. Without the file, the command is not watched yet. RUN_STALLED_SECONDS: the longest pause.
progresses() {
  last=$(stat -c %Y "$PROGRESS_FILE" 2> /dev/null) || return 0
  pause=$(($(date +%s) - last))
  [ "$pause" -gt "$RUN_STALLED_SECONDS" ] || return 0
  echo "$PROGRESS_FILE was not touched for $pause s" >&2
  return 1
}
