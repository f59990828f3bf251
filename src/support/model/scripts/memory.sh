# shellcheck shell=bash
# Prints oom-kills: the processes of this container that the kernel has killed for memory. Every health check begins with this file.

: "${CGROUP:=/sys/fs/cgroup}"

# Version 2 of cgroups has the first file, and version 1 the second.
for counters in "$CGROUP/memory.events" "$CGROUP/memory/memory.oom_control"; do
  if [ -r "$counters" ]; then
    sed -n 's/^oom_kill /oom-kills /p' "$counters"
  fi
done
