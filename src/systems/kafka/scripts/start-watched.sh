#!/usr/bin/env bash
# Starts a Kafka member that also serves metrics: runs the given command with the exporter's agent in the server's JVM.
#
# Guarantee: only the server gets the agent. Kafka's launcher passes KAFKA_OPTS to every program that it starts, so the environment of the
# container must not contain it. Otherwise a tool that is run manually in the container would fail, because the agent's port is in use. The
# tools that start.sh runs don't get the agent either (kafka-member.sh).
#
# With TLS the exporter also exports the validity period of the certificate that this process uses. Kafka has no such metric, and cert-manager
# only knows the certificate in the Secret.
#
# Environment: METRICS_AGENT (the agent's jar), METRICS_PORT, and the variables of the command.
# Files: jmx-exporter.yaml beside this script.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
rules=$here/jmx-exporter.yaml

# seconds OPTION: prints a date of the certificate as a Unix time.
seconds() {
  local line
  line=$(openssl x509 -noout "$1" -in "$certificate") || return 1
  date -d "${line#*=}" +%s
}

# metric NAME ATTRIBUTE VALUE: prints a rule with a constant value. It needs an attribute that every JVM has and that no other rule uses.
metric() {
  printf '%s\n' "- pattern: \"^java\\\\.lang<type=Runtime><>$2:\"" "  name: $1" '  type: GAUGE' "  value: $3" '  labels:' "$cluster"
}

certificate=${TLS_DIR:-/etc/kafka/tls}/member/tls.crt
if [ "${TLS:-false}" = true ] && from=$(seconds -startdate 2>/dev/null) && to=$(seconds -enddate 2>/dev/null); then
  cluster=$(grep -m 1 '^ *kafka_cluster: ' "$rules")
  {
    sed '/^rules:$/,$d' "$rules"
    echo '- "java.lang:type=Runtime"'
    sed -n '/^rules:$/,$p' "$rules"
    metric kafka_server_certificate_not_before_timestamp_seconds StartTime "$from"
    metric kafka_server_certificate_not_after_timestamp_seconds Uptime "$to"
  } >"${MEMBER_DIR:-/run/member}/jmx-exporter.yaml"
  rules=${MEMBER_DIR:-/run/member}/jmx-exporter.yaml
fi

export KAFKA_OPTS="${KAFKA_OPTS:+$KAFKA_OPTS }-javaagent:$METRICS_AGENT=$METRICS_PORT:$rules"
exec "$@"
