#!/usr/bin/env bash
# The readiness probe. A new process is Ready when it can replace another one, so that a rolling restart waits for that. Later it only
# has to answer: if replicas were not Ready without their primary, no proxy would be left to lead clients to the next one.
# shellcheck source=common.sh
. "${BASH_SOURCE%/*}/common.sh"
fail() { echo "$1"; exit 1; }

info=$(here info persistence replication)
has loading:0 && ! has master_sync_in_progress:1 || fail 'the server has not started, or is loading data'

# After a full synchronization, the volume has the old data until the append-only file is rewritten.
if has aof_enabled:1 && ! has 'aof_rewrite_(in_progress|scheduled):1' && { has master_link_status:up || [ "$(here del cdk8s-data:check)" = 0 ]; }; then touch "$CURRENT"; fi
[ ! -f "$RUN/joined" ] || exit 0

has "$HAS_COPY" && [ "$(here config set replica-priority 100)" = OK ] || { survey; nominate; fail 'the server has not copied the primary'; }
((REPLICAS == 1)) || [ "$(ask localhost 6380 ping)" = PONG ] || fail 'the proxy finds no primary that accepts writes'

# Other pods may resolve the name of this one to its former address for 30 s. Their Sentinels could then neither promote nor redirect it.
has role:master || for host in $(peers); do
  info=$(ask "$host" 26379 sentinel replicas primary | tr '\n' ' ')
  [ -z "$info" ] || has ".*name $ME:6379 ip \S+ port 6379 runid \S+ flags slave .*" || fail "the Sentinel of $host is not connected to this server"
done
touch "$RUN/joined"
