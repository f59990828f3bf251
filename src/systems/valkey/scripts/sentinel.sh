#!/usr/bin/env bash
# Runs the Sentinel of a pod. It keeps the primary and the epochs of its former configuration. The members are listed again at each start,
# so that a lone Sentinel never counts as a majority, and removed pods are forgotten.
# A Sentinel without a former configuration names the first pod with the epoch 0, until another one tells it a newer decision.
# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

# The commands that clients need to find the primary: https://valkey.io/topics/sentinel/#sentinel-access-control-list-authentication
CLIENTS='&* +@connection -@dangerous +role +subscribe +psubscribe +unsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels'

start() {
  local file=$DATA/sentinel.conf
  read -r _ _ _ primary _ < <(grep -s '^sentinel monitor ' "$file") || primary=$(member 0)
  acl "$CLIENTS" >"$RUN/sentinel.acl"
  {
    cat "$FILES/tls.conf" "$FILES/sentinel.conf"
    grep -sE '^sentinel [a-z]+-epoch ' "$file"
    echo "aclfile $RUN/sentinel.acl"
    printf 'sentinel %s\n' "monitor primary $primary 6379 $((REPLICAS / 2 + 1))" "auth-pass primary $REDISCLI_AUTH" "sentinel-pass $REDISCLI_AUTH"
    printf 'sentinel %s\n' "announce-ip $ME" "myid $(digest "$ME" | cut -c-40)"
    for host in $(peers); do echo "sentinel known-sentinel primary $host 26379 $(digest "$host" | cut -c-40)"; done
    for host in "$ME" $(peers); do [ "$host" = "$primary" ] || echo "sentinel known-replica primary $host 6379"; done
  } >"$file.new" && mv "$file.new" "$file" && exec "$PROGRAM-server" "$file" --sentinel
}

# It stops at once, even while its server hands over. Restarted Sentinels would otherwise meet that of a removed pod, and count it as a voter.
trap 'exit 0' TERM

# Sentinel has no command that reloads a certificate.
supervise "$FILES/users" "$TLS"/*
