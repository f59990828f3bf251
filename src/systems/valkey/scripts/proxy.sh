#!/usr/bin/env bash
# Runs HAProxy, which passes connections on to the server that accepts writes. It does not decrypt them.
# It watches all pods that a cluster can have, because a pod that was just added may become the primary before this one restarts.
# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

# A full server would refuse the health check, and lose all its clients. So the proxies together leave 100 connections free.
start() {
  clients=$(sed -n 's/^maxclients //p' "$FILES/valkey.conf")
  {
    cat "$FILES/haproxy.cfg"
    [ -e /proc/net/if_inet6 ] && echo '  bind :::6380 v4v6' || echo '  bind :6380'
    for i in {0..6}; do echo "  server $i $(member $i).$DOMAIN:6379 ca-file $TLS/ca.crt verifyhost $HEADLESS maxconn $(((${clients:-10000} - 100) / REPLICAS))"; done
  } >"$RUN/haproxy.cfg" && exec haproxy -db -f "$RUN/haproxy.cfg"
}

# When the pod is deleted, the proxy runs until the server has stopped, and until the pod has left the Service. HAProxy's image stops with USR1.
trap 'sleep 2; while [ -S "$SOCKET" ]; do sleep 0.5; done; exit 0' TERM USR1
supervise "$TLS/ca.crt"
