# shellcheck shell=bash
# Runs the checks of free-space.sh and empty-volume.sh before a member of an operator starts, and lets it start on the volume of a deleted cluster.
# Operators have no field for a command. But Kafka's launcher runs in bash, which first reads the file that BASH_ENV names.
#
# Guarantees:
# - The server waits for space in each log directory of its configuration file.
# - If these are all empty, a controller waits for the other voters of that file, and any other member for a broker at $CDK8S_DATA_BROKERS.
#   A broker also waits until it can't become a leader. $CDK8S_DATA_FUNCTIONS names its file with the functions of kafka-member.sh.
# - A pod that is deleted meanwhile ends.
# - A volume with data keeps its cluster ID. Strimzi chooses a new ID for a Kafka resource that is created again, and the formatter would refuse the
#   volume. It records the servers' ID when they are Ready: KafkaReconciler.clusterId.
# - Probes, tools and shells in the container are not affected.

# setting_values PATTERN FILE: prints the items of the lists that the matching settings have in a configuration file.
setting_values() {
  sed -nE "s/^($1)[=[:blank:]]+//p" "$2" | tr ',\r' '  '
}

log_folders() {
  setting_values 'log\.dirs?|metadata\.log\.dir' "$1"
}

# The arguments are those of Strimzi's kafka_run.sh.
if [[ $0 == */kafka-storage.sh && ${1:-} == format && ${2:-} == -t=* && " $* " =~ \ -c=([^ ]+) ]]; then
  for folder in $(log_folders "${BASH_REMATCH[1]}"); do
    if stored_id=$(grep -s '^cluster\.id=' "$folder/meta.properties"); then
      set -- format "-t=${stored_id#*=}" "${@:3}"
    fi
  done
fi

if [[ $0 == *kafka-run-class* && " $* " == *' kafka.Kafka '* ]]; then
  trap 'exit 143' TERM # process 1 ignores a signal that it does not handle
  (
    while [ "$1" != kafka.Kafka ]; do shift; done
    roles=$(setting_values 'process\.roles' "$2")
    read -r -d '' -a folders < <(log_folders "$2")
    read -r -d '' -a voters < <(setting_values 'controller\.quorum\.voters' "$2")
    # free-space.sh only tests whether BROKER_PORT is empty.
    BROKER_PORT=$(grep broker <<< "$roles") MEMBER_DIR=${MEMBER_DIR:-/tmp}
    # shellcheck source=free-space.sh
    . "${BASH_SOURCE[0]%/*}/free-space.sh"
    # shellcheck source=empty-volume.sh
    . "${BASH_SOURCE[0]%/*}/empty-volume.sh"
    if ! has_run "${folders[@]}"; then
      [[ $roles != *controller* ]] || wait_for_quorum "${voters[@]#*@}"
      if [ -n "$BROKER_PORT" ]; then
        # shellcheck source=strimzi-member.sh
        SERVER_PROPERTIES=$2 && . "${BASH_SOURCE[0]%/*}/$CDK8S_DATA_FUNCTIONS"
        # A static quorum may need this member before it can answer.
        if [[ $roles != *controller* ]]; then
          ask_controllers "$2"
          wait_for_broker "$CDK8S_DATA_BROKERS"
        fi
        wait_until_replaced "$CDK8S_DATA_BROKERS" "$(setting_values 'node\.id|broker\.id' "$2" | awk 'END { print $1 }')"
      fi
    fi
    for DATA_DIR in "${folders[@]}"; do
      wait_for_free_space
    done
    exit 0
  ) &
  wait $! || exit
  trap - TERM
fi
