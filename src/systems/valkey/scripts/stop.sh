#!/usr/bin/env bash
# The preStop hook of a Valkey pod.
#
# Guarantees:
# - A primary stops acknowledging writes, waits until the replicas have all of them, and lets a Sentinel promote one. No acknowledged write is lost.
# - It accepts writes until a Sentinel can promote one replica and redirect the others, which may take 15 s after a replica has started.
# - If a step fails, the hook ends. The server still sends its last writes when it stops, and the Sentinels promote a replica when they miss it.
# - A replica stops at once, and so does a primary whose peers are all gone.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

SENTINEL_SECONDS=15

end_hook() {
  echo "no handover: $1"
  exit 0
}

# replicas_of INFO: prints the peers and the connected replicas, because pods may have been added since this one started.
replicas_of() {
  {
    sed -n 's/^slave[0-9]*:ip=\([^,]*\).*/\1/p' <<< "$1"
    peers
  } | sort -u
}

# all_replicas_have PATTERN: whether each replica that answers has such a line in INFO. Sets `reachable` to their host names.
all_replicas_have() {
  local own_info host info
  own_info=$(ask_own_server info replication)
  has_line "$own_info" role:master || end_hook 'this server is not the primary'
  reachable=()
  for host in $(replicas_of "$own_info"); do
    info=$(ask_server "$host" info replication)
    [ -n "$info" ] || continue
    has_line "$info" "$1" || return 1
    reachable+=("$host")
  done
  ((${#reachable[@]} > 0)) || end_hook 'no replica answers'
}

replicas_are_connected() {
  all_replicas_have master_link_status:up
}

# All of them, because Sentinel may choose any replica, from information that is up to 10 s old.
replicas_have_all_writes() {
  local offset
  offset=$(ask_own_server info replication | sed -n 's/^master_repl_offset://p')
  all_replicas_have "slave_repl_offset:$offset"
}

# is_prepared KNOWN_REPLICAS: whether that Sentinel can promote one replica and redirect all others, without which the new primary refuses writes.
is_prepared() {
  local host
  for host in "${reachable[@]}"; do
    is_connected "$1" "$host" || return 1
  done
  # A replica starts with the priority 0, which Sentinel never promotes, and Sentinel reads the priorities every 10 s.
  has_line "$1" '.* slave-priority [1-9].*'
}

# Sets `prepared` to the pod of a prepared Sentinel. Fails if Sentinels answer, but none of them is prepared.
find_prepared_sentinel() {
  local host replicas answering=0
  for host in "${reachable[@]}"; do
    replicas=$(known_replicas "$host")
    [ -n "$replicas" ] || continue
    if is_prepared "$replicas"; then
      prepared=$host
      return 0
    fi
    answering=$((answering + 1))
  done
  ((answering == 0))
}

# The limit counts from the start of the hook, so this wait does not add to a long one for the replicas.
wait_for_prepared_sentinel() {
  until find_prepared_sentinel || ((SECONDS >= SENTINEL_SECONDS)); do
    sleep 0.5
    # A replica that has stopped meanwhile needs no redirection.
    wait_until 5 replicas_are_connected
  done
}

# names_another_primary HOST: asks the Sentinel of that pod.
names_another_primary() {
  local named
  named=$(ask_sentinel "$1" get-master-addr-by-name | sed -n 1p)
  [[ $named == *.svc && $named != "$ME" ]]
}

# wait_until SECONDS COMMAND...: repeats the command until it succeeds, or ends the hook.
wait_until() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || end_hook "$2 is still false after $1 s"
    sleep 0.1
  done
}

pause_writes() {
  # A ping in the replication stream would put the other replicas ahead of the promoted one, and they would have to copy all data again.
  ask_own_server config set repl-ping-replica-period 3600
  # The pause outlasts the process. Waiting clients lose their connection without an acknowledgement.
  ask_own_server client pause 120000 write
}

promote_replica() {
  local host
  for host in ${prepared:+"$prepared"} "${reachable[@]}"; do
    if [ "$(ask_sentinel "$host" failover)" = OK ]; then
      wait_until 10 names_another_primary "$host"
      return
    fi
  done
  end_hook 'no Sentinel starts a failover'
}

wait_until 60 replicas_are_connected
wait_for_prepared_sentinel
pause_writes
wait_until 5 replicas_have_all_writes
promote_replica
