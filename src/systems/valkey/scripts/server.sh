#!/usr/bin/env bash
# Starts the server of a pod.
#
# Guarantees:
# - The server starts as a replica of the primary that a majority of the Sentinels names.
# - If they name this pod, it may have lost its data, and as a primary it would make the replicas delete theirs. So it keeps its port closed while
#   another server has newer data. The Sentinels then promote that server, however fast this one has restarted.
# - With retained volumes, `backup` or `restore`, a primary without data starts only as empty-volume.sh permits.
# - Changed users, passwords and certificates are loaded without a restart. A changed password closes the connections of its user.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

# Volumes whose times differ by no more than this count as equal, because probes and clocks differ.
EQUAL_SECONDS=30

# An empty server of a cache waits this long for a missing server, from its start or from the last answer of a server with data.
CACHE_WAIT_SECONDS=30

is_cache() {
  grep -qx 'appendonly no' <<< "$(own_settings valkey.conf)"
}

# Sets `primary` to the newest decision of the Sentinels. Fails, and sets `reason`, unless a majority answers.
find_primary() {
  local host epoch named sentinels=0 newest_epoch=-1
  for host in "$ME" $(peers); do
    # The address is read after the epoch, so it is never the older of the two.
    epoch=$(ask_sentinel "$host" master | sed -n '/^config-epoch$/{n;p}')
    [ -n "$epoch" ] || continue
    named=$(ask_sentinel "$host" get-master-addr-by-name | sed -n 1p)
    [ -n "$named" ] || continue
    sentinels=$((sentinels + 1))
    if ((epoch > newest_epoch)); then
      newest_epoch=$epoch
      primary=$named
    fi
  done
  reason="only $sentinels of $REPLICAS Sentinels answer"
  is_majority "$sentinels"
}

# After compare_servers: whether this server may become the primary although others don't answer.
may_ignore_missing_servers() {
  # Writes need a majority of the servers, so every majority of the volumes contains the last writes. An empty volume is no evidence.
  if ((own_time != NO_DATA)); then
    is_majority "$with_data"
    return
  fi
  # This server is empty, and a missing one may have the only copy. Only a cache gives that copy up.
  is_cache && is_majority "$answering" && ((SECONDS - ${newer_data_seen:-0} > CACHE_WAIT_SECONDS))
}

# Fails, and sets `reason`, if another server has newer data or may have it.
may_be_primary() {
  compare_servers
  if ((newest_time > own_time + EQUAL_SECONDS)); then
    newer_data_seen=$SECONDS
    nominate_newest
    reason="$newest_host has newer data, and the Sentinels have not promoted a replica yet"
    return 1
  fi
  if ((answering == REPLICAS)); then
    return 0
  fi
  reason="only $answering of $REPLICAS servers answer, and the others may have newer data"
  may_ignore_missing_servers
}

# Whether the program declares retained volumes, `backup` or `restore`. The files can change while the pod waits.
is_guarded() {
  [ -e "$FILES/record-key" ] || [[ -n ${BACKUPS:-} && -e $FILES/empty-volume.sh ]]
}

may_start() {
  if ((REPLICAS > 1)); then
    find_primary || return 1
    [ "$primary" = "$ME" ] || return 0
    may_be_primary || return 1
  fi
  if is_guarded && (($(volume_time) == NO_DATA)); then
    # shellcheck source=empty-volume.sh
    . "$FILES/empty-volume.sh"
    may_start_empty
  fi
}

wait_until_may_start() {
  local logged=''
  until may_start; do
    if [ "$reason" != "$logged" ]; then
      echo "waiting: $reason"
      logged=$reason
    fi
    sleep 1
  done
}

# Without any volume, a new cluster and one that has lost all its data look the same.
report_empty_start() {
  if [ "$primary" = "$ME" ] && ! is_cache && [ ! -d "$DATA/appendonlydir" ]; then
    echo 'starting as the primary without data: the cluster is new, or its volumes are lost'
  fi
}

configuration() {
  cat "$FILES/tls.conf"
  own_settings valkey.conf
  echo "dir $DATA"
  echo "unixsocket $SOCKET"
  echo "aclfile $RUN/server.acl"
  echo "masterauth $REDISCLI_AUTH"
  echo "replica-announce-ip $ME"
  # See "The choice of the newest server" in common.sh for these two.
  echo 'replica-priority 0'
  echo "cluster-node-timeout $(volume_time)"
  if [ "$primary" != "$ME" ]; then
    echo "replicaof $primary $SERVER_PORT"
  fi
}

write_acl() {
  acl '' > "$RUN/server.acl"
}

# close_outdated_connections FORMER_ACL: ACL LOAD keeps the connections of a user whose password has changed. Replicas log in as `default`,
# which can have several passwords, so their connections are spared.
close_outdated_connections() {
  local name rules hash
  while read -r _ name rules; do
    while read -r hash; do
      if ! grep -q "^user $name .*$hash" "$RUN/server.acl"; then
        ask_own_server client kill user "$name" type normal > /dev/null
        ask_own_server client kill user "$name" type pubsub > /dev/null
      fi
    done < <(grep -oE '#[0-9a-f]{64}' <<< "$rules")
  done <<< "$1"
}

# Setting the same path makes the server read all files of TLS again.
load_credentials() {
  local users certificate
  write_acl
  users=$(ask_own_server acl load)
  certificate=$(ask_own_server config set tls-cert-file "$TLS/tls.crt")
  echo "loading users: ${users:-no answer}; loading the certificate: ${certificate:-no answer}"
  [ "$users" = OK ] && [ "$certificate" = OK ]
}

# watch_credentials VERSION ACL: the arguments describe the credentials with which the server starts.
watch_credentials() {
  local loaded_version=$1 loaded_acl=$2 version
  while sleep 5; do
    version=$(credentials_version)
    if [ "$version" != "$loaded_version" ] && load_credentials; then
      close_outdated_connections "$loaded_acl"
      loaded_version=$version
      loaded_acl=$(< "$RUN/server.acl")
    fi
  done
}

trap 'exit 1' TERM
rm -f "$SOCKET" "$JOINED"

# A snapshot from an earlier synchronization would bring old keys back. Unfinished files of a crashed server would keep the volume full.
rm -f "$DATA/sync.rdb" "$DATA"/temp-*.rdb "$DATA"/temp-rewriteaof-*.aof

primary=$ME
wait_until_may_start
report_empty_start

# Sentinel makes the server rewrite this file. It is in memory, because it contains the password.
configuration > "$RUN/server.conf"

first_version=$(credentials_version)
write_acl
first_acl=$(< "$RUN/server.acl")
watch_credentials "$first_version" "$first_acl" &
exec "$PROGRAM-server" "$RUN/server.conf"
