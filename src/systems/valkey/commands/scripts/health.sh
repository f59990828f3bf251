# shellcheck shell=bash
# Asks the server of a Valkey pod, and its Sentinel and proxy if it has them. Prints some fields of INFO, required-replicas, sentinel and proxy.
# A process that does not answer has no fields, or an empty value. A server that has no free connection has only the fact server-full.
# If the pod has trouble with its peers and DNS fails, it prints unresolved with the name.
#
# Environment: REPLICAS, HEADLESS, and REDISCLI_AUTH for the client. The script follows proxy-state.sh.

FIELDS='role|master_link_status|min_slaves_good_slaves|aof_last_write_status|used_memory|maxmemory|maxmemory_policy'

program=redis-cli
if type valkey-cli &> /dev/null; then
  program=valkey-cli
fi

cli() {
  timeout 8 "$program" "$@" 2> /dev/null | tr -d '\r'
}

# ask PORT COMMAND...
ask() {
  cli --tls --cacert /etc/tls/ca.crt -h localhost -p "$@"
}

# Looks up the headless Service, because the pod's own name is in /etc/hosts. The limit allows for one lost packet, which costs 5 s.
report_dns() {
  local status=0
  timeout 8 getent hosts "$HEADLESS" &> /dev/null || status=$?
  # 2: not found, 124: no answer in time
  if ((status == 2 || status == 124)); then
    echo "unresolved $HEADLESS"
  fi
}

# A full server sends an error and closes the connection, sometimes before the client has sent its command.
info=$(
  trap '' PIPE
  timeout 8 "$program" -s /tmp/valkey.sock info 2>&1 | tr -d '\r'
)
if [[ $info =~ 'max number of clients'|'Broken pipe' ]]; then
  echo server-full
elif [[ $info == *role:* ]]; then
  sed -nE "s/^($FIELDS):/\1 /p" <<< "$info"
  echo "required-replicas $(cli -s /tmp/valkey.sock config get min-replicas-to-write | tail -n 1)"
fi
if ((REPLICAS > 1)); then
  sentinel=$(ask 26379 sentinel ckquorum primary | head -n 1)
  proxy=$(proxy_state 8 || ask 6380 role | head -n 1)
  echo "sentinel $sentinel"
  echo "proxy $proxy"
  if [[ $sentinel != OK* || ! $proxy =~ ^(master|full)$ || $info == *master_link_status:down* ]]; then
    report_dns
  fi
fi
if [[ $info == *aof_enabled:1* ]]; then
  report_volume /data appendonlydir
else
  report_volume /data
fi
