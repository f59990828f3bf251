# shellcheck shell=bash disable=SC2034,SC2154 # variables here are read or set by the scripts that source this
# Functions for the scripts that run beside a Kafka member, and for the tasks of a cluster. The scripts source this file.
#
# Environment: HOSTNAME (pod name), HEADLESS (`service.namespace.svc`), NODE_ID_OFFSET, TLS (`true` or unset),
# BROKER_PORT (the port of the listener for brokers and tools; unset if this member is not a broker),
# CONTROLLER_PORT (unset if this member is not a controller).

: "${KAFKA_HOME:=/opt/kafka}"
: "${TLS_DIR:=/etc/kafka/tls}"
: "${DATA_DIR:=/var/lib/kafka/data/log}"
: "${TOOL_MEMORY_PERCENT:=12.5}"

PORTS="${BROKER_PORT:-} ${CONTROLLER_PORT:-}"
# shellcheck source=../../scripts/member.sh
. "$(dirname "${BASH_SOURCE[0]}")/member.sh"

# Prints the number of connections that wait for the server to accept them, which the kernel lists as rx_queue of the listening socket.
waiting_connections() {
  local hex socket queues
  printf -v hex %04X "$1"
  # A process substitution would leave a zombie at each probe, because Java is process 1 and reaps no orphans.
  socket=$(grep -hs -m 1 -E "^ *[0-9]+: [0-9A-F]+:$hex [0-9A-F]+:0000 0A " "$PROC/net/tcp6" "$PROC/net/tcp") || true
  read -r _ _ _ _ queues _ <<<"$socket"
  queues=${queues:-0}
  echo $((16#${queues#*:}))
}

# accepts_connections SECONDS: connects to each port, and fails unless the server accepts the connection in time.
# The kernel completes a connection also for a frozen process, but it stays in the queue. The check sends nothing, so it depends on
# no certificate, quorum or free request handler, and the server logs nothing.
accepts_connections() {
  local port deadline=$((SECONDS + $1))
  for port in $PORTS; do
    timeout 2 bash -c ": <>/dev/tcp/127.0.0.1/$port" 2>/dev/null || true # it hangs if the queue is full
    until (($(waiting_connections "$port") == 0)); do
      ((SECONDS < deadline)) || return 1
      sleep 0.2
    done
  done
}

# volume_responds SECONDS CALLER: fails unless a write to the volume returns in time. An error counts as a response, because Kafka
# stops by itself after one. A write that hangs can't be killed, so it holds a lock, and the caller's next check waits for the same write.
volume_responds() {
  local lock=$MEMBER_DIR/volume-$2.lock deadline=$((SECONDS + $1))
  {
    if flock -n 8; then
      (touch -c "$DATA_DIR" && sync "$DATA_DIR") &>/dev/null &
    fi
  } 8>"$lock"
  until flock -n "$lock" true; do
    ((SECONDS < deadline)) || return 1
    sleep 0.2
  done
  wait
}

# Prints the option for the image's archive of parsed classes. It saves half of the CPU time of a tool's call, and a third of a server's start.
# The official image has the archive for its own launcher. Without it, or if it does not match, Java starts normally.
class_archive() {
  [ ! -r "$KAFKA_HOME/kafka.jsa" ] || echo "-XX:SharedArchiveFile=$KAFKA_HOME/kafka.jsa"
}

# kafka_tool SECONDS COMMAND...: runs a tool of Kafka for at most SECONDS.
#
# The tool gets none of the server's agents, ports, heap and logging: bin/kafka-run-class.sh passes all of them on, and a tool fails on a
# JMX_PORT that is in use. Its memory counts against the server's container. Therefore its heap starts small, grows only when a call needs
# it (a small young generation is collected before the heap grows), and may reach $TOOL_MEMORY_PERCENT of the container's memory.
# kafka-topics is the tool that needs most: it reads the configuration of every topic, even if it prints none (TopicCommand.describeTopic).
# Java ends with 3 when the heap is exhausted.
kafka_tool() {
  local seconds=$1
  shift
  timeout -k 2 "$seconds" env -u KAFKA_OPTS -u JMX_PORT -u KAFKA_GC_LOG_OPTS -u KAFKA_LOG4J_OPTS -u KAFKA_DEBUG \
    -u CLASSPATH -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS \
    LOG_DIR=/tmp KAFKA_JMX_OPTS=' ' KAFKA_HEAP_OPTS="-Xms32m -Xmn16m -XX:MaxRAMPercentage=$TOOL_MEMORY_PERCENT" \
    KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError -Xlog:disable $(class_archive)" \
    "$KAFKA_HOME/bin/${1%.sh}${TOOL_SUFFIX-.sh}" "${@:2}" </dev/null
}

# ask SECONDS COMMAND...: runs a tool for a check, and stores its output in $answer. If the tool fails or takes too long, $reason contains the
# reason in one line, because the output of a probe becomes an event.
ask() {
  local errors=$MEMBER_DIR/tool.$$.errors code=0 start=$SECONDS
  answer=$(kafka_tool "$@" 2>"$errors") || code=$?
  reason=''
  case $code in
    0) ;;
    3) reason="$2 ran out of memory. Its heap may use $TOOL_MEMORY_PERCENT % of the container's memory: raise the memory limit" ;;
    124 | 137 | 143)
      if ((code == 124 || SECONDS - start >= $1)); then
        reason="$2 did not answer within $1 s"
      else
        reason="$2 was killed, probably because the container ran out of memory"
      fi
      ;;
    *) reason="$2 failed ($code): $(grep -vE '^(\[|[[:space:]]|$)' "$errors" | head -n 1 | cut -c 1-300)" ;;
  esac
  rm -f "$errors"
  return "$code"
}

# Prints the settings with which a tool logs in as a super user.
admin_login() {
  [ "${TLS:-false}" = true ] || return 0
  pem_store "$TLS_DIR/admin" "$MEMBER_DIR/admin.pem"
  echo 'security.protocol=SSL'
  echo 'ssl.keystore.type=PEM'
  echo "ssl.keystore.location=$MEMBER_DIR/admin.pem"
  echo 'ssl.truststore.type=PEM'
  echo "ssl.truststore.location=$TLS_DIR/admin/ca.crt"
}

# Writes the client configuration of the tools and prints its path. It is written at every call, because the admin certificate is renewed while
# the member runs. $1: the time limit of the call in seconds. The client gives up slightly earlier and prints the reason. So a tool also ends if its
# caller was killed.
admin_configuration() {
  local file=$MEMBER_DIR/admin.properties new=$MEMBER_DIR/admin.properties.new.$$
  {
    echo "default.api.timeout.ms=$(($1 * 900))"
    echo "request.timeout.ms=$(($1 * 900))"
    # The client sends its calls to random brokers. By default it waits 10 to 30 s for each one that is cut off, before it tries another.
    echo 'socket.connection.setup.timeout.ms=1000'
    echo 'socket.connection.setup.timeout.max.ms=2000'
    admin_login
  } >"$new"
  mv "$new" "$file"
  echo "$file"
}

node_id() { echo $((NODE_ID_OFFSET + ${HOSTNAME##*-})); }

# For awk -F '\t': read_fields() stores a line of `kafka-topics --describe` in field[NAME]. Fields are read by name, because new versions
# add some (Elr, LastKnownElr: KIP-966). Other lines, such as logs or the banner of an agent, contain none of the fields.
# shellcheck disable=SC2016
FIELDS='
  function read_fields(    i, colon) {
    split("", field)
    for (i = 1; i <= NF; i++) {
      colon = index($i, ": ")
      if (colon) field[substr($i, 1, colon - 1)] = substr($i, colon + 2)
    }
  }'

# describe_partitions SECONDS [FILTER]: stores the partitions that `kafka-topics --describe FILTER` lists in $partitions, one per line:
#   topic-partition replicas isr adding elr leader last-known-elr      (comma-separated node IDs, each list between commas: ",1,2,")
# It asks this broker, or those at $BOOTSTRAP. If it fails, $reason contains the reason.
describe_partitions() {
  ask "$1" kafka-topics.sh --bootstrap-server "${BOOTSTRAP:-$(own_name):$BROKER_PORT}" \
    --command-config "$(admin_configuration "$1")" --describe "${@:2}" || return 1
  partitions=$(awk -F '\t' "$FIELDS"'
    {
      read_fields()
      if (("Partition" in field) && ("Replicas" in field) && ("Isr" in field))
        print field["Topic"] "-" field["Partition"], "," field["Replicas"] ",", "," field["Isr"] ",", "," field["Adding Replicas"] ",",
          "," field["Elr"] ",", "," field["Leader"] ",", "," field["LastKnownElr"] ","
    }' <<<"$answer")
}

# describe_quorum SECONDS: stores the rows of `kafka-metadata-quorum describe --replication` in $quorum, one per line:
#   node-id directory-id status milliseconds-behind-the-leader
# Columns are read by the names in the header. If it fails, $reason contains the reason. It also fails if the output has no leader.
describe_quorum() {
  ask "$1" kafka-metadata-quorum.sh --bootstrap-controller "$(own_name):$CONTROLLER_PORT" \
    --command-config "$(admin_configuration "$1")" describe --replication || return 1
  quorum=$(awk '
    !header && /NodeId/ && /LastCaughtUpTimestamp/ && /Status/ {
      for (i = 1; i <= NF; i++) column[$i] = i
      header = 1
      next
    }
    header && NF >= column["Status"] && $column["NodeId"] ~ /^[0-9]+$/ {
      rows++
      node[rows] = $column["NodeId"]; directory[rows] = $column["DirectoryId"]; status[rows] = $column["Status"]
      caughtUp[rows] = $column["LastCaughtUpTimestamp"]
      if (status[rows] == "Leader") { leader = 1; now = caughtUp[rows] }
    }
    END {
      if (!leader) exit 1
      for (i = 1; i <= rows; i++) printf "%s %s %s %.0f\n", node[i], directory[i], status[i], now - caughtUp[i]
    }' <<<"$answer") || {
    reason="the metadata quorum shows no leader"
    return 1
  }
}

# Prints the directory ID. It distinguishes the current content of the disk from that before the disk was emptied (KIP-853).
own_directory() { sed -n 's/^directory\.id=//p' "$DATA_DIR/meta.properties"; }

# A voter has caught up if it had all records of the leader within this time. The default is that of controller.quorum.fetch.timeout.ms.
: "${QUORUM_LAG_MS:=2000}"
