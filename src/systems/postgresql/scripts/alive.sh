#!/usr/bin/env bash
# Liveness probe of the single instance of PostgreSQL. It fails only if the server listens, but doesn't answer. The argument may be the path of pg_isready.
#
# Guarantees:
# - It passes while nothing listens, as during initdb and a restore.
# - It passes while the server rejects logins, as during crash recovery or at max_connections.
# - It passes while logins wait for a lock or for the disk. A restart would end all sessions, and can't repair a disk.
# - It passes while the postmaster works without answering. After a crash it first deletes all temporary files.
set -uo pipefail

: "${PROC:=/proc}" "${PGPORT:=5432}" "${ANSWER_SECONDS:=15}"
readonly NO_RESPONSE=2 TIMED_OUT=124

# The server answers an SSLRequest before it takes a lock or reads a table. It then logs that the handshake was not completed.
request_tls() {
  exec 3<> "/dev/tcp/127.0.0.1/$1" || return
  printf '\x00\x00\x00\x08\x04\xd2\x16\x2f' >&3
  read -r -n 1 <&3
}
export -f request_tls

postmaster_runs_or_waits_for_disk() {
  local pid look
  read -r pid < "$PGDATA/postmaster.pid" || return
  for ((look = 0; look < 5; look++)); do
    if grep -sqE '^State:\s+[RD]' "$PROC/$pid/status"; then
      return 0
    fi
    sleep 0.1
  done
  return 1
}

"${1:-pg_isready}" --quiet
if (($? != NO_RESPONSE)); then
  exit 0
fi

timeout "$ANSWER_SECONDS" bash -c "request_tls $PGPORT" 2> /dev/null
if (($? == TIMED_OUT)) && ! postmaster_runs_or_waits_for_disk; then
  echo "the server listens, but has not answered for $ANSWER_SECONDS s"
  exit 1
fi
