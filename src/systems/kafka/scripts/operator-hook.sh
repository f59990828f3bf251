# shellcheck shell=bash
# Keeps a member of an operator from starting on a full volume, with free-space.sh, and lets it start on the volume of a deleted cluster.
# Operators have no field for a command. But Kafka's launcher runs in bash, which first reads the file that BASH_ENV names.
#
# Guarantees:
# - The server waits for each log directory in its configuration file.
# - A pod that is deleted meanwhile ends.
# - A volume with data keeps its cluster ID. Strimzi chooses a new ID for a Kafka resource that is created again, and the formatter would refuse the
#   volume. It records the servers' ID when they are Ready: KafkaReconciler.clusterId.
# - Probes, tools and shells in the container are not affected.

# log_folders FILE: prints the log directories of a configuration file.
log_folders() {
  sed -nE 's/^(log\.dirs?|metadata\.log\.dir)[=[:blank:]]+//p' "$1" | tr ',\r' '  '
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
    # free-space.sh only tests whether BROKER_PORT is empty.
    BROKER_PORT=$(grep -E '^process\.roles[=[:blank:]].*broker' "$2") MEMBER_DIR=/tmp
    # shellcheck source=free-space.sh
    . "${BASH_SOURCE[0]%/*}/free-space.sh"
    for DATA_DIR in $(log_folders "$2"); do
      wait_for_free_space
    done
    exit 0
  ) &
  wait $! || exit
  trap - TERM
fi
