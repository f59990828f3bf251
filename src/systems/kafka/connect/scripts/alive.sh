#!/usr/bin/env bash
# Liveness probe of a worker of Kafka Connect.
#
# It fails only if the worker is frozen: its REST port is open, but a request gets no response within ALIVE_ANSWER_SECONDS.
# A closed port passes, because a worker may download its plugins or wait for Kafka. So does any status, and unlike /health, the path
# does not depend on Kafka.
#
# Environment: POD_IP, REST_PORT (8083), ALIVE_ANSWER_SECONDS (20).
set -euo pipefail

: "${ALIVE_ANSWER_SECONDS:=20}"
export REST_PORT=${REST_PORT:-8083}
TIMED_OUT=124

request() {
  exec 3<> "/dev/tcp/$POD_IP/$REST_PORT" || return
  printf 'GET / HTTP/1.0\r\n\r\n' >&3
  cat <&3
}
export -f request

code=0
timeout "$ALIVE_ANSWER_SECONDS" bash -c request &> /dev/null || code=$?
if ((code == TIMED_OUT)); then
  echo "the worker did not respond within $ALIVE_ANSWER_SECONDS s"
  exit 1
fi
