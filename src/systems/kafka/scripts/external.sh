#!/usr/bin/env bash
# Starts a broker that is also accessible from outside of the Kubernetes cluster. It adds an external address to those that start.sh advertises.
#
# Guarantees:
# - The address is derived from the ordinal, so that added brokers don't restart running ones.
# - External clients find the broker's name in its certificate. A process reads its certificate only once, and a new broker may start before
#   the certificate with its name is signed. So the script waits for the certificate, and exits with the reason if it does not arrive in time.
#
# Environment: EXTERNAL_HOST and EXTERNAL_PORT, in which `{ordinal}` is replaced by the pod's ordinal (the port may be a sum);
# CERTIFICATE_WAIT_SECONDS (180, because the kubelet takes a minute or more to update a mounted Secret); the other variables as in start.sh.
set -euo pipefail

files=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=kafka-member.sh
. "$files/kafka-member.sh"

ordinal=${HOSTNAME##*-}
EXTERNAL_HOST=${EXTERNAL_HOST//'{ordinal}'/$ordinal}
export ADVERTISED="$ADVERTISED EXTERNAL:$EXTERNAL_HOST:$((${EXTERNAL_PORT//'{ordinal}'/$ordinal}))"

hexadecimal() {
  od -An -v -tx1 | tr -d ' \n'
}

# Whether this member's certificate contains a name. Names are stored as plain text after a tag and their length (RFC 5280, dNSName).
certified() {
  local name=$1 length certificate
  length=$(printf '%02x' "${#name}")
  ((${#name} < 128)) || length=81$length
  certificate=$(sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/{/-----/!p;}; /END CERTIFICATE/q' "$TLS_DIR/member/tls.crt" | base64 -d | hexadecimal)
  [[ $certificate == *"82$length$(printf %s "$name" | hexadecimal)"* ]]
}

wait_for_certificate() {
  until certified "$EXTERNAL_HOST" || certified "*.${EXTERNAL_HOST#*.}"; do
    if ((SECONDS >= ${CERTIFICATE_WAIT_SECONDS:-180})); then
      echo "refused: the certificate of this broker has no name $EXTERNAL_HOST, so clients outside would refuse it;" \
        "see why it is not signed (kubectl describe certificate), or add the name to the Secret that you made" >&2
      exit 1
    fi
    sleep 2
  done
}

trap 'exit 143' TERM # process 1 ignores a signal that it does not handle
wait_for_certificate
exec bash "$files/start.sh"
