#!/usr/bin/env bash
# Runs HAProxy, which passes connections on to the server that accepts writes. It does not decrypt them.
#
# Guarantees:
# - The proxy watches all pods that a cluster can have, because a pod that was just added may become the primary before this one restarts.
# - The proxies together leave some of a server's connections free. A full server would refuse the health check, and lose all its clients.
# - Probes get an answer however many clients connect. No NetworkPolicy admits clients to their port.
# - When the pod is deleted, the proxy runs until the server has stopped, and until the pod has left the Service.
# - It then keeps the pod's address for a moment. That refuses connections at once, while a removed address would let them wait for a timeout.

# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"
# shellcheck source=proxy-state.sh
. "${BASH_SOURCE%/*}/proxy-state.sh"

MOST_REPLICAS=7
FREE_CONNECTIONS=100

# The clients that can wait in a listener for a connection to the server. Further ones wait in the kernel.
WAITING_CONNECTIONS=1000

# By default the other proxies need five checks, 200 ms apart, to mark a server as down that refuses connections.
LINGER_SECONDS=2

# connections_per_listener LISTENERS: the argument is the number of listeners in each proxy.
connections_per_listener() {
  local maxclients
  maxclients=$(own_settings valkey.conf | sed -n 's/^maxclients //p')
  echo $(((maxclients - FREE_CONNECTIONS) / REPLICAS / $1))
}

bind_line() {
  if [ -e /proc/net/if_inet6 ]; then
    echo "  bind :::$1 v4v6"
  else
    echo "  bind :$1"
  fi
}

# listener PORT SERVER_PORT LISTENERS: prints the end of a section. The health check always uses TLS, so both sections choose the same server.
listener() {
  local ordinal connections accepted most options
  connections=$(connections_per_listener "$3")
  accepted=$((connections + WAITING_CONNECTIONS))
  # HAProxy counts two files for each connection, and accepts none on any port when they are used up.
  most=$((($(ulimit -Hn) / 2 - FREE_CONNECTIONS) / $3))
  options="port $SERVER_PORT ca-file $TLS/ca.crt verifyhost $HEADLESS maxconn $connections"
  bind_line "$1"
  echo "  maxconn $((accepted < most ? accepted : most))"
  for ((ordinal = 0; ordinal < MOST_REPLICAS; ordinal++)); do
    echo "  server $ordinal $(member "$ordinal").$DOMAIN:$2 $options"
  done
}

# state_section LISTENER...: answers each HTTP request with `none` if no server accepts writes, `full` if a new client must wait, or `master`.
state_section() {
  local name answer='  http-request return status 200 content-type text/plain string'
  echo 'frontend state'
  bind_line "$PROXY_STATE_PORT"
  printf '  %s\n' 'mode http' 'maxconn 50' 'timeout client 5s'
  echo "$answer none if { nbsrv(primary) eq 0 }"
  for name in "$@"; do
    echo "$answer full if { nbsrv($name) gt 0 } { be_conn_free($name) eq 0 }"
  done
  echo "$answer master"
}

configuration() {
  local plain_port
  plain_port=$(own_settings valkey.conf | sed -n 's/^port //p')
  cat "$FILES/haproxy.cfg"
  if [ -z "$plain_port" ]; then
    listener "$PROXY_PORT" "$SERVER_PORT" 1
    state_section primary
    return
  fi
  listener "$PROXY_PORT" "$SERVER_PORT" 2
  echo 'listen plain'
  sed '1,/^listen primary$/d' "$FILES/haproxy.cfg"
  listener "$PLAIN_PROXY_PORT" "$plain_port" 2
  state_section primary plain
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
  sleep "$LINGER_SECONDS"
  exit 0
}

# HAProxy's image is stopped with USR1.
trap stop_after_server TERM USR1
supervise start_proxy authority_version
