# shellcheck shell=bash
# Asks a member of Cassandra for its view of the ring. Prints `ring STATE ADDRESS` for each member, or silent.

if status=$(timeout 45 nodetool status 2>&1); then
  sed -nE 's/^([UD][NLJM]) +([^ ]+) .*/ring \1 \2/p' <<< "$status"
else
  echo "silent ${status%%$'\n'*}"
fi
report_volume /var/lib/cassandra
