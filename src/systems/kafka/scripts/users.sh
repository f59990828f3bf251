#!/usr/bin/env bash
# Task that revokes users, and gives the declared ones their ACLs. It reads no Secret of a user.
#
# Guarantees:
# - A principal of REVOKED loses its ALLOW ACLs and, if it is User:NAME, its SCRAM-SHA-512 login.
# - The principals of ACLS and PRINCIPALS have exactly the declared ALLOW ACLs. DENY ACLs stay, because they were set
#   by hand. Other principals are not changed.
# - Removals come first, and no rejected call prevents one. Only a principal that also gains ACLs loses its others
#   last, so that its clients are not interrupted when a prefix replaces a name.
#
# Environment
#   ACLS        one per line: OPERATION RESOURCE_TYPE PATTERN_TYPE RESOURCE_NAME PRINCIPAL. The principal is the rest of
#               the line, and may contain blanks: `READ TOPIC LITERAL orders User:CN=billing, O=shop`
#   PRINCIPALS  the declared principals, one per line
#   REVOKED     principals, one per line
#   The other variables as in bulk-task.sh.
# shellcheck source=bulk-task.sh
. "$(dirname "${BASH_SOURCE[0]}")/bulk-task.sh"

sorted() {
  LC_ALL=C sort -u
}

# Prints the declared ACLs in the format of acl-calls.awk.
declared_acls() {
  read_list ACLS | awk -v OFS='\t' '{ print substr($0, length($1 $2 $3 $4) + 5), $3, "*", $2, $4, $1 }' | sorted
}

# Prints the existing ALLOW ACLs. The listing has a line for each resource, followed by a line for each of its ACLs.
list_acls() {
  job_tool kafka-acls.sh --list | sed -nE '
    s/^Current ACLs for .*\(resourceType=([A-Z_]+), name=(.*), patternType=([A-Z]+)\).:.*$/R\t\3\t\1\t\2/p
    s/^[[:blank:]]*\(principal=(.*), host=(.*), operation=([A-Z_]+), permissionType=ALLOW\).*$/A\t\1\t\2\t\3/p' |
    awk -F '\t' -v OFS='\t' '
      $1 == "R" { pattern = $2; type = $3; name = $4 }
      $1 == "A" { print $2, pattern, $3, type, name, $4 }' | sorted
}

# of_principals in|outside FILE: prints the lines whose first field is, or is not, a first field of the file.
of_principals() {
  awk -F '\t' -v wanted="$1" 'FILENAME == ARGV[1] { named[$1] = 1; next } ($1 in named) == (wanted == "in")' "$2" -
}

# Writes the ACLs to add to $work/missing, and those to remove to $work/surplus.
compare_acls() {
  list_acls | of_principals in "$work/managed" > "$work/found" || return 1
  LC_ALL=C comm -13 "$work/found" "$work/declared" > "$work/missing" || return 1
  LC_ALL=C comm -23 "$work/found" "$work/declared" > "$work/surplus"
}

# change_acls --add|--remove FILE
change_acls() {
  awk -v change="$1" -f "$here/acl-calls.awk" "$2" > "$work/calls" && run_calls "$work/calls"
}

revoke_logins() {
  [ -s "$work/revoked" ] || return 0
  list_logins | sed 's/^/User:/' | of_principals in "$work/revoked" | awk -v OFS='\t' '{
    print "revoking the login of " $0, "kafka-configs.sh", "--alter", "--entity-type", "users",
      "--entity-name", substr($0, 6), "--delete-config", "SCRAM-SHA-512"
  }' > "$work/calls" && run_calls "$work/calls"
}

add_missing_acls() {
  if [ -n "${KAFKACTL:-}" ]; then
    add_acls_with_kafkactl < "$work/missing"
    compare_acls || return 1
  fi
  change_acls --add "$work/missing"
}

sync_users() {
  local failed=0
  compare_acls || return 1
  of_principals outside "$work/missing" < "$work/surplus" > "$work/unreplaced" || return 1
  change_acls --remove "$work/unreplaced" || failed=1
  revoke_logins || failed=1
  if [ -s "$work/missing" ]; then
    add_missing_acls || failed=1
    # A new listing also shows if --consumer of another version of the tool has added more than the declared ACLs.
    compare_acls || return 1
    change_acls --remove "$work/surplus" || failed=1
  fi
  return "$failed"
}

declared_acls > "$work/declared"
read_list REVOKED > "$work/revoked"
read_list PRINCIPALS | cut -f 1 - "$work/declared" "$work/revoked" | sorted > "$work/managed"
until_done sync_users
echo "the users and their ACLs are as declared"
