#!/usr/bin/env bash
# Readiness probe of a Kafka member.
#
# Guarantees:
# - After each start of the server, the probe first succeeds when the member has caught up. A rolling update that waits for Ready pods
#   therefore never makes two replicas of a partition unavailable at the same time.
#   A broker has caught up when it is in the ISR of every partition that it hosts. Other brokers may be missing.
#   A controller has caught up when it is a voter (leader or follower, not observer) with its current disk and close behind the leader.
# - From then on the probe only checks that the server accepts connections and that its volume responds. So the PDB counts a frozen member
#   as unavailable, a slow or failed member does not make others unready, and the check starts no JVM.
# - If a tool fails or hangs, or if the quorum shows no leader, the member is not ready.
#
# Sources: kafka-topics (TopicCommand), kafka-metadata-quorum (MetadataQuorumCommand); the rule for controllers is that of Strimzi's
# KafkaQuorumCheck.
#
# Environment: as in kafka-member.sh, and
#   READY_LISTEN_SECONDS  how long to wait for the socket of a server that starts (20)
#   READY_CHECK_SECONDS   the time limit of each tool call (60)
#   READY_ANSWER_SECONDS  how long the server and its volume may each take to respond (10)
# The timeoutSeconds of the probe must exceed the sum of the first two; for a member with both roles, the sum with READY_CHECK_SECONDS twice.
set -euo pipefail

# shellcheck source=kafka-member.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-member.sh"

: "${READY_CHECK_SECONDS:=60}"
: "${READY_LISTEN_SECONDS:=20}"
: "${READY_ANSWER_SECONDS:=10}"

not_ready() {
  echo "not ready: $*"
  exit 1
}

check_responds() {
  accepts_connections "$READY_ANSWER_SECONDS" || not_ready "the server accepted no connection within $READY_ANSWER_SECONDS s"
  volume_responds "$READY_ANSWER_SECONDS" ready || not_ready "a write to the volume has not returned within $READY_ANSWER_SECONDS s"
}

check_broker() {
  local missing
  describe_partitions "$READY_CHECK_SECONDS" --under-replicated-partitions || not_ready "$reason"
  # A replica that a reassignment is still adding does not count towards the replication factor yet.
  missing=$(awk -v id=",$(node_id)," '
    index($2, id) && !index($3, id) && !index($4, id) { if (count++ < 3) examples = examples " " $1 }
    END { if (count) print count, (count == 1 ? "partition is" : "partitions are"), "not in sync on this broker, such as" examples }' <<<"$partitions")
  [ -z "$missing" ] || not_ready "$missing"
}

check_controller() {
  local row
  describe_quorum "$READY_CHECK_SECONDS" || not_ready "$reason"
  row=$(awk -v id="$(node_id)" -v directory="$(own_directory)" '$1 == id && $2 == directory' <<<"$quorum")
  case $row in
    *' Leader '* | *' Follower '*) ;;
    '') not_ready 'the metadata quorum does not list this controller with its current disk yet' ;;
    *) not_ready 'this controller is not a voter of the metadata quorum yet' ;;
  esac
  ((${row##* } <= QUORUM_LAG_MS)) || not_ready "this controller is ${row##* } ms behind the leader of the metadata quorum"
}

# Waiting for the socket here lets a starting server become Ready before the next probe. If the server was Ready before, the script does not wait.
caught_up=no
if marked caught-up; then caught_up=yes; fi
until listening; do
  [ ! -s "$MEMBER_DIR/volume-problem" ] || not_ready "$(cat "$MEMBER_DIR/volume-problem")"
  [ "$caught_up" = no ] && ((SECONDS < READY_LISTEN_SECONDS)) || not_ready 'the server does not listen yet'
  sleep 1
done
if [ "$caught_up" = yes ]; then
  check_responds
  exit 0
fi

# Only one check runs at a time. When a probe times out, the kubelet ends the script but maybe not its tool, which then holds the lock
# until its own time limit.
exec 9>"$MEMBER_DIR/ready.lock"
flock -n 9 || not_ready 'the previous check is still running'

[ -z "${CONTROLLER_PORT:-}" ] || check_controller
[ -z "${BROKER_PORT:-}" ] || check_broker
mark caught-up
