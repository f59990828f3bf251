# Deletes the executors that a killed driver has left. Kubernetes deletes them with the driver's pod, but keeps the pod of a failed attempt,
# and restarts the container of a stream in the same pod.
#
# EARLIER_EXECUTORS: the path and the query that select them in the Kubernetes API.
account=/var/run/secrets/kubernetes.io/serviceaccount
read -r token <"$account/token"
wget --quiet --output-document=/dev/null --timeout=10 --tries=2 --no-proxy --ca-certificate="$account/ca.crt" \
  --header="Authorization: Bearer $token" --method=DELETE "https://kubernetes.default.svc$EARLIER_EXECUTORS" ||
  echo 'could not delete the executors of earlier drivers' >&2
