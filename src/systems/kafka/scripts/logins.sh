#!/usr/bin/env bash
# Task that sets the passwords of the declared users (SCRAM-SHA-512).
#
# Guarantees:
# - Each user can log in with exactly the bytes in its Secret. All passwords are set each time, because Kafka does not
#   show whether one has changed. Users without a login come first.
# - A user whose password is missing or malformed keeps its former one, and delays no other user. The task then fails
#   permanently, and names the user and the Secret. A missing Secret gets SECRET_WAIT_SECONDS to appear, because
#   another Job or an operator may be creating it, and the kubelet mounts it up to two minutes later.
# - Passwords are neither on a command line nor in the log.
#
# Environment
#   SCRAM_USERS  one user per line: NAME SECRET. The password is read from $USERS_DIR/NAME/password
#   USERS_DIR (/etc/kafka/users), SECRET_WAIT_SECONDS (300); the other variables as in bulk-task.sh
# shellcheck source=bulk-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/bulk-task.sh"

: "${USERS_DIR:=/etc/kafka/users}" "${SECRET_WAIT_SECONDS:=300}"
# The users whose passwords earlier tries have set.
finished=$MEMBER_DIR/logins-finished
# The files with passwords are in a small volume in memory.
readonly BATCH_SIZE=100

password_properties() {
  od -An -v -tu1 "$USERS_DIR/$1/password" | awk -f "$here/password.awk"
}

# Sorts the unfinished users into $work/usable, which has their names, and the problems `missing` and `malformed`.
check_passwords() {
  local name secret answer
  tee "$work/usable" "$work/missing" "$work/malformed" < /dev/null
  while read -r name secret; do
    if grep -qxF "$name" "$finished"; then
      continue
    elif [ ! -e "$USERS_DIR/$name/password" ]; then
      echo "user $name: the Secret $secret is missing, or has no key password" >> "$work/missing"
    elif ! answer=$(password_properties "$name"); then
      echo "user $name: the password in the Secret $secret $answer" >> "$work/malformed"
    else
      echo "$name" >> "$work/usable"
      if grep -q '["\]' "$USERS_DIR/$name/password"; then
        echo "warning: user $name can't log in with the generated client.properties, because the password in the" \
          "Secret $secret contains a double quote or a backslash. Choose another one, or escape it in sasl.jaas.config"
      fi
    fi
  done < "$work/declared"
}

# set_batch NAME...
set_batch() {
  local name
  rm -f "$work"/password-*
  for name in "$@"; do
    password_properties "$name" > "$work/password-$name" || return 1
    printf '%s\t' "setting the password of $name" kafka-configs.sh --alter --entity-type users --entity-name "$name"
    printf '%s\t%s\n' --add-config-file "$work/password-$name"
  done > "$work/calls"
  run_calls "$work/calls" || return 1
  printf '%s\n' "$@" >> "$finished"
}

set_passwords() {
  local names first
  [ -s "$work/usable" ] || return 0
  list_logins > "$work/existing" || return 1
  awk 'FILENAME == ARGV[1] { exists[$0] = 1; next } { print ($0 in exists) " " $0 }' "$work/existing" "$work/usable" |
    sort | cut -d ' ' -f 2 > "$work/new-first" || return 1
  mapfile -t names < "$work/new-first"
  for ((first = 0; first < ${#names[@]}; first += BATCH_SIZE)); do
    set_batch "${names[@]:first:BATCH_SIZE}" || return 1
  done
}

# Succeeds until SECRET_WAIT_SECONDS after its first call in this pod.
may_wait() {
  local since=$MEMBER_DIR/logins-waiting-since
  [ -e "$since" ] || date +%s > "$since"
  (($(date +%s) - $(cat "$since") < SECRET_WAIT_SECONDS))
}

sync_logins() {
  local waits=no
  reached || return 1
  check_passwords
  cat "$work/malformed" "$work/missing" >&2
  if [ -s "$work/missing" ] && may_wait; then
    waits=yes
  fi
  set_passwords && [ "$waits" = no ]
}

read_list SCRAM_USERS > "$work/declared"
touch "$finished"
until_done sync_logins
rm "$finished"
if [ -s "$work/malformed" ] || [ -s "$work/missing" ]; then
  sed 's/^/password not changed: /' "$work/malformed" "$work/missing" >&2
  refuse 'all other passwords are set. Correct these Secrets, delete this Job and apply again'
fi
echo 'the passwords are as declared'
