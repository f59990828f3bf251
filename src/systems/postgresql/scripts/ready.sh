#!/usr/bin/env bash
# Readiness probe of the single instance of PostgreSQL. The arguments are the seconds to wait, and the path of pg_isready.
#
# Guarantees:
# - It fails only if the server has accepted no login for the whole time.
# - It passes within a second after the server accepts logins. So the probe can be rare, and still delays no start and no recovery.
set -uo pipefail

readonly WAIT_SECONDS=$1 PG_ISREADY=$2

until state=$("$PG_ISREADY"); do
  if ((SECONDS >= WAIT_SECONDS)); then
    echo "$state"
    exit 1
  fi
  sleep 1
done
