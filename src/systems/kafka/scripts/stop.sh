#!/usr/bin/env bash
# preStop hook of a Kafka member: delays the stop until it is safe.
#
# It returns when stopping this member leaves every partition with min.insync.replicas in-sync replicas and the metadata
# quorum with a caught-up majority, and in any case after STOP_WAIT_SECONDS. A failed check counts as unsafe. Crashes and
# reclaimed nodes skip the hook, and two members that check at the same moment may both stop; replication covers those cases.
#
# - Broker: unsafe while a partition has the broker in its ISR, an ISR at or under min.insync.replicas, and fewer in-sync
#   replicas than replicas. With replicas = min.insync.replicas no broker could ever stop, so such partitions are ignored
#   (the rule of Strimzi's KafkaAvailability).
# - Controller: a majority of all voters must remain that are caught up (Strimzi's KafkaQuorumCheck).
#
# It does not wait if waiting protects nothing:
# - The member is frozen, or its volume hangs. It stores no writes, and its stop gives its partitions to other brokers.
# - A partition's only in-sync replica is cut off from the others, and one of them can take over (see find_held).
# - The cluster is being uninstalled.
#
# The wait is limited because drains limit the grace period. guards.rollout has no such limit: it prevents the deletion of the pod.
#
# Afterwards SIGTERM starts Kafka's controlled shutdown, which has the rest of the grace period. It waits up to 300 s for the
# controller's consent (BrokerServer), and then flushes the logs.
#
# Environment: STOP_WAIT_SECONDS (240); STOP_CHECK_SECONDS (60), the time limit of each tool call;
# STOP_ANSWER_SECONDS (30), after which a member counts as frozen, as in replica.lag.time.max.ms; STOP_LINGER_SECONDS (30); the other variables as in kafka-member.sh.
# STOP_ELSE=stay: exit with 1 if stopping is still unsafe after STOP_WAIT_SECONDS (for renew.sh, which can restart the member later).
set -euo pipefail

# shellcheck source=kafka-member.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-member.sh"

: "${STOP_WAIT_SECONDS:=240}"
: "${STOP_CHECK_SECONDS:=60}"
: "${STOP_PAUSE_SECONDS:=3}"
: "${STOP_ANSWER_SECONDS:=30}"
: "${STOP_LINGER_SECONDS:=30}"

# Writes to the container's log, because Kubernetes does not show the output of a hook.
say() {
  echo "stop: $*" >>"$PROC/1/fd/1" || true
}

# Prints the time limit of the next tool call. No call may take longer than the remaining wait, because Kafka needs the rest of the grace period.
call_seconds() {
  local left=$((deadline - SECONDS))
  if ((left > STOP_CHECK_SECONDS)); then echo "$STOP_CHECK_SECONDS"; else echo $((left > 1 ? left : 1)); fi
}

# find_held [FILTER]: stores the partitions in $held that match the filter, are in sync on this broker, and have fewer in-sync replicas than replicas.
#
# It omits a partition that another broker can take over: this broker is its only in-sync replica, and one of its eligible leader replicas
# (ELR, KIP-966) is running, which shows in the ISR of a partition that another broker leads. Such a partition refuses writes until
# this broker stops, and that replica has all committed messages.
find_held() {
  describe_partitions "$(call_seconds)" "$@" || return 1
  held=$(awk -v id=",$(node_id)," '
    function size(list) { return gsub(/[0-9]+/, "&", list) }
    function can_be_taken_over(eligible,    ids, i) {
      for (i = split(eligible, ids, ","); i > 0; i--) if (ids[i] in running) return 1
      return 0
    }
    $6 != id && $6 ~ /^,[0-9]+,$/ { for (i = split($3, in_sync, ","); i > 0; i--) if (in_sync[i] != "") running[in_sync[i]] = 1 }
    index($3, id) && size($3) < size($2) { name[++count] = $1; eligible_of[count] = ($3 == id ? $5 : "") }
    END { for (i = 1; i <= count; i++) if (!can_be_taken_over(eligible_of[i])) print name[i] }' <<<"$partitions")
}

is_only_in_sync_replica() {
  awk -v id=",$(node_id)," '$3 == id { found = 1 } END { exit !found }' <<<"$partitions"
}

broker_may_leave() {
  local filter held needed=$MEMBER_DIR/needed-partitions
  # Usually no partition is under-replicated, and a single call is enough. Only otherwise min.insync.replicas matters.
  find_held --under-replicated-partitions || return 1
  if [ -n "$held" ] && is_only_in_sync_replica; then
    # If only the connections to this broker fail, the partitions of the other brokers are fully replicated. So list them too.
    find_held || return 1
  fi
  [ -n "$held" ] || return 0
  echo "$held" >"$needed"
  for filter in --under-min-isr-partitions --at-min-isr-partitions; do
    find_held "$filter" || return 1
    held=$(grep -Fx -f "$needed" <<<"$held") || true # these lists do not show which brokers can take over
    if [ -n "$held" ]; then
      reason="$(wc -l <<<"$held") partitions would have fewer than min.insync.replicas in-sync replicas, such as $(head -n 3 <<<"$held" | tr '\n' ' ')"
      return 1
    fi
  done
}

controller_may_leave() {
  describe_quorum "$(call_seconds)" && majority_remains
}

majority_remains() {
  local voters others
  voters=$(awk '$3 == "Leader" || $3 == "Follower"' <<<"$quorum")
  # Waiting does not help the quorum if this member is its only voter, or not a voter.
  if (($(wc -l <<<"$voters") == 1)) || ! grep -q "^$(node_id) $(own_directory) " <<<"$voters"; then return 0; fi
  others=$(awk -v id="$(node_id)" -v lag="$QUORUM_LAG_MS" '$1 != id && $4 <= lag' <<<"$voters" | wc -l)
  if ((others < $(wc -l <<<"$voters") / 2 + 1)); then
    reason="only $others of the other $(($(wc -l <<<"$voters") - 1)) controllers are caught up, and the quorum would lose its majority"
    return 1
  fi
}

is_stuck() {
  if ! accepts_connections "$STOP_ANSWER_SECONDS"; then
    say "the server accepted no connection within $STOP_ANSWER_SECONDS s"
  elif ! volume_responds "$STOP_ANSWER_SECONDS" stop; then
    say "a write to the volume has not returned within $STOP_ANSWER_SECONDS s"
  else
    return 1
  fi
}

resolves() { timeout 5 getent hosts "$1" >/dev/null; }

# The headless Service has an address as long as this pod exists, unless it was deleted. getent can't tell a missing name from a
# failure of DNS, so the name of the API server must resolve, and the lookups are repeated.
is_uninstalled() {
  for _ in 1 2 3; do
    if resolves "$HEADLESS" || ! resolves "kubernetes.default.${HEADLESS#*.*.}"; then
      return 1
    fi
  done
}

leave_if_uninstalled() {
  is_uninstalled || return 0
  say "the Service $HEADLESS is deleted, so the cluster is being uninstalled"
  if [ -z "${BROKER_PORT:-}" ]; then
    # Without a quorum, the controlled shutdown of each broker would wait for 300 s.
    say "waiting $STOP_LINGER_SECONDS s for the brokers to shut down"
    sleep "$STOP_LINGER_SECONDS"
  fi
  exit 0
}

# Process 1 ignores a signal that it does not handle. SigCgt has a bit for each handled signal, and SIGTERM is 15 (proc_pid_status(5)).
ignores_sigterm() {
  local handled
  handled=$(awk '$1 == "SigCgt:" { print $2 }' "$PROC/1/status" 2>/dev/null)
  [ -n "$handled" ] && (((16#$handled & 1 << 14) == 0))
}

# The kubelet sends SIGTERM only once. A server that missed it would join the cluster, and be killed at the end of the grace period.
interrupt_start() {
  mark stopping
  while ignores_sigterm && ((SECONDS < deadline)); do
    sleep 0.2
  done
}

# A combined member already votes while its broker recovers the logs. Its broker also waits if there is no quorum, and then the stop may be the
# repair. So here a failed check does not count as unsafe.
is_needed_voter() {
  if [ -z "${CONTROLLER_PORT:-}" ] || ! PORTS=$CONTROLLER_PORT listening || is_uninstalled; then
    return 1
  fi
  describe_quorum "$STOP_ANSWER_SECONDS" && ! majority_remains
}

may_leave() {
  # A member that does not listen (because it still recovers its logs, or has never started) serves no partition.
  if ! listening; then
    if is_needed_voter; then return 1; fi
    interrupt_start
    return 0
  fi
  leave_if_uninstalled
  if is_stuck; then return 0; fi
  [ -z "${CONTROLLER_PORT:-}" ] || controller_may_leave || return 1
  [ -z "${BROKER_PORT:-}" ] || broker_may_leave || return 1
}

said=''
reason=''
deadline=$((SECONDS + STOP_WAIT_SECONDS))
until may_leave; do
  [ "$reason" = "$said" ] || say "delayed for up to $((deadline > SECONDS ? deadline - SECONDS : 0)) s: $reason"
  [ -n "$said" ] || [ "${STOP_ELSE:-leave}" = stay ] || say 'if the new pod template repairs a member that is down, delete its pod'
  said=$reason
  if ((SECONDS >= deadline)); then
    if [ "${STOP_ELSE:-leave}" = stay ]; then
      say "restart postponed: still unsafe after $STOP_WAIT_SECONDS s"
      exit 1
    fi
    say "no longer delayed, although still unsafe after $STOP_WAIT_SECONDS s: bring back the members that are down"
    exit 0
  fi
  sleep "$STOP_PAUSE_SECONDS"
done
say "safe to stop"
