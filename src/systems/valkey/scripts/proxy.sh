#!/usr/bin/env bash
# Runs HAProxy, which passes connections on to the server that accepts writes. It does not decrypt them.
#
# Guarantees:
# - The proxy watches all pods that a cluster can have, because a pod that was just added may become the primary before this one restarts.
# - The proxies together leave some of a server's connections free. A full server would refuse the health check, and lose all its clients.
# - When the pod is deleted, the proxy runs until the server has stopped, and until the pod has left the Service.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"

MOST_REPLICAS=7
DEFAULT_MAXCLIENTS=10000
FREE_CONNECTIONS=100

connections_per_proxy() {
  local maxclients
  maxclients=$(sed -n 's/^maxclients //p' "$FILES/valkey.conf")
  echo $(((${maxclients:-$DEFAULT_MAXCLIENTS} - FREE_CONNECTIONS) / REPLICAS))
}

configuration() {
  local ordinal connections
  connections=$(connections_per_proxy)
  cat "$FILES/haproxy.cfg"
  if [ -e /proc/net/if_inet6 ]; then
    echo "  bind :::$PROXY_PORT v4v6"
  else
    echo "  bind :$PROXY_PORT"
  fi
  for ((ordinal = 0; ordinal < MOST_REPLICAS; ordinal++)); do
    echo "  server $ordinal $(member "$ordinal").$DOMAIN:$SERVER_PORT ca-file $TLS/ca.crt verifyhost $HEADLESS maxconn $connections"
  done
}

start_proxy() {
  configuration > "$RUN/haproxy.cfg" || return
  exec haproxy -db -f "$RUN/haproxy.cfg"
}

authority_version() {
  sha256sum "$TLS/ca.crt"
}

stop_after_server() {
  sleep 2
  while [ -S "$SOCKET" ]; do
    sleep 0.5
  done
  exit 0
}

# HAProxy's image is stopped with USR1.
trap stop_after_server TERM USR1
supervise start_proxy authority_version
