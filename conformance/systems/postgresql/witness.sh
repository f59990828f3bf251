#!/usr/bin/env bash
# Inserts about ten numbered rows a second, each in its own transaction, and connects again after every error. It prints these lines:
#   <microseconds since 1970> acknowledged <row>
#   <microseconds since 1970> <message of psql>
# The address, the login and TLS come from the PG* variables alone. synchronous_commit is left to the server, so that a wrong setting is detected.

statements() {
  echo 'CREATE TABLE IF NOT EXISTS witness (id text PRIMARY KEY);'
  seq inf | sed "s|.*|INSERT INTO witness VALUES ('$1-&');\n\\\\echo acknowledged $1-&\nSELECT pg_sleep(0.1) \\\\gset|"
}

write() {
  # Without these limits, the client would wait for minutes for a server whose node is lost.
  local limits='connect_timeout=3 tcp_user_timeout=5000 keepalives_idle=2 keepalives_interval=1'
  while :; do
    statements "${HOSTNAME##*-}-${EPOCHREALTIME/./}" 2>/dev/null | "$PSQL" --no-psqlrc --quiet --no-password --set=ON_ERROR_STOP=1 "$limits" 2>&1
    sleep 0.5
  done
}

trap 'exit 0' TERM
write | while read -r line; do echo "${EPOCHREALTIME/./} $line"; done &
wait
