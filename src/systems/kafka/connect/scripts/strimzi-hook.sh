# shellcheck shell=bash
# Starts renew.sh in a worker of Strimzi, which restarts workers only for the credentials of their own cluster.
# Strimzi has no field for a command or a sidecar. But its start script runs in bash, which first reads the file that
# BASH_ENV names.
#
# Guarantees:
# - renew.sh runs once, and watches the process of the start script, which later passes signals on to Java.
# - Other scripts and shells in the container are not affected.

if [[ $0 == */kafka_connect_run.sh ]]; then
  unset BASH_ENV
  CREDENTIALS='/mnt/etc/*/*/user/* /mnt/etc/*/*/trust/* /mnt/etc/kafka-connect/secrets/*/*' \
    bash "${BASH_SOURCE[0]%/*}/renew.sh" $$ &
fi
