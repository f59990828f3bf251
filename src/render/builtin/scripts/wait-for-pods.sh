# Waits until the pods of a job have an address, before run.sh starts the command of a pod. A pod has an address once it has a node.
# If one has none in time, the job fails. An image without getent starts immediately.
# RUN_START_SECONDS: the longest wait. RUN_FIRST: the host name of the first pod. RUN_SERVICE: the name that resolves to the addresses of all pods.
# RUN_PODS: how many pods the first one needs. RUN_PODS_OTHERS: how many the others need.
trap 'exit 143' TERM
if command -v getent > /dev/null; then
  needed=$RUN_PODS
  [ "$JOB_COMPLETION_INDEX" = 0 ] || needed=$RUN_PODS_OTHERS
  end=$(($(date +%s) + RUN_START_SECONDS))
  before=
  while :; do
    found=0
    if getent hosts "$RUN_FIRST" > /dev/null; then
      found=1
      [ "$needed" -eq 1 ] || found=$(getent hosts "$RUN_SERVICE" | sort -u | wc -l)
    fi
    [ "$found" -lt "$needed" ] || break
    [ "$found" = "$before" ] || echo "waiting for pods: $((found)) of $needed have an address" >&2
    before=$found
    if [ "$(date +%s)" -ge "$end" ]; then
      echo "not all pods have an address after $RUN_START_SECONDS s. The job fails, so that the pods that wait free their nodes." >&2
      exit 126
    fi
    sleep 2
  done
fi
