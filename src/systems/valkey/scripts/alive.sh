#!/usr/bin/env bash
# The probe that finds a frozen server or Sentinel in its container. The pods of earlier releases also run it for their proxy.
#
# Guarantees:
# - It fails only if the process does not run at all, as after SIGSTOP or in a deadlock. An idle one wakes up for its timers at least once a second.
# - It opens no connection. So a process passes that is slow, loads data, runs a script, has too many clients, or waits for DNS.
# - A process that waits for its disk passes, because a restart would wait for that disk too.
# - It passes while there is no such process, and in a sandbox whose kernel does not count each sleep as a context switch, such as gVisor.

: "${PROC:=/proc}"
: "${OWN_STATUS:=/proc/$$/status}"
: "${WATCH_SECONDS:=3}"

# Background threads have other names, and may go on while the main thread is stuck.
THREAD_NAMES='valkey-server|redis-server|haproxy'

# Prints the state and the context switches of each thread (proc_pid_status(5)).
activity() {
  grep -shE '^State:|ctxt_switches:' "${threads[@]}"
}

is_running_or_waits_for_disk() {
  [[ $1 =~ State:[[:space:]]+[RD] ]]
}

own_switches() {
  grep -s '^voluntary_ctxt_switches:' "$OWN_STATUS"
}

mapfile -t threads < <(grep -slxE "Name:\s+($THREAD_NAMES)" "$PROC"/[0-9]*/task/*/status)
if ((${#threads[@]} == 0)); then
  exit 0
fi

before=$(activity)
if is_running_or_waits_for_disk "$before"; then
  exit 0
fi
own_before=$(own_switches)
for ((look = 0; look < WATCH_SECONDS * 4; look++)); do
  sleep 0.25
  if [ "$(activity)" != "$before" ]; then
    exit 0
  fi
done

# This script has slept too. If its own counter stands still, the others prove nothing.
if [ "$(own_switches)" = "$own_before" ]; then
  exit 0
fi
echo "the process is frozen: it has not run for $WATCH_SECONDS s"
exit 1
