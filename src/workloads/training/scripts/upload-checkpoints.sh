# shellcheck shell=sh disable=SC2034,SC2154
# Keeps RUN_CHECKPOINT_STORE equal to a complete state of the local CHECKPOINT_DIR. It follows buckets.sh and watch-checkpoints.sh, and precedes run.sh.

# upload_checkpoints LIST: uploads the changes, if list_checkpoints still prints this list. It uploads a copy, because the trainer continues.
upload_checkpoints() (
  list_files "$CHECKPOINT_DIR" > "$lists/current" || exit
  added_lines "$lists/stored" "$lists/current" | paths > "$lists/changed"
  paths < "$lists/stored" > "$lists/stored-paths"
  paths < "$lists/current" > "$lists/current-paths"
  added_lines "$lists/current-paths" "$lists/stored-paths" > "$lists/removed"
  finish_upload || exit
  [ -s "$lists/changed" ] || [ -s "$lists/removed" ] || exit 0
  trap 'rm -rf "$lists/copy"' EXIT
  mkdir -p "$lists/copy" && copy_files "$CHECKPOINT_DIR" "$lists/copy" -RP < "$lists/changed" || exit
  [ "$(list_checkpoints)" = "$1" ] || exit
  rclone copy --links "$lists/copy" "$RUN_CHECKPOINT_STORE.upload/files" || exit
  # rclone stores a link under another name.
  while IFS= read -r file; do
    printf '%s\n' "$file" "$file.rclonelink"
  done < "$lists/removed" | rclone rcat "$RUN_CHECKPOINT_STORE.upload/removed" || exit
  mv "$lists/current" "$lists/stored" && finish_upload && echo "stored the checkpoints in ${RUN_CHECKPOINT_STORE##*:}"
)

# The folder is also complete if the trainer has ended by itself.
upload_last_checkpoints() {
  wait "$watcher"
  if [ "$code" -ne 0 ] && [ -z "$was_at_rest" ]; then
    echo "the trainer may have been writing a checkpoint, so ${RUN_CHECKPOINT_STORE##*:} keeps the previous one" >&2
  elif ! upload_checkpoints "$(list_checkpoints)"; then
    echo "error: can't store $CHECKPOINT_DIR in ${RUN_CHECKPOINT_STORE##*:}" >&2
    [ "$code" -ne 0 ] || code=1
  fi
}

list_files "$CHECKPOINT_DIR" > "$lists/stored" || exit 1
on_checkpoint="$on_checkpoint upload_checkpoints" on_end="$on_end upload_last_checkpoints"
