# shellcheck shell=bash
# Ends a health check with the fact `unasked` if a member of Strimzi can't run it. It precedes health.sh, and has the same argument.
#
# Strimzi's probes start no JVM, so a member may have no memory for a tool, and the kernel would then kill the server.

# Two tools run at once in a member that is both a broker and a controller.
: "${TOOL_MIB:=200}"

unasked() {
  echo "unasked $1"
  exit 0
}

# Succeeds if the container has $1 MiB beside the memory of its processes. The first names are those of version 2 of cgroups.
has_room() {
  local limit used
  limit=$(cat "$CGROUP/memory.max" "$CGROUP/memory/memory.limit_in_bytes" 2> /dev/null)
  used=$(sed -nE 's/^(anon|total_rss) //p' "$CGROUP/memory.stat" "$CGROUP/memory/memory.stat" 2> /dev/null)
  [[ $limit != [0-9]* ]] || ((limit - used >= $1 << 20))
}

[ -r "$FUNCTIONS" ] || unasked 'their manifests lack the health checks'
roles=$(sed -n 's/^process\.roles=//p' "${SERVER_PROPERTIES:-/tmp/strimzi.properties}")
[[ $roles != *,* ]] || TOOL_MIB=$((2 * TOOL_MIB))
[ "$1" = volume ] || has_room "$TOOL_MIB" || unasked "they lack $TOOL_MIB MiB of free memory for Kafka's tools"
