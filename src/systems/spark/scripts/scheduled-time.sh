# Sets SCHEDULED_TIME to the time for which the run was scheduled, in UTC. It is the same in all attempts.
#
# RUN_ID: the name of the Job. A CronJob ends it with that time, in minutes since 1970 (getJobName in pkg/controller/cronjob of Kubernetes).
# The pattern excludes dates such as 20260301.
if [[ $RUN_ID =~ -((29|[3-9][0-9])[0-9]{6})$ ]]; then
  TZ=UTC printf -v SCHEDULED_TIME '%(%FT%TZ)T' "$((BASH_REMATCH[1] * 60))"
  export SCHEDULED_TIME
fi
