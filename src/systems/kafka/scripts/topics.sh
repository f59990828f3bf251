#!/usr/bin/env bash
# Task that creates the declared topics and updates those that differ. Running it again changes nothing.
#
# Guarantees:
# - It creates missing topics, adds partitions, and makes the configuration of each topic exactly the declared one: a setting of the topic
#   that is not declared is reset to the cluster's default (except the throttles of a running reassignment). Topics that are not declared are
#   not changed.
# - It fails permanently, before it changes anything, if a topic would get fewer partitions (Kafka can't remove them, because records would have to
#   move, and keys would change their partition) or another replication factor (which moves data between brokers).
#
# Environment
#   TOPICS     one topic per line, with fields separated by blanks: NAME PARTITIONS REPLICATION_FACTOR [KEY=VALUE ...]
#              A value may contain commas, but no blanks: `orders 12 3 cleanup.policy=compact,delete retention.ms=-1`
#   The other variables as in bulk-task.sh.
# shellcheck source=bulk-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/bulk-task.sh"

# Prints the existing topics: NAME PARTITIONS REPLICAS. During a reassignment, REPLICAS is the number after it.
list_topics() {
  job_tool kafka-topics.sh --describe | awk -F '\t' "$FIELDS"'
    {
      read_fields()
      topic = field["Topic"]
      if ("PartitionCount" in field) partitions[topic] = field["PartitionCount"]
      if (("Partition" in field) && ("Replicas" in field))
        replicas[topic] = split(field["Replicas"], a, ",") - split(field["Removing Replicas"], b, ",")
    }
    END { for (topic in partitions) print topic, partitions[topic], replicas[topic] }'
}

# Prints the settings of the topics: NAME KEY=VALUE. The tool sends a request for each topic, so it gets more time.
list_settings() {
  local TOOL_SECONDS=$((${TOOL_SECONDS:-60} + $(wc -l < "$work/topics") / 20))
  job_tool kafka-configs.sh --describe --entity-type topics | awk '
    /^Dynamic configs for topic .* are:$/ { topic = $5 }
    /^  [^ =]+=.* sensitive=(true|false) synonyms=/ { print topic, $1 }'
}

# Writes the calls that make the topics as declared to $work/calls. Exits if a change is refused.
compare_topics() {
  list_topics > "$work/topics" || return 1
  list_settings > "$work/settings" || return 1
  awk -f "$here/topic-calls.awk" "$work/topics" "$work/settings" "$work/declared" > "$work/calls" || exit
}

missing_topics() {
  awk 'FILENAME == ARGV[1] { exists[$1] = 1; next } !($1 in exists)' "$work/topics" "$work/declared"
}

sync_topics() {
  compare_topics || return 1
  if [ -n "${KAFKACTL:-}" ] && [ -n "$(missing_topics)" ]; then
    create_topics_with_kafkactl < <(missing_topics)
    compare_topics || return 1
  fi
  if run_calls "$work/calls"; then
    return 0
  fi
  # Another try is useless if the brokers reject a value as invalid.
  if grep -qE '(InvalidConfiguration|InvalidTopic|InvalidPartitions|PolicyViolation)Exception' "$work/failures"; then
    refuse 'by Kafka, see above'
  fi
  return 1
}

read_list TOPICS > "$work/declared"
until_done sync_topics
echo "the topics are as declared"
