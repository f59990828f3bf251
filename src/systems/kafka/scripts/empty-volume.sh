# shellcheck shell=bash
# Keeps a Kafka cluster that had data from opening empty. start.sh sources this file, and so does operator-hook.sh with an operator.
#
# Guarantees:
# - Once record.sh has recorded the cluster, a member with an empty volume starts only beside members that run, from which it can copy.
#   Those had data, or have started by the same rule.
# - With wait_until_replaced, an empty broker starts only when Kafka can't make it the leader of a partition that has other replicas.
# - Until then the container keeps running, and the server starts without a back-off then, or when the record is deleted.
# - A member that has run on its volume never waits.
#
# Environment: RECORD_DIR, the optional mount of the record.

: "${RECORD_DIR:=/mnt/cdk8s-data/initialized}"
readonly PEER_PAUSE_SECONDS=5

# has_run FOLDER...: whether one of the log directories has a metadata log. The formatter creates no segment of it.
has_run() {
  local folder
  for folder; do
    if compgen -G "$folder/__cluster_metadata-0/*.log" > /dev/null; then
      return 0
    fi
  done
  return 1
}

# count_listening HOST:PORT...: a name with several addresses counts once, if any of them accepts a connection.
count_listening() {
  local address count=0
  for address; do
    # shellcheck disable=SC2016 # the inner shell connects, so that the timeout covers that too
    if timeout 5 bash -c ': > "/dev/tcp/${1%:*}/${1##*:}"' - "$address" 2> /dev/null; then
      count=$((count + 1))
    fi
  done
  echo "$count"
}

# wait_for_peers REASON NEEDED HOST:PORT...: `cdk8s-data status` recognizes the line in the log.
wait_for_peers() {
  local reason=$1 needed=$2 logged=''
  shift 2
  while [ -e "$RECORD_DIR/initialized" ] && (($(count_listening "$@") < needed)); do
    if [ -z "$logged" ]; then
      echo "waiting: this volume is empty, and $reason, but the cluster had data." \
        'See docs/kafka/changes.md#recover-from-the-loss-of-all-volumes'
      logged=yes
    fi
    sleep "$PEER_PAUSE_SECONDS"
  done
}

# wait_for_broker HOST:PORT: Kafka would let an empty broker lead the partitions that have no other replica left.
wait_for_broker() {
  wait_for_peers 'no other broker runs' 1 "$1"
}

# wait_until_replaced HOST:PORT NODE-ID: asks the other brokers, with the functions of kafka-member.sh.
#
# After all brokers have crashed, Kafka elects the one that it has fenced last, even with an empty volume, and the others then delete their
# records: PartitionChangeBuilder.canElectLastKnownLeader. Without eligible leader replicas, that broker stays in the ISR, with the same
# effect. Only a person can choose another replica, because it may have been out of sync. A broker that has left both lists can't return to
# them before it starts, so an outdated answer is safe.
wait_until_replaced() {
  # shellcheck disable=SC2034 # kafka_tool reads it; no server runs yet
  local state logged='' TOOL_MEMORY_PERCENT=60
  # shellcheck disable=SC2154 # describe_partitions sets reason and partitions
  while [ -e "$RECORD_DIR/initialized" ]; do
    if BOOTSTRAP=$1 describe_partitions 60; then
      state=$(awk -v id=",$2," '
        $2 == id { next }
        $6 == ",none," && index($3 $7, id) { offline++ }
        index($3, id) { in_sync++ }
        END {
          if (offline) print "this broker was the last leader of partitions. See docs/kafka/changes.md#restore-a-lost-disk"
          else if (in_sync) print "Kafka still counts this broker as in sync"
        }' <<< "$partitions")
      [ -n "$state" ] || return 0
    else
      state="the other brokers can't be asked: $reason"
    fi
    [ "$state" = "$logged" ] || echo "waiting: this volume is empty, but $state"
    logged=$state
    sleep "$PEER_PAUSE_SECONDS"
  done
}

# wait_for_quorum HOST:PORT...: empty voters of a static quorum would elect a leader without the metadata.
wait_for_quorum() {
  wait_for_peers 'no majority of the controllers runs' $(($# / 2 + 1)) "$@"
}
