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
#   The other variables as in task.sh and kafka-member.sh.
# shellcheck source=kafka-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-task.sh"


# Writes the existing topics to $work/topics, one per line: name partitions replicas. During a reassignment, `replicas` is the number after it.
describe_topics() {
  job_tool kafka-topics.sh --describe >"$work/describe" || return 1
  awk -F '\t' "$FIELDS"'
    {
      read_fields()
      topic = field["Topic"]
      if ("PartitionCount" in field) partitions[topic] = field["PartitionCount"]
      if (("Partition" in field) && ("Replicas" in field))
        replicas[topic] = split(field["Replicas"], a, ",") - split(field["Removing Replicas"], b, ",")
    }
    END { for (topic in partitions) print topic, partitions[topic], replicas[topic] }' "$work/describe" >"$work/topics"
}

# Writes the settings of the topics to $work/configurations, one per line: name key=value.
describe_configurations() {
  job_tool kafka-configs.sh --describe --entity-type topics >"$work/describe" || return 1
  sed -nE 's/^Dynamic configs for topic (.*) are:$/topic \1/p; s/^  ([^ =]+=.*) sensitive=(true|false) synonyms=.*$/  \1/p' "$work/describe" |
    awk '$1 == "topic" { topic = $2; next } { print topic, $1 }' >"$work/configurations"
}

declared() {
  sed -E 's/^[[:blank:]]+//; /^(#|$)/d' <<<"$TOPICS"
}

refuse_unsafe_changes() {
  local name partitions replicas has_partitions has_replicas refused=no _
  while read -r name partitions replicas _; do
    read -r has_partitions has_replicas < <(awk -v name="$name" '$1 == name { print $2, $3 }' "$work/topics") || continue
    if ((partitions < has_partitions)); then
      echo "refused: topic $name has $has_partitions partitions, and Kafka can't reduce them to $partitions." \
        "Declare $has_partitions, or create a new topic and move its readers and writers" >&2
      refused=yes
    fi
    if ((replicas != has_replicas)); then
      echo "refused: topic $name has $has_replicas replicas, not $replicas, and a change moves data between brokers." \
        "Declare $has_replicas, or reassign its partitions first (kafka-reassign-partitions)" >&2
      refused=yes
    fi
  done < <(declared)
  [ "$refused" = no ] || exit 3
}

create() {
  local name=$1 partitions=$2 replicas=$3 options=() pair
  shift 3
  for pair in "$@"; do options+=(--config "$pair"); done
  echo "topic $name: creating it with $partitions partitions and $replicas replicas $*"
  job_tool kafka-topics.sh --create --if-not-exists --topic "$name" --partitions "$partitions" --replication-factor "$replicas" \
    "${options[@]}"
}

configure() {
  local name=$1 pair key remove=''
  shift
  : >"$work/add"
  for pair in "$@"; do
    grep -qxF "$name $pair" "$work/configurations" || echo "$pair" >>"$work/add"
  done
  while IFS='=' read -r key _; do
    case $key in *.replication.throttled.replicas) continue ;; esac
    for pair in "$@"; do [ "${pair%%=*}" != "$key" ] || continue 2; done
    remove+=${remove:+,}$key
  done < <(awk -v name="$name" '$1 == name { print $2 }' "$work/configurations")
  if [ -s "$work/add" ]; then
    echo "topic $name: setting $(tr '\n' ' ' <"$work/add")"
    job_tool kafka-configs.sh --alter --entity-type topics --entity-name "$name" --add-config-file "$work/add" || return 1
  fi
  if [ -n "$remove" ]; then
    echo "topic $name: $remove is not declared, reset to the cluster's default"
    job_tool kafka-configs.sh --alter --entity-type topics --entity-name "$name" --delete-config "$remove" || return 1
  fi
}

bring_about() {
  local name partitions replicas pairs has_partitions line
  describe_topics && describe_configurations || return 1
  refuse_unsafe_changes
  stop_if_superseded
  while read -r line; do
    read -r name partitions replicas pairs <<<"$line"
    read -r -a pairs <<<"$pairs"
    has_partitions=$(awk -v name="$name" '$1 == name { print $2 }' "$work/topics")
    if [ -z "$has_partitions" ]; then
      create "$name" "$partitions" "$replicas" "${pairs[@]}" || return 1
      continue
    fi
    if ((partitions > has_partitions)); then
      # For --alter, TopicCommand reads the name as a regular expression.
      echo "topic $name: growing from $has_partitions to $partitions partitions"
      job_tool kafka-topics.sh --alter --topic "${name//./[.]}" --partitions "$partitions" || return 1
    fi
    configure "$name" "${pairs[@]}" || return 1
  done < <(declared)
}

try() {
  bring_about && return 0
  # Another try is useless if the brokers reject a value as invalid.
  ! grep -qE '(InvalidConfiguration|InvalidTopic|InvalidPartitions|PolicyViolation)Exception' "$work/errors" || refuse 'by Kafka, see above'
  return 1
}

until_done try
echo "the topics are as declared"
