# shellcheck shell=bash
# Keeps a Kafka cluster that had data from opening empty. start.sh sources this file, and so does operator-hook.sh with an operator.
#
# Guarantees:
# - Once record.sh has recorded the cluster, a member with an empty volume starts only beside members that run, from which it can copy.
#   Those had data, or have started by the same rule.
# - The record is lost with the Kubernetes cluster. With ask_controllers, the ACLs in restored metadata stand for it.
# - With wait_until_replaced, an empty broker starts only when Kafka can't make it the leader of a partition that has other replicas.
# - Until then the container keeps running, and the server starts without a back-off then, or when the record has only the key start-empty.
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

had_data() {
  [ -e "$RECORD_DIR/initialized" ] || { [ -n "${has_acls:-}" ] && [ ! -e "$RECORD_DIR/start-empty" ]; }
}

# ask_controllers PROPERTIES: in a cluster without a record, sets has_acls if it has served before. It needs the functions of kafka-member.sh.
#
# ACLs are created through a broker, and no client writes without one. Controllers list no topics or brokers. One that has just been elected
# may answer before it has loaded the ACLs (StandardAuthorizerData.acls), so an empty list must come twice.
ask_controllers() {
  # shellcheck disable=SC2034 # kafka_tool reads it; no server runs yet
  local controllers empty_lists=0 logged='' TOOL_MEMORY_PERCENT=60
  grep -q '^authorizer\.class\.name' "$1" || return 0
  controllers=$(sed -nE 's/[0-9]+@//g; s/^controller\.quorum\.(voters|bootstrap\.servers)[=[:blank:]]+//p' "$1" | tail -n 1)
  # shellcheck disable=SC2154 # ask sets answer and reason
  while [[ -d $RECORD_DIR && -z $(ls "$RECORD_DIR") && -z ${has_acls:-} ]] && ((empty_lists < 2)); do
    if ! ask 60 kafka-acls.sh --bootstrap-controller "$controllers" --command-config "$(admin_configuration 60)" --list; then
      [ -n "$logged" ] || echo "waiting: this volume is empty, and the controllers can't be asked whether the cluster is new: $reason"
      logged=yes
      sleep "$PEER_PAUSE_SECONDS"
    elif [[ $answer == *'(principal='* ]]; then
      has_acls=yes
    else
      empty_lists=$((empty_lists + 1))
    fi
  done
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
  while had_data && (($(count_listening "$@") < needed)); do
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
  while had_data; do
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
