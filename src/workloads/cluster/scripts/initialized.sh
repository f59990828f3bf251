# shellcheck shell=bash
# Writes the ConfigMap from which a server with an empty volume learns that its cluster had data. It needs openssl-api.sh.
#
# Environment: INITIALIZED_MAP, the ConfigMap's name; INITIALIZE_AGAIN, the word of initializeAgain, if the program has one.

# record KEY VALUE. The ConfigMap has none of the cluster's labels, because a GitOps tool would prune it.
record() {
  local config_map patch
  printf -v config_map '{"metadata":{"name":"%s","labels":{"app.kubernetes.io/managed-by":"cdk8s-data"}}}' "$INITIALIZED_MAP"
  printf -v patch '{"data":{"%s":"%s"}}' "$1" "$2"
  api '201 409' POST "$CONFIG_MAPS" "$config_map"
  api 200 PATCH "$CONFIG_MAPS/$INITIALIZED_MAP" "$patch"
}

# Records that the cluster has data, and that the word is used.
record_data() {
  record initialized true
  if [ -n "${INITIALIZE_AGAIN:-}" ]; then
    record "initialized-$INITIALIZE_AGAIN" true
  fi
  echo 'recorded that the cluster has data'
}
