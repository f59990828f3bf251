# shellcheck shell=bash
# Asks the server of a Valkey pod, and its Sentinel and proxy if it has them. Prints some fields of INFO, required-replicas, sentinel and proxy.
# A process that does not answer has no fields, or an empty value.
#
# Environment: REPLICAS, and REDISCLI_AUTH for the client.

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

info=$(cli -s /tmp/valkey.sock info)
if [ -n "$info" ]; then
  sed -nE "s/^($FIELDS):/\1 /p" <<< "$info"
  echo "required-replicas $(cli -s /tmp/valkey.sock config get min-replicas-to-write | tail -n 1)"
fi
if ((REPLICAS > 1)); then
  echo "sentinel $(ask 26379 sentinel ckquorum primary | head -n 1)"
  echo "proxy $(ask 6380 role | head -n 1)"
fi
report_volume /data
