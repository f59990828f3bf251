#!/usr/bin/env bash
# Starts a Kafka member: completes its configuration, formats an empty disk, and executes the server.
#
# Guarantees:
# - The identity is derived from the ordinal: node.id = NODE_ID_OFFSET + ordinal, and the host name is the pod name under the headless Service.
# - A quorum is only bootstrapped if prepare.sh has decided it. The decision becomes invalid when the disk is formatted.
#   Controllers with other empty disks join the quorum (KIP-853 --no-initial-controllers, KIP-1186 controller.quorum.auto.join.enable).
# - A volume of another cluster is rejected before the server reads it.
# - The server does not start on a full volume (free-space.sh).
# - In a cluster that had data, a broker with an empty volume starts only beside another broker, and never as a leader (empty-volume.sh).
# - A pod that is deleted during the start ends, instead of running a server until it is killed.
# - Java becomes process 1 and gets the SIGTERM that starts the controlled shutdown. With TLS, renew.sh runs beside it.
#
# Environment: CLUSTER_ID, NODE_ID_OFFSET, HEADLESS, ADVERTISED (a list of `LISTENER:port`, with the member's name as the host, or
# `LISTENER:host:port`; controllers need it too, because the endpoint of a voter is the advertised one), TLS (`true` or unset),
# NAME_WAIT_SECONDS (120), FOUNDING_DIR as in prepare.sh; the other variables as in kafka-member.sh.
# Files in $MEMBER_DIR/files: server.properties for brokers, controller.properties for other members, log4j2.yaml, and metadata-version, the
# initial version of an empty metadata log (an existing log contains its version, see ActivationRecordsGenerator).
# Files from prepare.sh: $MEMBER_DIR/zone, $MEMBER_DIR/founder.
set -euo pipefail

# shellcheck source=kafka-member.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-member.sh"
# shellcheck source=free-space.sh
. "$(dirname "${BASH_SOURCE[0]}")/free-space.sh"
# shellcheck source=empty-volume.sh
. "$(dirname "${BASH_SOURCE[0]}")/empty-volume.sh"

refuse() {
  echo "refused: $*" >&2
  exit 1
}

properties=$MEMBER_DIR/server.properties

write_properties() {
  local one listener host port advertised=''
  # shellcheck disable=SC2153 # from the environment
  for one in $ADVERTISED; do
    IFS=: read -r listener host port <<<"$one"
    [ -n "$port" ] || port=$host host=$(own_name)
    advertised+="${advertised:+,}$listener://$host:$port"
  done
  {
    cat "$MEMBER_DIR/files/$([ -n "${BROKER_PORT:-}" ] && echo server || echo controller).properties"
    echo
    echo "node.id=$(node_id)"
    echo "log.dirs=$DATA_DIR"
    echo "advertised.listeners=$advertised"
    [ ! -s "$MEMBER_DIR/zone" ] || [ -z "${BROKER_PORT:-}" ] || echo "broker.rack=$(cat "$MEMBER_DIR/zone")"
  } >"$properties"
}

# `kafka-storage format` writes meta.properties last, and renames it into place (Formatter.doFormat: the handler does everything else before that
# write). So a disk without this file was not formatted completely, and is formatted again from the start.
format_disk() {
  local meta=$DATA_DIR/meta.properties flags=() found founder
  if [ -f "$meta" ]; then
    found=$(sed -n 's/^cluster\.id=//p' "$meta")
    [ "$found" = "$CLUSTER_ID" ] ||
      refuse "the volume belongs to cluster \"$found\", expected \"$CLUSTER_ID\"; give this member the volume of its own cluster"
  else
    mkdir -p "$DATA_DIR"
    if [ -n "${CONTROLLER_PORT:-}" ]; then
      # Both files must contain `yes`. $MEMBER_DIR/founder remains when the container restarts, but the disk may have been emptied in the
      # meantime (observed: a second quorum was bootstrapped). The file on the disk is lost together with the disk's content.
      founder=$(cat "$MEMBER_DIR/founder")
      [ "$(cat "$FOUNDING_DIR/founding.decision" 2>/dev/null)" = yes ] || founder=no
      if [ "$founder" = yes ]; then flags=(--standalone); else flags=(--no-initial-controllers); fi
    fi
    # The options use "=", because an ID may begin with "-".
    kafka_tool 120 kafka-storage.sh format --config="$properties" --cluster-id="$CLUSTER_ID" \
      --release-version="$(<"$MEMBER_DIR/files/metadata-version")" --ignore-formatted "${flags[@]}"
    [ -f "$meta" ] || refuse "kafka-storage format left no $meta"
    sync -f "$meta" 2>/dev/null || sync
  fi
  # Invalidate the decision, so that this member joins the others if its log directory is emptied manually later.
  if [ -n "${FOUNDING_DIR:-}" ] && [ "$(cat "$FOUNDING_DIR/founding.decision" 2>/dev/null)" = yes ]; then
    echo spent >"$FOUNDING_DIR/founding.decision.new"
    sync -f "$FOUNDING_DIR/founding.decision.new" 2>/dev/null || sync
    mv "$FOUNDING_DIR/founding.decision.new" "$FOUNDING_DIR/founding.decision"
  fi
}

# The mark is removed, because it would outlast the container in a pod that shares its process namespace.
exit_if_stopping() {
  if marked stopping; then
    rm "$MEMBER_DIR/stopping"
    echo 'not starting Kafka, because the container is being stopped'
    exit 143
  fi
}

trap 'exit 143' TERM # process 1 ignores a signal that it does not handle
exit_if_stopping
wait_for_free_space
wait_for_own_name || refuse "$(own_name) does not resolve; the headless Service must publish not-ready addresses"
if [ -n "${BROKER_PORT:-}" ] && ! has_run "$DATA_DIR"; then
  # The founder is a controller too, and there is no quorum before it starts.
  [ "$(cat "$MEMBER_DIR/founder" 2>/dev/null)" = yes ] || ask_controllers "$MEMBER_DIR/files/server.properties"
  wait_for_broker "$HEADLESS:$BROKER_PORT"
  wait_until_replaced "$HEADLESS:$BROKER_PORT" "$(node_id)"
fi
[ "${TLS:-false}" != true ] || pem_store "$TLS_DIR/member" "$MEMBER_DIR/keystore.pem"
write_properties
format_disk
if [ "${TLS:-false}" = true ]; then
  bash "$(dirname "${BASH_SOURCE[0]}")/renew.sh" &
fi

# bin/kafka-server-start.sh and kafka-run-class.sh use these variables instead of their defaults. The default -loggc is omitted,
# because it writes a GC log under /opt/kafka/logs.
export EXTRA_ARGS='-name kafkaServer' LOG_DIR=/tmp
# If this is unset, the launcher opens a JMX agent on a random port. A space keeps it closed, unless a port is configured.
[ -n "${JMX_PORT:-}" ] || export KAFKA_JMX_OPTS="${KAFKA_JMX_OPTS:- }"
KAFKA_HEAP_OPTS="${KAFKA_HEAP_OPTS:--Xmx1G -Xms1G} $(class_archive)" # unlike KAFKA_JVM_PERFORMANCE_OPTS, which would replace the launcher's own
export KAFKA_HEAP_OPTS
export KAFKA_LOG4J_OPTS="-Dlog4j2.configurationFile=$MEMBER_DIR/files/log4j2.yaml"
unset KAFKA_DEBUG CLASSPATH DAEMON_MODE INCLUDE_TEST_JARS

# Kafka's launcher does not handle SIGTERM. Without the trap, stop.sh waits for Java. If it has seen the trap, it has left its mark before.
trap - TERM
exit_if_stopping
exec "$KAFKA_HOME/bin/kafka-server-start.sh" "$properties"
