# shellcheck shell=bash
# Functions for task scripts. The scripts source this file, and so does tasks.sh, which runs several tasks in one pod.
#
# Exit codes of a task: 0 done; 3 failed, a retry is useless; 4 not done, but making progress; all others: retry later.
#
# Environment: CURRENT_TASK, the name of this Job (unset: there is no newer one); CURRENT_FILE, a file with the name of the
# newest Job; WAIT_SECONDS (300), how long a task waits for the system; PAUSE_SECONDS (5), the first pause between two tries.

refuse() {
  echo "refused: $*" >&2
  exit 3
}

# Prints a text, unless it equals the last printed text.
tell() {
  [ "$*" = "${told:-}" ] || echo "$*"
  told=$*
}

# Succeeds if a newer Job exists. Kubernetes updates the file in running pods within one or two minutes.
superseded() {
  [ -n "${CURRENT_TASK:-}" ] && [ "$(cat "$CURRENT_FILE")" != "$CURRENT_TASK" ]
}

stop_if_superseded() {
  ! superseded || refuse 'superseded by a newer Job'
}

# Waits between two tries. Each pause is 1.5 times as long as the previous one, up to four times the first, because a try may start a JVM on
# a node where members are starting. next_pause='' resets the pause. A signal ends the wait.
pause() {
  : "${PAUSE_SECONDS:=5}"
  : "${next_pause:=$PAUSE_SECONDS}"
  sleep "$next_pause" >/dev/null 2>&1 & # what outlives the script must not hold its output open
  wait $!
  next_pause=$(awk -v now="$next_pause" -v first="$PAUSE_SECONDS" 'BEGIN { longer = now * 1.5; print (longer < 4 * first ? longer : 4 * first) }')
}

# Exits if the script has waited for WAIT_SECONDS. With WAIT_SECONDS=0 it exits silently, because the caller retries.
give_up_in_time() {
  : "${WAIT_SECONDS:=300}"
  ((SECONDS >= WAIT_SECONDS)) || return 0
  [ "$WAIT_SECONDS" = 0 ] || echo "gave up after $WAIT_SECONDS s" >&2
  exit 1
}

# until_done COMMAND...: runs the command until it succeeds.
until_done() {
  until "$@"; do
    give_up_in_time
    pause
  done
}
