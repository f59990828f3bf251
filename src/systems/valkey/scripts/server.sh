#!/usr/bin/env bash
# Starts the server as a replica of the primary that the Sentinels name.
#
# If they name this pod, it may have lost its data, and as a primary it would make the replicas delete theirs. So it keeps its port closed while
# another server has better data. The Sentinels then promote that server, however fast this one has restarted.
# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"
trap 'exit 1' TERM

# A snapshot from an earlier synchronization would bring old keys back.
rm -f "$SOCKET" "$RUN/joined" "$DATA/sync.rdb" "$DATA"/temp-*.rdb

# Sets $primary to the newest decision that a majority of the Sentinels knows. The address is read after the epoch, so it is never the older one.
find_primary() {
  local answers=0 newest=-1
  for host in "$ME" $(peers); do
    epoch=$(ask "$host" 26379 sentinel master primary | sed -n '/^config-epoch$/{n;p}')
    [ -n "$epoch" ] && read -r named < <(ask "$host" 26379 sentinel get-master-addr-by-name primary) || continue
    ((++answers, epoch <= newest)) || newest=$epoch primary=$named
  done
  reason="only $answers of $REPLICAS Sentinels answer"
  ((answers > REPLICAS / 2))
}

# Succeeds if no other server has better data. Volumes that were up to date within 30 s count as equal, because probes and clocks differ.
# An empty server needs answers from all others, because the missing one may have the only copy. A cache does without them after 30 s.
may_lead() {
  survey
  reason="$newest has newer data, and the Sentinels have not promoted a replica yet"
  ((best <= mine + 30)) || { nominate; return 1; }
  reason="only $answers of $REPLICAS servers answer, and the others may have newer data"
  ((answers == REPLICAS)) || { ((answers > REPLICAS / 2)) && { ((mine > 0)) || { ((SECONDS > 30)) && grep -qx 'appendonly no' "$FILES/valkey.conf"; }; }; }
}

primary=$ME
until ((REPLICAS == 1)) || { find_primary && { [ "$primary" != "$ME" ] || may_lead; }; }; do
  [ "$reason" = "${said:-}" ] || echo "waiting: $reason"
  said=$reason; sleep 1
done

# Sentinel makes the server rewrite this file. It is in memory, because it contains the password.
{
  cat "$FILES/tls.conf" "$FILES/valkey.conf"
  printf '%s\n' "dir $DATA" "unixsocket $SOCKET" "aclfile $RUN/server.acl" "masterauth $REDISCLI_AUTH" "replica-announce-ip $ME" "replica-priority 0" "cluster-node-timeout $(stat -c %Y "$CURRENT" 2>/dev/null || echo 0)"
  [ "$primary" = "$ME" ] || echo "replicaof $primary 6379"
} >"$RUN/server.conf"

# Applies changed users and renewed certificates without a restart. Setting the same path makes the server read all files of TLS again.
seen=$(cat "$FILES/users" "$TLS"/* | sha256sum)
acl >"$RUN/server.acl"
while sleep 5; do
  now=$(cat "$FILES/users" "$TLS"/* | sha256sum)
  [ "$now" != "$seen" ] && acl >"$RUN/server.acl" || continue
  answer=$(here acl load; here config set tls-cert-file "$TLS/tls.crt")
  echo "loading users and certificate: ${answer//$'\n'/ }"
  [ "$answer" != $'OK\nOK' ] || seen=$now
done &
exec "$PROGRAM-server" "$RUN/server.conf"
