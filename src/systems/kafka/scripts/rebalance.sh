#!/usr/bin/env bash
# Task that moves replicas to the brokers that should hold them. Running it again changes nothing.
#
# Guarantees:
# - It moves nothing while a declared broker is missing, a partition is under-replicated, or another reassignment runs.
# - It moves data only if a broker drains, or has less than half of the replicas that brokers have on average, as a new one does. So a new topic
#   moves no data, and partitions that were placed by hand stay where they are.
# - rebalance.awk plans the moves. They run in batches: a broker receives at most MOVES partitions at once, and THROTTLE bytes a second in
#   and out. The task makes a new plan before each batch.
# - The throttles remain until the rebalance is complete. If a run is stopped, the next run finds them, and finishes the rebalance. Kafka
#   continues the batch of the stopped run in the meantime.
# - A draining broker gets no new partitions (cordoned.log.dirs, KIP-1066), and holds none in the end. A broker that is gone and empty is
#   unregistered.
# - It fails permanently if fewer brokers would remain than a partition has replicas, or if a zone would keep at least two brokers fewer than another.
#
# Environment
#   BROKERS    IDs of the nodes that hold partitions, separated by blanks
#   DRAINING   IDs of the nodes that must not hold partitions (default: none)
#   MOVES      the number of partitions that a broker receives at once (5), or more if they can be moved within a second
#   THROTTLE   bytes per second (50000000)
#   The other variables as in task.sh and kafka-member.sh.
# Exit code 4, only with WAIT_SECONDS=0: partitions are being moved.
# shellcheck source=kafka-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-task.sh"

: "${DRAINING:=}"
: "${MOVES:=5}"
: "${THROTTLE:=50000000}"
planner=$(dirname "${BASH_SOURCE[0]}")/rebalance.awk

# Writes the running brokers to $work/brokers, one per line: id rack. Writes the IDs of registered brokers that do not run to $work/gone.
describe_brokers() {
  job_tool 'kafka-cluster.sh list-endpoints' --include-fenced-brokers >"$work/endpoints" || return 1
  awk '
    $1 == "ID" { for (i = 1; i <= NF; i++) column[$i] = i; next }
    column["STATE"] && $column["ENDPOINT_TYPE"] == "broker" { print $1, ($column["RACK"] == "null" ? "-" : $column["RACK"]), $column["STATE"] }
  ' "$work/endpoints" >"$work/registered"
  awk '$3 == "unfenced" { print $1, $2 }' "$work/registered" >"$work/brokers"
  awk '$3 != "unfenced" { print $1 }' "$work/registered" >"$work/gone"
}

declared() { [[ " $BROKERS $DRAINING " == *" $1 "* ]]; }

# Succeeds if all declared brokers run, and no others.
as_declared() {
  local id others=''
  describe_brokers || return 1
  for id in $BROKERS $DRAINING; do
    grep -q "^$id " "$work/brokers" || { tell "waiting: broker $id does not run yet"; return 1; }
  done
  for id in $(cut -d ' ' -f 1 "$work/brokers"); do
    declared "$id" || others+=" $id"
  done
  [ -z "$others" ] || {
    tell "waiting: brokers$others run, but are not declared; they are about to stop, or a newer Job exists"
    return 1
  }
}

# Refuses to drain brokers if one zone would have too few left, because it would hold the same replicas on fewer disks than other zones.
zones_stay_filled() {
  [ -n "$DRAINING" ] || return 0
  local report
  report=$(awk -v draining=" $DRAINING " '
    { zone[$2] += index(draining, " " $1 " ") ? 0 : 1; ids[$2] = ids[$2] " " $1 }
    END {
      for (z in zone) { if (most == "" || zone[z] > most) most = zone[z]; if (least == "" || zone[z] < least) { least = zone[z]; emptiest = z } }
      if (most - least > 1) print emptiest " would keep " least " of its brokers (" substr(ids[emptiest], 2) "), others " most
    }' "$work/brokers")
  [ -z "$report" ] || refuse "without $DRAINING, $report; drain brokers of the fullest zone, or as many in each"
}

cordon() {
  local id
  job_tool kafka-configs.sh --describe --entity-type brokers >"$work/broker-configs" || return 1
  awk '/^Dynamic configs for broker / { id = $5 } /^ +cordoned\.log\.dirs=./ { print id }' "$work/broker-configs" >"$work/cordoned"
  for id in $DRAINING; do
    grep -qx "$id" "$work/cordoned" && continue
    echo "broker $id: cordoned, it gets no new partitions"
    job_tool kafka-configs.sh --alter --entity-type brokers --entity-name "$id" --add-config 'cordoned.log.dirs=*' >"$work/said" || {
      # Metadata versions before 4.3 have no cordons.
      grep -qE 'InvalidConfiguration|UnsupportedVersion' "$work/said" "$work/errors" || return 1
      tell "broker $id can't be cordoned at this metadata version, so it may still get new partitions"
    }
  done
  for id in $BROKERS; do
    grep -qx "$id" "$work/cordoned" || continue
    echo "broker $id: uncordoned, it gets new partitions again"
    job_tool kafka-configs.sh --alter --entity-type brokers --entity-name "$id" --delete-config cordoned.log.dirs >/dev/null || return 1
  done
}

# Writes the partitions to $work/partitions, one per line: topic number replicas. Returns 1 while one is under-replicated, and 2 while one moves.
describe_topics() {
  job_tool kafka-topics.sh --describe >"$work/describe" || return 1
  awk -F '\t' "$FIELDS"'
    {
      read_fields()
      if (!(("Partition" in field) && ("Replicas" in field) && ("Isr" in field))) next
      name = field["Topic"] "-" field["Partition"]
      if (field["Adding Replicas"] field["Removing Replicas"] != "") print "moving " name
      else if (split(field["Isr"], isr, ",") < split(field["Replicas"], replicas, ",")) print "under-replicated " name
      print "partition " field["Topic"] " " field["Partition"] " " field["Replicas"]
    }' "$work/describe" >"$work/state"
  grep '^partition ' "$work/state" | cut -d ' ' -f 2- >"$work/partitions" || true
  ! listed moving || return 2
  ! listed under-replicated || return 1
}

listed() {
  grep "^$1 " "$work/state" >"$work/listed" || return 1
  tell "waiting: $1 partitions: $(wc -l <"$work/listed"), such as $(head -n 3 "$work/listed" | cut -d ' ' -f 2 | tr '\n' ' ')"
}

# Writes the size of each partition's largest replica to $work/sizes, one per line: topic-number bytes. An unresponsive broker counts as empty.
describe_sizes() {
  job_tool kafka-log-dirs.sh --describe >"$work/logs" || return 1
  tr '{}' '\n\n' <"$work/logs" | awk '
    match($0, /"partition":"[^"]*"/) {
      name = substr($0, RSTART + 13, RLENGTH - 14)
      if (match($0, /"size":[0-9]+/)) { bytes = substr($0, RSTART + 7, RLENGTH - 7) + 0; if (bytes > size[name]) size[name] = bytes }
    }
    END { for (name in size) printf "%s %.0f\n", name, size[name] }' >"$work/sizes"
}

# Writes the next batch to $work/moves.
plan() {
  local unfinished=0
  describe_sizes || return 1
  ! grep -q 'replication\.throttled\.rate=' "$work/broker-configs" || unfinished=1
  {
    awk -v draining=" $DRAINING " '{ print "broker", $1, $2, index(draining, " " $1 " ") ? "leave" : "keep" }' "$work/brokers"
    awk 'NR == FNR { size[$1] = $2; next } { print "partition", $1, $2, $3, size[$1 "-" $2] + 0 }' "$work/sizes" "$work/partitions"
  } | awk -v most="$MOVES" -v little="$THROTTLE" -v unfinished="$unfinished" -f "$planner" >"$work/moves" || return 1
  ! grep -q '^blocked ' "$work/moves" || refuse "$(sed -n 's/^blocked //p' "$work/moves"); declare more brokers, or fewer copies"
}

# Converts lines with "topic number replicas" to the JSON that the tool reads.
assignment() {
  awk '
    { rows = rows (rows == "" ? "" : ",") "{\"topic\":\"" $1 "\",\"partition\":" $2 ",\"replicas\":[" $3 "]}" }
    END { print "{\"version\":1,\"partitions\":[" rows "]}" }'
}

reassign() {
  job_tool kafka-reassign-partitions.sh "$@" >"$work/said" || { cat "$work/said" >&2; return 1; }
}

# Starts a batch. Kafka then moves the partitions without this task.
move() {
  awk '{ print $2, $3, $4 }' "$work/moves" | assignment >"$work/batch.json"
  awk '{ bytes += $5 } END { printf "moving %d partitions, %.0f bytes\n", NR, bytes }' "$work/moves"
  reassign --execute --disallow-replication-factor-change --throttle "$THROTTLE" --reassignment-json-file "$work/batch.json"
}

throttled() {
  local kind
  for kind in brokers topics; do
    job_tool kafka-configs.sh --describe --entity-type "$kind" >"$work/throttles" || return 0 # unknown: assume that there are some
    ! grep -qE '^ +(leader|follower)\.replication\.throttled\.' "$work/throttles" || return 0
  done
  return 1
}

# Removes the throttles of all topics and brokers.
lift_throttles() {
  throttled || return 0
  echo 'removing the throttles'
  assignment <"$work/partitions" >"$work/all.json"
  reassign --verify --reassignment-json-file "$work/all.json" || return 1
  ! throttled || { echo 'throttles are still there' >&2; return 1; }
}

# Unregisters brokers that are not declared and hold no partitions.
unregister() {
  local id
  while read -r id; do
    ! declared "$id" || continue
    echo "broker $id is gone and empty: unregistering it"
    job_tool 'kafka-cluster.sh unregister' --id "$id" >/dev/null || return 1
  done <"$work/gone"
}

# One step. Returns 0 when nothing is left to do, 1 when it has to wait, 2 while partitions move.
step() {
  stop_if_superseded
  describe_topics || return $?
  as_declared || return 1
  zones_stay_filled
  cordon && plan || return 1
  if [ -s "$work/moves" ]; then
    move || return 1
    return 2
  fi
  lift_throttles && unregister
}

while true; do
  code=0
  step || code=$?
  case $code in
    0) break ;;
    2) [ "${WAIT_SECONDS:-}" != 0 ] || exit 4; SECONDS=0 ;;
    *) give_up_in_time ;;
  esac
  pause
done
echo "the partitions are spread evenly over the brokers ${BROKERS}${DRAINING:+; $DRAINING hold none}"
