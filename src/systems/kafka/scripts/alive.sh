#!/usr/bin/env bash
# Liveness probe of a Kafka member.
#
# Guarantees:
# - The probe fails if the server is frozen: it listens, but accepts no connection within ALIVE_ANSWER_SECONDS.
# - It fails if the server closed its ports more than ALIVE_SHUTDOWN_SECONDS ago. Until then it may be flushing its logs.
# - It never fails before the server has listened. Log recovery may take hours, and a kill makes the next one longer.
# - A lost quorum, a lagging replica and an expired certificate don't affect it.
# - It does not fail while the volume hangs. The server could not start again, and a fault of the storage system would kill all members.
#
# Environment: as in kafka-member.sh, and ALIVE_ANSWER_SECONDS (20), ALIVE_VOLUME_SECONDS (4), ALIVE_SHUTDOWN_SECONDS (540).
set -euo pipefail

# shellcheck source=kafka-member.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-member.sh"

: "${ALIVE_ANSWER_SECONDS:=20}"
: "${ALIVE_VOLUME_SECONDS:=4}"
: "${ALIVE_SHUTDOWN_SECONDS:=540}"

fail_unless_volume_hangs() {
  if volume_responds "$ALIVE_VOLUME_SECONDS" alive; then
    echo "$*"
    exit 1
  fi
}

seconds_since_listening() {
  echo $(($(date +%s) - $(stat -c %Y "$MEMBER_DIR/listened")))
}

if listening; then
  mark listened
  accepts_connections "$ALIVE_ANSWER_SECONDS" || fail_unless_volume_hangs "the server accepted no connection within $ALIVE_ANSWER_SECONDS s"
elif marked listened && (($(seconds_since_listening) >= ALIVE_SHUTDOWN_SECONDS)); then
  fail_unless_volume_hangs "the server no longer listens on $PORTS"
fi
