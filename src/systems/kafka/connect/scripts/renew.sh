#!/usr/bin/env bash
# Ends a worker after its mounted credentials have changed, because it reads them only when it or a task starts: `renew.sh PID`.
#
# Guarantees:
# - Kubernetes restarts the container with a renewed certificate or a changed password, within RENEW_PAUSE_SECONDS + RENEW_SPREAD_SECONDS.
# - Each worker waits for a random part of RENEW_SPREAD_SECONDS, so that they seldom restart together.
# - A file that disappears restarts nothing, so that connectors keep running after an optional Secret was deleted.
#
# Environment: CREDENTIALS (patterns of files), RENEW_PAUSE_SECONDS (60), RENEW_SPREAD_SECONDS (600).
set -euo pipefail
shopt -s nullglob

worker=$1
: "${CREDENTIALS:=/etc/*/*/user/* /etc/*/*/trust/* /etc/kafka-connect/secrets/*/*}"
: "${RENEW_PAUSE_SECONDS:=60}"
: "${RENEW_SPREAD_SECONDS:=600}"

checksums() {
  # shellcheck disable=SC2086 # the patterns are expanded here
  sha256sum /dev/null $CREDENTIALS 2> /dev/null || true
}

has_new_credentials() {
  grep -qvxF "$at_start" <<< "$(checksums)"
}

at_start=$(checksums)
until has_new_credentials; do
  sleep "$RENEW_PAUSE_SECONDS"
  kill -0 "$worker" 2> /dev/null || exit 0
done
sleep "$((RANDOM % RENEW_SPREAD_SECONDS))"
echo 'the mounted credentials have changed; restarting the worker'
kill -TERM "$worker"
