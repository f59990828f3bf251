# shellcheck shell=bash
# Reads and creates the ConfigMap $RECORD in $NAMESPACE, which names the savepoint or checkpoint that the next run begins with. Sourced.
#
# It is created once and never changed, so that all leaders of a run begin with the same state. $body is a temporary file.

: "${KUBE_API:=https://kubernetes.default.svc}"
: "${SERVICE_ACCOUNT_DIR:=/var/run/secrets/kubernetes.io/serviceaccount}"
body=$(mktemp)

# Prints a message, unless it is the same as the last one.
tell() {
  [ "$*" = "${told:-}" ] || echo "$*"
  told=$*
}

# ask URL [OPTION...]: sends a request. $status is the HTTP status, or 000 without an answer, and $answer is the text.
ask() {
  status=$(curl --silent --max-time 30 --output "$body" --write-out '%{http_code}' "${@:2}" "$1") || status=000
  answer=$(cat "$body" 2>/dev/null || true)
  : >"$body"
}

# ask_api PATH [OPTION...]: sends a request to the API server. The token is not on the command line, where other processes could read it.
ask_api() {
  ask "$KUBE_API$1" --cacert "$SERVICE_ACCOUNT_DIR/ca.crt" --header 'Content-Type: application/json' "${@:2}" \
    --config <(printf 'header = "Authorization: Bearer %s"\n' "$(cat "$SERVICE_ACCOUNT_DIR/token")")
}

# text_of KEY: prints the value of the first "KEY":"..." in the answer. Flink writes its JSON without spaces; the API server may indent it.
text_of() {
  tr '\n' ' ' <<<"$answer" | grep -oE "\"$1\" *: *\"[^\"]*\"" | head -n 1 | sed -E 's/^[^:]*: *"(.*)"$/\1/' || true
}

# Succeeds if the ConfigMap exists. If $status is 404, it does not exist; with any other status it is unknown.
recorded() {
  ask_api "/api/v1/namespaces/$NAMESPACE/configmaps/$RECORD"
  case $status in
    200) tell "the savepoint is $(text_of path)" ;;
    404) return 1 ;;
    *) tell "the API server answers $status for ConfigMap $RECORD. If it is 403, the service account needs the permission to get it" >&2; return 1 ;;
  esac
}

# The ConfigMap has no label of the workload, because a GitOps tool would delete all objects with this label that are not in its repository.
record() {
  ask_api "/api/v1/namespaces/$NAMESPACE/configmaps" --data "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"$RECORD\",\"labels\":{\"app.kubernetes.io/managed-by\":\"cdk8s-data\"}},\"immutable\":true,\"data\":{\"path\":\"$1\"}}"
  case $status in
    201) ;;
    409) recorded ;;
    *) return 1 ;;
  esac
}
