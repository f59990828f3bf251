# shellcheck shell=bash
# Asks the server of a Valkey pod, and its Sentinel and proxy if it has them. Prints some fields of INFO, required-replicas, sentinel and proxy.
# A process that does not answer has no fields, or an empty value. A server that has no free connection has only the fact server-full.
#
# Environment: REPLICAS, and REDISCLI_AUTH for the client. The script follows proxy-state.sh.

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
  echo "sentinel $(ask 26379 sentinel ckquorum primary | head -n 1)"
  echo "proxy $(proxy_state 8 || ask 6380 role | head -n 1)"
fi
if [[ $info == *aof_enabled:1* ]]; then
  report_volume /data appendonlydir
else
  report_volume /data
fi
