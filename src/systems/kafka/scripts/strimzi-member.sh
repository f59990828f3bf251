# shellcheck shell=bash disable=SC2034 # the variables are read by kafka-member.sh and by the scripts that source this
# The functions of kafka-member.sh in a member of Strimzi, for operator-hook.sh, `cdk8s-data status` and the runbooks.
#
# A tool logs in on an internal listener with the member's own certificate, which is that of a super user. The configuration only names
# the Secrets, and the tool reads them as the server does: KafkaBrokerConfigurationBuilder.configureListener.

: "${SERVER_PROPERTIES:=/tmp/strimzi.properties}"
: "${MEMBER_DIR:=/tmp}"

# server_setting SUBSTITUTION: prints the lines of the server's configuration that a substitution of sed changes.
server_setting() { sed -nE "$1p" "$SERVER_PROPERTIES"; }

BROKER_PORT=$(server_setting 's/^listeners=.*REPLICATION-([0-9]+):.*/\1/')
CONTROLLER_PORT=$(server_setting 's/^listeners=.*CONTROLPLANE-([0-9]+):.*/\1/')
IFS=, read -r -a DATA_DIRS <<< "$(server_setting 's/^log\.dirs=//')"
DATA_DIR=${DATA_DIRS[0]}

# shellcheck source=kafka-member.sh
. "${BASH_SOURCE[0]%/*}/kafka-member.sh"

own_name() { server_setting 's|^advertised\.listeners=[^/]*//([^:]+):.*|\1|'; }

admin_login() {
  echo 'security.protocol=SSL'
  server_setting 's/^config\.providers/&/'
  # Each member has the settings of this listener, because brokers connect to it.
  server_setting 's/^listener\.name\.controlplane-[0-9]+\.(ssl\.(key|trust)store\.)/\1/'
}
