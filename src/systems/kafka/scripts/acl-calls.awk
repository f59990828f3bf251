# Prints few calls of kafka-acls.sh that change exactly the given ACLs, for run_calls of bulk-task.sh.
#
# A call applies all its operations to all its resources and principals. So the operations on a resource are joined
# first, then the resources with the same operations, and then the principals with the same calls. --consumer means
# DESCRIBE and READ on topics, and READ on groups. --producer is not used, because it includes CREATE.
#
# Input: sorted lines PRINCIPAL PATTERN_TYPE HOST RESOURCE_TYPE RESOURCE_NAME OPERATION, separated by tabs.
# Variable: change, which is --add or --remove.

# Converts DESCRIBE_CONFIGS to DescribeConfigs.
function camel_case(operation,    i, count, words, text) {
  count = split(operation, words, "_")
  for (i = 1; i <= count; i++) text = text substr(words[i], 1, 1) tolower(substr(words[i], 2))
  return text
}

function resource_options(type, name) {
  if (type == "CLUSTER") return FS "--cluster"
  if (type == "USER") return FS "--user-principal" FS name
  gsub(/_/, "-", type)
  return FS "--" tolower(type) FS name
}

# Appends options to a batch of the key. Batches hold 50, so that a call stays within its time limit and Linux's ARG_MAX.
function append(batches, key, options,    batch) {
  batch = key SUBSEP int(appended[key] / 50)
  appended[key]++
  batches[batch] = batches[batch] options
}

# `scope`: the options for the pattern type and the host.
function join_principal(principal, scope, options) {
  append(principals, scope options, FS "--allow-principal" FS principal)
}

function join_consumers(    batch, part, groups) {
  for (batch in resources) {
    split(batch, part, SUBSEP)
    groups = part[1] SUBSEP part[2] SUBSEP "GROUP" SUBSEP READ SUBSEP part[5]
    if (part[3] != "TOPIC" || part[4] != (DESCRIBE READ) || !(groups in resources)) continue
    join_principal(part[1], part[2], FS "--consumer" resources[batch] resources[groups])
    joined[batch] = joined[groups] = 1
  }
}

BEGIN {
  FS = OFS = "\t"
  READ = FS "--operation" FS "Read"
  DESCRIBE = FS "--operation" FS "Describe"
}
{
  resource = $1 SUBSEP FS "--allow-host" FS $3 FS "--resource-pattern-type" FS $2 SUBSEP $4 SUBSEP $5
  if (!(resource in operations)) in_order[++total] = resource
  operations[resource] = operations[resource] FS "--operation" FS camel_case($6)
}
END {
  for (i = 1; i <= total; i++) {
    split(in_order[i], part, SUBSEP)
    key = part[1] SUBSEP part[2] SUBSEP part[3] SUBSEP operations[in_order[i]]
    append(resources, key, resource_options(part[3], part[4]))
  }
  if (change == "--add") join_consumers()
  for (batch in resources) {
    split(batch, part, SUBSEP)
    if (!(batch in joined)) join_principal(part[1], part[2], part[4] resources[batch])
  }
  for (batch in principals) {
    split(batch, part, SUBSEP)
    description = change principals[batch] part[1]
    gsub(FS, " ", description)
    print description, "kafka-acls.sh", change, "--force" principals[batch] part[1]
  }
}
