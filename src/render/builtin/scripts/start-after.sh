# shellcheck shell=bash disable=SC2154
# Waits until earlier work has succeeded, and then creates a Job from the template in the CronJob of the same name. It follows kube-api.sh.
# AFTER: the API path of the earlier work. AFTER_STARTER: the Job that creates that work, if it waits too. JOB: the name. LABELS: lines `key=value`.
# Exit code 3: the earlier work has failed, or may not be read.
: "${AFTER_PAUSE:=10}"
batch=/apis/batch/v1/namespaces/$NAMESPACE
trap 'exit 143' TERM

# has_condition TYPES [REASON]: whether the last answer has a true condition of one of these types.
has_condition() {
  tr -d ' \n' <<<"$kube_body" | tr '}' '\n' | grep -E "\"type\":\"($1)\"" | grep '"status":"True"' | grep -q "${2:+\"reason\":\"$2\"}"
}

# A sweep in which all trials have ended counts if one of them succeeded.
has_succeeded() {
  has_condition 'Complete|Completed|Succeeded' || { has_condition Failed FailedIndexes && grep -q '"completedIndexes"' <<<"$kube_body"; }
}

give_up() {
  echo "$1 has failed, so $JOB does not start" >&2
  exit 3
}

before= refused=0
while :; do
  kube_get "$AFTER"
  if [ "$kube_status" = 200 ]; then
    has_succeeded && break
    has_condition Failed && give_up "${AFTER##*/}"
  fi
  # A new permission takes a moment. One that stays missing was changed, because this run now follows another one.
  if [ "$kube_status" = 403 ]; then refused=$((refused + 1)); else refused=0; fi
  if ((refused > 30)); then
    echo "no permission to read ${AFTER##*/}. If the earlier job has another run, give this job another run too." >&2
    exit 3
  fi
  [ "$kube_status" = "$before" ] || echo "waiting for ${AFTER##*/}; the API server answers with $kube_status"
  before=$kube_status
  if [ "$kube_status" = 404 ] && [ -n "$AFTER_STARTER" ]; then
    kube_get "$batch/jobs/$AFTER_STARTER"
    has_condition Failed && give_up "$AFTER_STARTER"
  fi
  sleep "$AFTER_PAUSE" &
  wait $!
done

# In indented JSON, the depth of a line identifies its field, because strings contain no line breaks.
kube_get "$batch/cronjobs/$JOB?pretty=true"
spec=$(sed -n '/^    "jobTemplate": {$/,/^    }/p' <<<"$kube_body" | sed -n '/^      "spec": {$/,/^      }/p')
if [ -z "$spec" ]; then
  echo "can't read the template in the CronJob $JOB; the API server answers with $kube_status" >&2
  exit 1
fi
# With its owner, the Job is deleted when the run is removed from the manifests.
file=$(mktemp)
printf '{"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"%s","labels":{%s},"ownerReferences":[{"apiVersion":"batch/v1","kind":"CronJob","name":"%s","uid":"%s"}]},%s}' \
  "$JOB" "$(json_labels "$LABELS")" "$JOB" "$(json_string uid "$kube_body")" "$spec" >"$file"
kube_post "$batch/jobs" "$file"
case $kube_status in
  201) echo "${AFTER##*/} has succeeded; created the Job $JOB" ;;
  409) echo "the Job $JOB exists" ;;
  *)
    echo "can't create the Job $JOB; the API server answers with $kube_status" >&2
    exit 1
    ;;
esac
