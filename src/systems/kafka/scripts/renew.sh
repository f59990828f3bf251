#!/usr/bin/env bash
# Restarts a Kafka member before its certificate expires, if there is a new one. start.sh starts this script as a child of the server.
#
# Kafka reads its key stores when it starts. kafka-configs can reload those of the listeners, but up to 4.3 not those of the
# connections to the controllers (KAFKA-20025). A member that keeps running would therefore lose the quorum when its first certificate
# has expired and the connection breaks. So the member is restarted, as in a rollout.
#
# - A member restarts only in the last thirty days of its certificate, and only if the Secret has a different one. A restart for
#   another reason also loads the new certificate. A certificate that is signed again for another name causes no restart.
# - Each member checks four times a day, at different times: ordinal N a quarter of an hour after N - 1, and ordinal N + 24 a minute
#   after N, so that two members of a component never restart together. Nothing runs between the checks.
# - A member restarts only if that is safe (the checks of stop.sh). Otherwise it waits for its next check. So if members can't start with
#   the new certificate, only one of them stops.
# - The server gets SIGTERM, as in any stop, and the kubelet restarts the container.
#
# Environment: RENEW_ROUND_SECONDS (21600), the time between two checks of a member; the other variables as in stop.sh. In an image without openssl,
# the expiry date is unknown, so a member restarts at its next check after the Secret has changed.
set -euo pipefail

here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=kafka-member.sh
. "$here/kafka-member.sh"

: "${RENEW_ROUND_SECONDS:=21600}"

# Prints the number of seconds until the next check of this member. It is at least one, so that a check does not run twice.
until_turn() {
  local round=$RENEW_ROUND_SECONDS ordinal=${HOSTNAME##*-} turn
  turn=$((ordinal % 24 * round / 24 + ordinal / 24 % 15 * round / 360))
  echo $(((turn - $(date +%s) % round + round - 1) % round + 1))
}

# A missing file does not count as a new certificate.
renewed() {
  [ -s "$TLS_DIR/member/tls.key" ] && [ -s "$TLS_DIR/member/tls.crt" ] &&
    [ "$(cat "$TLS_DIR"/member/{tls.key,tls.crt})" != "$(<"$MEMBER_DIR/keystore.pem")" ]
}

ends_soon() {
  ! openssl x509 -noout -checkend $((30 * 24 * 60 * 60)) -in "$MEMBER_DIR/keystore.pem" >/dev/null 2>&1
}

while sleep "$(until_turn)"; do
  renewed && ends_soon || continue
  echo "renew: the certificate in use expires within 30 days, and a new one is available"
  if STOP_ELSE=stay bash "$here/stop.sh"; then
    echo "renew: restarting to load the new certificate"
    kill -TERM "$PPID"
    exit 0
  fi
done
