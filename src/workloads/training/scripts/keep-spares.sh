# shellcheck shell=sh disable=SC2034,SC2154
# Keeps spare copies of the files that a trainer overwrites: the two newest, and that of the longest attempt, which is the best if the trainer doesn't resume.
# It follows watch-checkpoints.sh and upload-checkpoints.sh, and precedes run.sh.
#
# A copy is the folder <start of the attempt>-<seconds since then>, and counts if the file complete-<that name> is beside it. Stores keep these names.
spares=${RUN_CHECKPOINT_STORE:-$CHECKPOINT_DIR}.spare-$TRAINING_RUN${RUN_SEVERAL_PODS:+/$(uname -n)}

list_spares() {
  case $spares in :*) rclone_if_found lsf "$spares" ;; *) [ ! -d "$spares" ] || ls "$spares" ;; esac
}

remove_path() {
  case $1 in :*) rclone_if_found delete "$1" ;; *) rm -rf "$1" ;; esac
}

# Marks come first in the reversed order, so none outlasts its copy.
prune_spares() (
  entries=$(list_spares) || exit
  marks=$(for entry in $entries; do case $entry in complete-*) echo "$entry" ;; esac done)
  kept=$(echo "$marks" | sort | tail -n 2 && echo "$marks" | sort -t - -k 3 | tail -n 1)
  for entry in $(echo "$entries" | LC_ALL=C sort -r); do
    case $kept in *"${entry%/}"*) ;; *) remove_path "$spares/$entry" || exit ;; esac
  done
)

# A copy leaves the trainer room for two more checkpoints.
has_room() (
  case $spares in :*) exit 0 ;; esac
  bytes=0
  for size in $(printf '%s\n' "$fixed" | cut -d ' ' -f 4); do bytes=$((bytes + size)); done
  df -Pk "$CHECKPOINT_DIR" | { read -r _ && read -r _ _ _ free _ && [ "$free" -gt "$((3 * bytes / 1024))" ]; }
)

# Fails if the trainer has written meanwhile. An attempt that only fails at a broken file ends too soon to displace a copy.
keep_spare() {
  [ -n "$fixed" ] && [ "$fixed" != "$spared" ] && [ "$((now - spared_at))" -ge "$((CHECKPOINT_EVERY_SECONDS / 2))" ] || return 0
  spare=$attempt-$(printf %08d "$((now - attempt_at))")
  printf '%s\n' "$fixed" | paths | regular_files "$CHECKPOINT_DIR" > "$lists/spare" 2> /dev/null || return
  echo "complete-$spare" | tee "$lists/complete-$spare" > "$lists/mark"
  has_room && store_files "${RUN_CHECKPOINT_STORE:-$CHECKPOINT_DIR}" "$spares/$spare" "$lists/spare"
  copied=$?
  if [ -z "$RUN_CHECKPOINT_STORE" ] && [ "$(list_checkpoints)" != "$1" ]; then
    remove_path "$spares/$spare"
    return 1
  elif [ "$copied" -eq 0 ] && store_files "$lists" "$spares" "$lists/mark"; then
    spared=$fixed
    echo "kept a spare copy of the checkpoint in ${spares##*:}/$spare"
  else
    echo "error: can't keep a spare copy of the checkpoint in ${spares##*:}. A volume needs free space for three checkpoints." >&2
  fi
  spared_at=$now
  prune_spares || true
}

# The files that an attempt finds may be broken.
note_attempt() {
  attempt=$(date -u +%Y%m%dT%H%M%SZ) attempt_at=$(date +%s)
  spared=$(with_fixed_names list_files "$CHECKPOINT_DIR" 2> /dev/null) spared_at=$attempt_at
}

# Of several pods, another one may still be writing.
end_spares() {
  if ! has_succeeded; then
    [ -n "$told" ] || [ -z "$(list_spares)" ] || echo "If the checkpoint is broken, or worse than an earlier one, continue from a copy in ${spares##*:}" >&2
  elif [ -z "$RUN_SEVERAL_PODS" ]; then
    wait "$watcher"
    remove_path "$spares"
  fi
}

on_start="note_attempt $on_start" on_checkpoint="$on_checkpoint keep_spare" on_end="$on_end end_spares"
