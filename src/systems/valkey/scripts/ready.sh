#!/usr/bin/env bash
# The readiness probe of a Valkey pod.
#
# Guarantees:
# - After each start of the server, the probe first succeeds when the pod can replace another one. A rolling restart waits for that.
# - From then on the server only has to answer. If replicas were not Ready without their primary, no proxy would be left to lead clients to the next one.
# - Clients that use all connections of the proxy don't delay the first success, and those that use all of the server don't end it.
# - While the volume is up to date, each probe records that in the time of $CURRENT.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

not_ready() {
  echo "$1"
  exit 1
}

follows_primary() {
  has_line "$info" master_link_status:up
}

# Deleting a key that does not exist changes nothing. A replica and a deposed primary refuse it.
accepts_writes() {
  [ "$(ask_own_server del cdk8s-data:check)" = 0 ]
}

volume_is_up_to_date() {
  has_line "$info" aof_enabled:1 || return 1
  # After a full synchronization, the volume has the old data until the append-only file is rewritten.
  if has_line "$info" 'aof_rewrite_(in_progress|scheduled):1'; then
    return 1
  fi
  follows_primary || accepts_writes
}

# A replica with an append-only file keeps the snapshot that it has received, but the rewrite after the load needs that space. A server that is
# loading has opened the file already.
delete_received_snapshot() {
  if [ -e "$DATA/sync.rdb" ] && has_line "$info" 'loading:1|master_link_status:up'; then
    rm -f "$DATA/sync.rdb"
  fi
}

# A full server sends an error and closes the connection, sometimes before the client has sent its command.
is_full() (
  trap '' PIPE
  [[ $(timeout 3 "$PROGRAM-cli" -s "$SOCKET" ping 2>&1) =~ 'max number of clients'|'Broken pipe' ]]
)

check_loaded() {
  if ! has_line "$info" loading:0 || has_line "$info" master_sync_in_progress:1; then
    not_ready 'the server has not started, or is loading data'
  fi
}

# A server with a copy of the data gets a priority, with which Sentinel may promote it.
check_promotable() {
  if has_copy "$info" && [ "$(ask_own_server config set replica-priority 100)" = OK ]; then
    return
  fi
  # The primary may be gone for good, after all pods have stopped.
  compare_servers
  nominate_newest
  not_ready 'the server has not copied the primary'
}

check_proxy() {
  # shellcheck source=proxy-state.sh
  . "${BASH_SOURCE%/*}/proxy-state.sh"
  if ! has_line "$(proxy_state 3 || ask localhost "$PROXY_PORT" role)" 'master|full'; then
    not_ready 'the proxy finds no primary that accepts writes'
  fi
}

# Other pods may resolve the name of this one to its former address for 30 s.
check_sentinels() {
  local host replicas
  for host in $(peers); do
    replicas=$(known_replicas "$host")
    [ -n "$replicas" ] || continue
    if ! is_connected "$replicas" "$ME"; then
      not_ready "the Sentinel of $host is not connected to this server"
    fi
  done
}

info=$(ask_own_server info persistence replication)
if [ -f "$JOINED" ] && ! has_line "$info" 'loading:.' && is_full; then
  exit 0
fi
delete_received_snapshot
check_loaded
if volume_is_up_to_date; then
  touch "$CURRENT"
fi
if [ -f "$JOINED" ]; then
  exit 0
fi

check_promotable
if ((REPLICAS > 1)); then
  check_proxy
fi
if ! has_line "$info" role:master; then
  check_sentinels
fi
touch "$JOINED"
