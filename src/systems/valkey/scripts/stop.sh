#!/usr/bin/env bash
# The preStop hook. A primary stops acknowledging writes, waits until the replicas have all of them, and lets a Sentinel promote one.
# If that fails, the server still sends its last writes when it stops, and the Sentinels promote a replica when they miss it.
# The connected replicas count as peers too, because pods may have been added since this one started.
# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

# all_peers_have PATTERN: whether each server that answers has such a line in INFO. Ends the hook if none answers, or if this one is no primary.
all_peers_have() {
  info=$(here info replication) answering=''
  has role:master || exit 0
  for host in $(sed -n 's/^slave[0-9]*:ip=\([^,]*\).*/\1/p' <<<"$info" | cat - <(peers) | sort -u); do
    info=$(ask "$host" 6379 info replication)
    [ -n "$info" ] || continue
    has "$1" || return 1
    answering+=" $host"
  done
  [ -n "$answering" ] || exit 0
}

# within SECONDS COMMAND...: repeats the command until it succeeds, or ends the hook.
within() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do ((SECONDS < deadline)) || exit 0; sleep 0.1; done
}

# Sentinel may choose any replica, from information that is up to 10 s old.
caught_up() { all_peers_have "slave_repl_offset:$(here info replication | sed -n 's/^master_repl_offset://p')"; }
promoted() { [[ $(ask "$sentinel" 26379 sentinel get-master-addr-by-name primary) =~ ^(.*\.svc) && ${BASH_REMATCH[1]} != "$ME" ]]; }

within 60 all_peers_have master_link_status:up

# A ping in the replication stream would put the other replicas ahead of the promoted one, and they would have to copy all data again.
# The pause outlasts the process. Waiting clients lose their connection without an acknowledgement.
here config set repl-ping-replica-period 3600
here client pause 120000 write
within 5 caught_up
for sentinel in $answering; do
  [ "$(ask "$sentinel" 26379 sentinel failover primary)" != OK ] || { within 10 promoted; break; }
done
