# shellcheck shell=bash
# Functions for the scripts of `cdk8s-data status`, which sends this file and one of them to bash in a server's container.
# The scripts change no data. They print facts, each as a line with a key, a space and a value.

: "${PROC:=/proc}"
: "${STALL_SECONDS:=10}"

# Prints the status files of threads in an uninterruptible wait (proc_pid_status(5)).
waiting_threads() {
  grep -slE '^State:[[:space:]]+D' "$PROC"/[0-9]*/task/*/status | head -n 3
}

activity() {
  grep -sE '^State:|ctxt_switches:' "$1"
}

# Succeeds if a thread stays in the same uninterruptible wait. On a disk that is only slow, it runs in between.
is_stalled() {
  local before second
  before=$(activity "$1")
  [[ $before =~ State:[[:space:]]+D ]] || return 1
  for ((second = 0; second < STALL_SECONDS; second++)); do
    sleep 1
    [ "$(activity "$1")" = "$before" ] || return 1
  done
}

# report_volume FOLDER [FILE [OTHER-FOLDER]]: prints stalled-seconds if a process of the container hangs. Otherwise it prints free-kib and size-kib
# for each folder, and missing-file if the first one lacks a file that a running server always has.
report_volume() {
  local thread size free
  for thread in $(waiting_threads); do
    if is_stalled "$thread"; then
      echo "stalled-seconds $STALL_SECONDS"
      return
    fi
  done
  if [ -n "${2:-}" ] && [ ! -e "$1/$2" ]; then
    echo "missing-file $1/$2"
  fi
  timeout 5 df -Pk "$1" "${@:3}" | tail -n +2 | while read -r _ size _ free _; do
    echo "free-kib $free"
    echo "size-kib $size"
  done
}
