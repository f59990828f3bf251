# shellcheck shell=bash disable=SC2154 # kafka-member.sh sets quorum, partitions and reason
# Asks Kafka with the functions of kafka-member.sh, from the file $FUNCTIONS. Fails with the reason if a tool does.
#   health.sh volume      prints the facts of report_volume
#   health.sh quorum      prints `node ID DIRECTORY STATUS MILLISECONDS-BEHIND` for each controller and broker
#   health.sh partitions  prints `under-replicated` and `under-min-isr`, each with `PARTITION REPLICAS ISR ADDING ELR LEADER LAST-KNOWN-ELR`

TOOL_SECONDS=45

# shellcheck source=/dev/null
. "$FUNCTIONS" || exit

fail() {
  echo "$reason" >&2
  exit 1
}

# report KEY LINES
report() {
  if [ -n "$2" ]; then
    awk -v key="$1" '{ print key, $0 }' <<< "$2"
  fi
}

report_partitions() {
  describe_partitions "$TOOL_SECONDS" "--$1-partitions" || fail
  report "$1" "$partitions"
}

if [ "$1" = volume ]; then
  report_volume "$DATA_DIR" meta.properties "${DATA_DIRS[@]:1}"
  exit
fi

if [ "$1" = quorum ]; then
  describe_quorum "$TOOL_SECONDS" || fail
  report node "$quorum"
  exit
fi

report_partitions under-replicated
if [ -n "$partitions" ]; then
  report_partitions under-min-isr
fi
