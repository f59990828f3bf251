#!/usr/bin/env bash
# preStop hook of the single instance of PostgreSQL. The kubelet also runs it after the liveness probe has failed.
# It kills a frozen server, which would ignore the stop signal for the whole grace period. Any other server is left to shut down cleanly.
#
# Environment: PGDATA, ANSWER_SECONDS (45).
set -euo pipefail

# A kill empties unlogged tables, so the server gets three times as long as in a liveness probe.
export ANSWER_SECONDS=${ANSWER_SECONDS:-45}

if bash "$(dirname "${BASH_SOURCE[0]}")/alive.sh"; then
  exit 0
fi

read -r server < "$PGDATA/postmaster.pid"
read -r _ _ _ start_script _ < "/proc/$server/stat"
kill -KILL "$server"
# The container ends with start.sh, which may be stopped too.
kill -CONT "$start_script"
