# shellcheck shell=bash
# The functions with which sentinel.sh ends a busy loop of its Sentinel. They use those of late-failover.sh.
#
# A node may reject the first SYN of a connection with an ICMP error, and accept the second one. kube-router does so until it knows a new pod.
# Linux then keeps the error in the socket's error queue, which Sentinel never reads. So epoll reports that socket forever, and the Sentinel uses
# a whole core (https://github.com/valkey-io/valkey/issues/4766).
#
# Guarantees:
# - The Sentinel only reconnects. It keeps its clients, its epochs and what it knows about the other pods.
# - Nothing happens while it misses the primary or runs a failover, whose commands a closed connection would lose.

# An idle Sentinel runs about 50 cycles of its event loop a second, and one in a busy loop tens of thousands.
SPARE_CYCLES=1000

# A client that connects for a single command causes fewer cycles than this.
CYCLES_PER_COMMAND=10

is_in_busy_loop() {
  local stats cycles commands
  stats=$(ask_own_sentinel info stats)
  cycles=$(info_field "$stats" instantaneous_eventloop_cycles_per_sec)
  commands=$(info_field "$stats" instantaneous_ops_per_sec)
  ((cycles > SPARE_CYCLES + CYCLES_PER_COMMAND * commands))
}

primary_is_stable() {
  [ "$(sentinel_field "$(ask_own_sentinel sentinel master primary)" flags)" = master ]
}

# Setting a user closes the connections that log in with it, even if the value is unchanged. SENTINEL RESET would forget the other pods.
reconnect() {
  echo 'busy loop: reconnecting to the servers and the other Sentinels'
  ask_own_sentinel sentinel set primary auth-user '' > /dev/null
  ask_own_sentinel sentinel config set sentinel-user '' > /dev/null
}

watch_for_busy_loop() {
  while sleep 10; do
    if is_in_busy_loop && primary_is_stable; then
      reconnect
    fi
  done
}
