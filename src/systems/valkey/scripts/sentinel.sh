#!/usr/bin/env bash
# Runs the Sentinel of a pod.
#
# Guarantees:
# - The Sentinel keeps the primary and the epochs of its former configuration. Without one it names the first pod with the epoch 0, until another
#   Sentinel tells it a newer decision.
# - The members are listed again at each start. So a lone Sentinel never counts as a majority, and removed pods are forgotten.
# - The process restarts when users, passwords or the certificate change, because Sentinel has no command that reloads a certificate.
# - If the Sentinels notice a failure too late to accept any replica, late-failover.sh gives them one.
# - If a socket error keeps the Sentinel in a busy loop, busy-loop.sh ends it.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"
# shellcheck source=late-failover.sh
. "${BASH_SOURCE%/*}/late-failover.sh"
# shellcheck source=busy-loop.sh
. "${BASH_SOURCE%/*}/busy-loop.sh"

CONFIGURATION=$DATA/sentinel.conf

# The commands that clients need to find the primary: https://valkey.io/topics/sentinel/#sentinel-access-control-list-authentication
CLIENT_RULES='&* +@connection -@dangerous +role +subscribe +psubscribe +unsubscribe'
CLIENT_RULES+=' +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels'

sentinel_id() {
  digest "$1" | cut -c-40
}

last_primary() {
  local host
  host=$(sed -n 's/^sentinel monitor primary \([^ ]*\) .*/\1/p' "$CONFIGURATION" 2> /dev/null)
  echo "${host:-$(member 0)}"
}

configuration() {
  local primary host
  primary=$(last_primary)
  cat "$FILES/tls.conf"
  own_settings sentinel.conf
  grep -sE '^sentinel [a-z]+-epoch ' "$CONFIGURATION"
  echo "unixsocket $SENTINEL_SOCKET"
  echo "aclfile $RUN/sentinel.acl"
  echo "sentinel monitor primary $primary $SERVER_PORT $((REPLICAS / 2 + 1))"
  echo "sentinel auth-pass primary $REDISCLI_AUTH"
  echo "sentinel sentinel-pass $REDISCLI_AUTH"
  echo "sentinel announce-ip $ME"
  echo "sentinel myid $(sentinel_id "$ME")"
  for host in $(peers); do
    echo "sentinel known-sentinel primary $host $SENTINEL_PORT $(sentinel_id "$host")"
  done
  for host in "$ME" $(peers); do
    if [ "$host" != "$primary" ]; then
      echo "sentinel known-replica primary $host $SERVER_PORT"
    fi
  done
}

start_sentinel() {
  local text
  acl "$CLIENT_RULES" > "$RUN/sentinel.acl"
  text=$(configuration)
  # On a full volume, the former configuration stays.
  echo "$text" > "$CONFIGURATION.new" || return
  mv "$CONFIGURATION.new" "$CONFIGURATION" || return
  exec "$PROGRAM-server" "$CONFIGURATION" --sentinel
}

# It stops at once, even while its server hands over. Restarted Sentinels would otherwise meet that of a removed pod, and count it as a voter.
trap 'exit 0' TERM
watch_for_late_failover &
watch_for_busy_loop &
supervise start_sentinel credentials_version
