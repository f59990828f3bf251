# shellcheck shell=sh disable=SC2034,SC2154
# Stores the files that a successful trainer has written to its working directory, which is lost with the pod. It follows file-lists.sh, and precedes run.sh.
# RUN_RESULTS: the run's folder in a volume or a bucket. Without it, such files fail the pod. RUN_SEVERAL_PODS: set if they share that folder.

list_working_files() {
  list_files . \( -name __pycache__ -o -name .cache -o -name '.*_cache' -o -name .venv -o -name site-packages -o -name '*.egg-info' \) -prune -o
}

note_working_files() {
  # Checkpoints that a trainer writes to a local folder named s3: would be lost with the pod. A file in their way makes the first one fail.
  case $CHECKPOINT_DIR in *://*) mkdir -p "${CHECKPOINT_DIR%/*/*}" && : > "${CHECKPOINT_DIR%/*}" ;; esac
  list_working_files > "$lists/before" || exit 1
}

keep_results() {
  if ! has_succeeded; then
    [ -n "$told" ] || case $CHECKPOINT_DIR in *://*)
      echo "If the trainer failed with 'Not a directory' for $CHECKPOINT_DIR, it can't write to a bucket: write localCopy: true." >&2
      ;;
    esac
    return 0
  fi
  if ! { list_working_files > "$lists/after" && added_lines "$lists/before" "$lists/after" | paths | regular_files . > "$lists/results"; }; then
    code=1
    return 0
  fi
  [ -s "$lists/results" ] || return 0
  results=$RUN_RESULTS/workdir${RUN_SEVERAL_PODS:+/$(uname -n)}
  if [ -z "$RUN_RESULTS" ]; then
    echo "error: these files of the working directory are lost with the pod. Declare output, or write them elsewhere below /tmp:" >&2
    # Another attempt would end in the same way.
    code=126
  elif store_files . "$results" "$lists/results"; then
    echo "stored these files of the working directory in ${results##*:}:" >&2
  else
    echo "error: can't store these files of the working directory in ${results##*:}:" >&2
    code=1
  fi
  head -n 20 "$lists/results" >&2
  [ "$(wc -l < "$lists/results")" -le 20 ] || echo "and $(($(wc -l < "$lists/results") - 20)) more" >&2
}

on_start="$on_start note_working_files" on_end="$on_end keep_results"
