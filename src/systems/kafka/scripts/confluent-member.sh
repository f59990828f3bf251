# shellcheck shell=bash disable=SC2034 # the variables are read by kafka-member.sh and by the scripts that source this
# The functions of kafka-member.sh in a broker of Confluent's operator, for operator-hook.sh and the runbooks.
#
# A tool connects to the internal listener, as the cluster's Job does. It logs in with the brokers' certificate, which is that of a super
# user. The library mounts it, because Confluent does not document the files that its operator writes.

: "${KAFKA_HOME:=/usr}"
: "${TLS_DIR:=/mnt/cdk8s-data/tls}"
: "${MEMBER_DIR:=/tmp}"

TOOL_SUFFIX=''
BROKER_PORT=${CDK8S_DATA_BROKERS##*:}
[ ! -d "$TLS_DIR/admin" ] || TLS=true

# shellcheck source=kafka-member.sh
. "${BASH_SOURCE[0]%/*}/kafka-member.sh"

own_name() { echo "${CDK8S_DATA_BROKERS%:*}"; }
