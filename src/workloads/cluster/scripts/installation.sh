# shellcheck shell=bash
# Keeps a folder of backups to one installation of a program. It needs store.sh and folder-owner.sh. docs/stores.md has the format of the records.
#
# Guarantees:
# - The same program in another Kubernetes cluster is another owner, because that cluster has another root CA.
# - An installation takes the folder over if it has the owner's name and data. So backups continue after a lost Kubernetes cluster, and after a rotation of its CA.
# - It does so only before its first backup of that data. So the former owner never takes the folder back, although it has the same data.
#
# Environment: RCLONE (the program), BACKUPS (the folder), FOLDER_OWNER (the owner without its installation).

: "${KUBERNETES_CA:=/etc/kubernetes-ca/ca.crt}"
installation=$FOLDER_OWNER.installation-$(sha256sum < "$KUBERNETES_CA" | cut -c-12)

# Sets `namesake` to the owner of the folder. Fails unless that is another installation of this cluster.
find_namesake() {
  namesake=$(list_store --files-only --low-level-retries 2 "$BACKUPS/owners") || return
  [[ ${namesake%.*} == "$FOLDER_OWNER" && $namesake != "$installation" ]]
}

# claim_backups DATA [ORIGIN]: the identifiers of the data, and of the data from which it was restored. Fails as claim_folder does.
claim_backups() {
  local data=$1 origin=${2:-$1} history namesake
  history=$(list_store --files-only --low-level-retries 2 "$BACKUPS/history") || return 1
  if grep --quiet --line-regexp --fixed-strings "$installation.$data" <<< "$history"; then
    claim_folder "$BACKUPS" "$installation"
    return
  fi
  if find_namesake && grep --quiet --line-regexp --fixed-strings -e "$namesake.$data" -e "$namesake.$origin" <<< "$history"; then
    echo "taking the folder over from $namesake, because this cluster has its data"
    # If the store refuses, the claim fails and names the file.
    "$RCLONE" deletefile "$BACKUPS/owners/$namesake" --retries 1 || true
  fi
  claim_folder "$BACKUPS" "$installation" || return
  echo "$data" | "$RCLONE" rcat "$BACKUPS/history/$installation.$data" --low-level-retries 2 || return 1
}
