# shellcheck shell=bash
# Keeps a folder of a store to one writer. It needs store.sh. docs/stores.md has the format of the record.
#
# Guarantees:
# - A folder without a record goes to the first writer, whatever files it has.
# - Of two writers that claim a folder at the same time, at most one succeeds. Each writes its record before it looks for others, and then withdraws it if there are any.
# - The owner is in the name of the record. So nothing is overwritten, and neither a KMS key nor an archive tier can make it unreadable.
# - A store that can't be listed does not count as free.
#
# Environment: RCLONE (the program).

readonly OTHER_OWNER=2

# check_folder_owner FOLDER OWNER: sets `owners` to the recorded ones. Returns OTHER_OWNER if there is another one, and 1 if the store can't be listed.
check_folder_owner() {
  local folder=$1 owner=$2 other
  owners=$(list_store --files-only --low-level-retries 2 "$folder/owners") || return 1
  for other in $owners; do
    if [ "$other" != "$owner" ]; then
      echo "error: the folder ${folder##*:} belongs to $other, so $owner writes nothing there. Give the store of $owner another path." \
        "If $other has stopped for good, you can instead delete the file ${folder##*:}/owners/$other." >&2
      return "$OTHER_OWNER"
    fi
  done
}

# claim_folder FOLDER OWNER: succeeds if the owner may write to the folder. Fails as check_folder_owner does.
claim_folder() {
  local folder=$1 owner=$2 owners code=0
  check_folder_owner "$folder" "$owner" || return
  if [ -n "$owners" ]; then
    return 0
  fi
  echo "$owner" | "$RCLONE" rcat "$folder/owners/$owner" --low-level-retries 2 || return 1
  check_folder_owner "$folder" "$owner" || code=$?
  if ((code == OTHER_OWNER)); then
    "$RCLONE" deletefile "$folder/owners/$owner" --retries 1 || true
  fi
  return "$code"
}
