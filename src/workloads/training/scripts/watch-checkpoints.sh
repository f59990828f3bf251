# shellcheck shell=sh disable=SC2034,SC2154
# Calls the functions in on_checkpoint when CHECKPOINT_DIR is complete, with the output of list_checkpoints. It follows file-lists.sh, and precedes the scripts with those functions.
# RUN_CHECKPOINT_SECONDS: the longest time that the trainer needs for a checkpoint.
#
# A trainer may overwrite its checkpoint in place, write it as many files, and die in between. So the folder only counts as complete if it has rested for longer than a
# checkpoint takes. Logs grow at any time, and don't disturb the rest.

# without_logs COMMAND...: appends the expression of find that omits logs.
without_logs() {
  "$@" \( -name '*.log' -o -name '*log*.txt' -o -name '*.out' -o -name '*.csv' -o -name '*.jsonl' -o -name '*tfevents*' -o -name wandb -o -name mlruns \) -prune -o
}

# Also omits the names with the number of a step, which the next checkpoint doesn't overwrite.
with_fixed_names() {
  without_logs "$@" \( -iname '*step*[0-9]*' -o -iname '*epoch*[0-9]*' -o -iname '*iter*[0-9]*' -o -iname '*checkpoint[-_][0-9]*' -o -iname '*ckpt[-_][0-9]*' -o ! -name '*[!0-9]*' \) -prune -o
}

# On a volume, numbered checkpoints need no copy.
watched=${RUN_CHECKPOINT_STORE:+without_logs}
: "${watched:=with_fixed_names}"

list_checkpoints() {
  "$watched" list_files "$CHECKPOINT_DIR" 2> /dev/null
}

list_change_times() (
  cd "$CHECKPOINT_DIR" && find . "$@" -exec stat -c '%Z %n' {} +
)

# Also sets `newest` to the last change, and `rest` to the seconds since then.
has_rested() {
  newest=$("$watched" list_change_times 2> /dev/null | sort -n | tail -n 1) rest=0
  [ -n "$newest" ] && rest=$(($(date +%s) - ${newest%% *})) && [ "$rest" -gt "$RUN_CHECKPOINT_SECONDS" ]
}

has_no_open_file() (
  open=$(ls -l /proc/[0-9]*/fd 2> /dev/null)
  list_checkpoints | paths | while IFS= read -r file; do
    case $open in *" $CHECKPOINT_DIR/$file"*) exit 1 ;; esac
  done
)

# seems_complete SECONDS_OVERDUE: a trainer that saves more often than declared never rests long enough. Its longest pauses are those between two checkpoints.
seems_complete() {
  ! has_rested || return 0
  [ "$1" -gt "-$RUN_CHECKPOINT_SECONDS" ] && [ "$rest" -le "${longest_rest:-0}" ] || longest_rest=$rest
  [ "$1" -gt 0 ] || return 1
  { [ "$rest" -gt 1 ] && [ "$((2 * rest))" -gt "$longest_rest" ]; } || { [ "$1" -gt "$((2 * RUN_CHECKPOINT_SECONDS))" ] && has_no_open_file; }
}

store_checkpoints() {
  fixed=$(with_fixed_names list_files "$CHECKPOINT_DIR" 2> /dev/null) || return
  for action in $on_checkpoint; do
    "$action" "$1" || return
  done
}

watch_checkpoints() {
  patience=$((CHECKPOINT_EVERY_SECONDS + RUN_CHECKPOINT_SECONDS))
  stored='' stored_at=0 changed_at='' reported_at=0
  while sleep 1 && [ ! -e "$lists/ended" ]; do
    now=$(date +%s)
    current=$(list_checkpoints) || continue
    [ "$current" != "$stored" ] || [ "$((now - stored_at))" -ge "$CHECKPOINT_EVERY_SECONDS" ] || continue
    : "${changed_at:=$now}"
    if seems_complete "$((now - changed_at - patience))" && [ ! -e "$lists/ended" ] && store_checkpoints "$current"; then
      stored=$current stored_at=$now changed_at=''
    elif [ "$((now - changed_at))" -gt "$((2 * patience))" ] && [ "$((now - reported_at))" -gt "$patience" ]; then
      echo "error: no checkpoint was copied for $((now - changed_at)) s. The store fails, or $CHECKPOINT_DIR${newest#* .} changes all the time." >&2
      reported_at=$now
    fi
  done
}

# Of several pods, the first one watches. Their host names end with their index.
start_watch() {
  case ${RUN_SEVERAL_PODS:+$(uname -n)} in '' | *-0)
    watch_checkpoints &
    watcher=$!
    ;;
  esac
}

# A trainer that was at rest when it was stopped has written nothing since, or a last checkpoint on purpose.
stop_watch() {
  [ ! -e "$lists/ended" ] || return 0
  : > "$lists/ended"
  ! has_rested || was_at_rest=yes
}

was_at_rest=''
on_start="$on_start start_watch" on_stop="$on_stop stop_watch" on_end="$on_end stop_watch"
