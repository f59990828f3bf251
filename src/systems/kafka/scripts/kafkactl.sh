# shellcheck shell=bash disable=SC2154 # bulk-task.sh sets work and call_seconds
# Creates topics and ACLs with kafkactl, which needs no JVM. bulk-task.sh sources this file if the cluster has `kafkactl`.
#
# Guarantees:
# - Each call creates one declared topic or one declared ACL. Nothing is changed or removed.
# - The first failure ends these calls. The tasks then compare again, and do the rest with Kafka's tools, which also
#   report why a broker refuses something.
#
# Environment: KAFKACTL (the program); the other variables as in bulk-task.sh.

# kafkactl DESCRIPTION ARGUMENT...
kafkactl() {
  local output
  local -x KAFKA_CTL_CONFIG=$work/kafkactl.yml BROKERS=$BOOTSTRAP REQUESTTIMEOUT=${call_seconds}s
  if [ "${TLS:-false}" = true ]; then
    local -x TLS_ENABLED=true TLS_CA=$TLS_DIR/admin/ca.crt TLS_CERT=$TLS_DIR/admin/tls.crt TLS_CERTKEY=$TLS_DIR/admin/tls.key
  fi
  stop_if_superseded
  echo "$1"
  if ! output=$(timeout -k 2 "$call_seconds" "$KAFKACTL" "${@:2}" 2>&1 < /dev/null); then
    echo "kafkactl failed, so Kafka's tools continue: ${output:-no answer within $call_seconds s}" >&2
    return 1
  fi
}

# Reads declared topics, in the format of topics.sh.
create_topics_with_kafkactl() {
  local name partitions replicas rest settings
  while read -r name partitions replicas rest; do
    read -r -a settings <<< "$rest"
    kafkactl "topic $name: creating it with $partitions partitions and $replicas replicas" \
      create topic --partitions="$partitions" --replication-factor="$replicas" "${settings[@]/#/--config=}" -- "$name" ||
      return 0
  done
}

# Reads ACLs, in the format of acl-calls.awk. kafkactl has no option for transactional ids, so only those of topics and
# groups are added.
add_acls_with_kafkactl() {
  local principal pattern host type name operation
  while IFS=$'\t' read -r principal pattern host type name operation; do
    if [[ $type != TOPIC && $type != GROUP ]]; then
      continue
    fi
    operation=${operation//_/}
    kafkactl "allowing $operation on $pattern $type $name for $principal" \
      create acl --allow --principal="$principal" --host="$host" --pattern="${pattern,,}" "--${type,,}=$name" \
      --operation="${operation,,}" || return 0
  done
}
