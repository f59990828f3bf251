# shellcheck shell=bash
# Asks a member of Cassandra for its view of the ring. Prints `ring STATE ADDRESS` for each member, or silent.
# Prints `unreachable ADDRESS` for each member that is up in that view, but accepts no connection from this one.
# Argument: the port on which members connect to each other.

port=$1

# Gossip passes through third members, so two members that are cut off from each other still see each other as up.
report_unreachable() {
  local address
  for address in "$@"; do
    timeout 5 bash -c "exec 3<> /dev/tcp/$address/$port" 2> /dev/null || echo "unreachable $address" &
  done
  wait
}

if status=$(timeout 45 nodetool status 2>&1); then
  sed -nE 's/^([UD][NLJM]) +([^ ]+) .*/ring \1 \2/p' <<< "$status"
  mapfile -t up < <(sed -nE 's/^U[NLJM] +([^ ]+) .*/\1/p' <<< "$status")
  report_unreachable "${up[@]}"
else
  echo "silent ${status%%$'\n'*}"
fi
report_volume /var/lib/cassandra data/system
