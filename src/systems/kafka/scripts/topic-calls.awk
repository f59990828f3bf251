# Prints the calls that make topics as declared, for run_calls of bulk-task.sh. Exits with 3 if a change is refused.
# Arguments: the existing topics, their settings and the declared topics, in the formats of topics.sh.

function refuse(problem, fix) {
  print "refused: topic " $1 " has " problem ". " fix | "cat >&2"
  refused = 1
}

function create(    i, options) {
  for (i = 4; i <= NF; i++) options = options OFS "--config" OFS $i
  print "topic " $1 ": creating it with " $2 " partitions and " $3 " replicas", "kafka-topics.sh", "--create",
    "--if-not-exists", "--topic", $1, "--partitions", $2, "--replication-factor", $3 options
}

# For --alter, the tool reads the name as a regular expression.
function grow(    pattern) {
  pattern = $1
  gsub(/\./, "[.]", pattern)
  print "topic " $1 ": growing from " partitions[$1] " to " $2 " partitions", "kafka-topics.sh", "--alter",
    "--topic", pattern, "--partitions", $2
}

function key(pair) {
  return substr(pair, 1, index(pair, "=") - 1)
}

# One call sets and resets, because Kafka checks settings against each other. Brackets protect the commas of a value.
function configure(    i, count, keys, declared, added, removed, text, options) {
  for (i = 4; i <= NF; i++) {
    declared[key($i)] = 1
    if (!(($1, $i) in settings)) added = added "," key($i) "=[" substr($i, index($i, "=") + 1) "]"
  }
  count = split(setting_keys[$1], keys, " ")
  for (i = 1; i <= count; i++) {
    if (!(keys[i] in declared) && keys[i] !~ /\.replication\.throttled\.replicas$/) removed = removed "," keys[i]
  }
  if (added != "") {
    text = " setting " substr(added, 2)
    options = OFS "--add-config" OFS substr(added, 2)
  }
  if (removed != "") {
    text = text " resetting " substr(removed, 2) " to the cluster's default"
    options = options OFS "--delete-config" OFS substr(removed, 2)
  }
  if (options == "") return
  print "topic " $1 ":" text, "kafka-configs.sh", "--alter", "--entity-type", "topics", "--entity-name", $1 options
}

BEGIN { OFS = "\t" }
FILENAME == ARGV[1] {
  partitions[$1] = $2 + 0
  replicas[$1] = $3 + 0
  next
}
FILENAME == ARGV[2] {
  settings[$1, $2] = 1
  setting_keys[$1] = setting_keys[$1] " " key($2)
  next
}
!($1 in partitions) {
  create()
  next
}
$2 < partitions[$1] {
  refuse(partitions[$1] " partitions, and Kafka can't reduce them to " $2,
    "Declare " partitions[$1] ", or create a new topic and move its readers and writers")
}
$3 != replicas[$1] {
  refuse(replicas[$1] " replicas, not " $3 ", and a change moves data between brokers",
    "Declare " replicas[$1] ", or reassign its partitions first (kafka-reassign-partitions)")
}
$2 > partitions[$1] { grow() }
{ configure() }
END { if (refused) exit 3 }
