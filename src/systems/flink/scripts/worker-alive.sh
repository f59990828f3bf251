#!/usr/bin/env bash
# Liveness probe of a worker. It fails if check.sh does, or if the worker is frozen: it listens, but accepts no connection within
# ALIVE_ANSWER_SECONDS. The leader has dropped such a worker, and the job can't run without its slots.
#
# The probe sends nothing, so it doesn't depend on the leader, the store or back pressure.
#
# Environment: CHECK_PORT, ALIVE_ANSWER_SECONDS (10)
set -euo pipefail

: "${PROC:=/proc}"
: "${ALIVE_ANSWER_SECONDS:=10}"

# The kernel completes a connection also for a frozen process, and counts it in rx_queue of the listening socket until it is accepted.
connections_wait() {
  local port
  printf -v port %04X "$CHECK_PORT"
  grep -qsE "^ *[0-9]+: [0-9A-F]+:$port [0-9A-F]+:0000 0A [0-9A-F]+:0*[1-9A-F]" "$PROC/net/tcp6" "$PROC/net/tcp"
}

bash "$(dirname "${BASH_SOURCE[0]}")/check.sh" alive

# The connection is refused while the worker starts, and hangs if the queue is full.
timeout 2 bash -c ": <>/dev/tcp/127.0.0.1/$CHECK_PORT" 2> /dev/null || true
while connections_wait; do
  if ((SECONDS >= ALIVE_ANSWER_SECONDS)); then
    echo "the worker accepted no connection within $ALIVE_ANSWER_SECONDS s"
    exit 1
  fi
  sleep 0.2
done
