#!/usr/bin/env bash
# Task that applies the dynamic, cluster-wide settings. Running it again changes nothing.
#
# Guarantees:
# - It changes only the cluster-wide default (`--entity-type brokers --entity-default`). Settings of single brokers, such as throttles and
#   cordons, stay.
# - Of the settings that change without a restart, the declared ones that differ are set, and those that are not declared are reset to the
#   default. A single call applies all changes or none. Other settings stay and are printed.
# - The other declared settings are in the file of every member and need no cluster-wide value. If such a value exists, it would have
#   priority, so it is set to the declared value. With eligible leader replicas, min.insync.replicas always has one. Setting it discards these
#   replicas (KIP-966), so the task does not set it if it already has the declared value.
# - If Kafka rejects a value, the task fails permanently and prints Kafka's message.
#
# Environment: SETTINGS, the declared settings, one per line: KEY=VALUE (the value is the rest of the line, with blanks and commas); the other
# variables as in task.sh and kafka-member.sh.
# File: live-settings.txt, the names of the settings that change without a restart, separated by white space.
# shellcheck source=kafka-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/kafka-task.sh"

live=" $(tr '\n' ' ' <"$(dirname "${BASH_SOURCE[0]}")/live-settings.txt") "

# Writes the cluster-wide settings to $work/found, one per line: key=value. The values are those that were set (ConfigHelper.createBrokerConfigEntry).
describe() {
  job_tool kafka-configs.sh --describe --entity-type brokers --entity-default >"$work/describe" || return 1
  grep -q '^Default configs for brokers in the cluster are:' "$work/describe" || { tell 'waiting: kafka-configs shows no cluster-wide settings'; return 1; }
  sed -nE 's/^  ([^ =]+=.*) sensitive=(true|false) synonyms=.*$/\1/p' "$work/describe" >"$work/found"
}

# value_of KEY FILE: prints the value of a setting. Fails if the file does not contain it.
value_of() {
  awk -v key="$1" 'index($0, key "=") == 1 { print substr($0, length(key) + 2); found = 1 } END { exit !found }' "$2"
}

live() { [[ $live == *" $1 "* ]]; }

compare() {
  local line key now
  : >"$work/add"
  : >"$work/remove"
  while IFS= read -r line; do
    key=${line%%=*}
    [ -n "$key" ] && ! grep -qxF -e "$line" "$work/found" || continue
    if ! live "$key"; then
      now=$(value_of "$key" "$work/found") || continue
      tell "$key is $now cluster-wide, but ${line#*=} is declared"
    fi
    echo "$line" >>"$work/add"
  done <<<"$SETTINGS"
  while IFS= read -r line; do
    key=${line%%=*}
    ! value_of "$key" <(echo "$SETTINGS") >/dev/null || continue
    if live "$key"; then echo "$key" >>"$work/remove"; else tell "not declared, and unchanged: $line"; fi
  done <"$work/found"
}

change() {
  local options=() keys
  if [ -s "$work/add" ]; then
    echo "setting cluster-wide: $(tr '\n' ' ' <"$work/add")"
    # The tool reads a properties file (ConfigCommand), in which a backslash must be escaped with another one.
    sed 's/\\/\\\\/g' "$work/add" >"$work/add.properties"
    options+=(--add-config-file "$work/add.properties")
  fi
  if [ -s "$work/remove" ]; then
    echo "not declared, reset to the default: $(tr '\n' ' ' <"$work/remove")"
    keys=$(tr '\n' ',' <"$work/remove")
    options+=(--delete-config "${keys%,}")
  fi
  job_tool kafka-configs.sh --alter --entity-type brokers --entity-default "${options[@]}"
}

bring_about() {
  local words
  describe || return 1
  compare
  [ -s "$work/add" ] || [ -s "$work/remove" ] || return 0
  stop_if_superseded
  change && return 0
  # "Invalid config(s)" is worth another try: another change came first, or the broker that answered had old metadata (ConfigCommand.alterConfig).
  words=$(sed -nE '/Invalid config\(s\)/d; s/^.*\.(InvalidRequest|InvalidConfiguration|PolicyViolation)Exception: //p' "$work/errors" | head -n 1)
  [ -z "$words" ] || refuse "by Kafka, nothing was changed: $words"
  return 1
}

until_done bring_about
echo "the cluster-wide settings are as declared"
