# shellcheck shell=bash
# The part of setup.sh for a cluster of CloudNativePG whose store may have the backups of an earlier cluster with its name.
#
# Guarantees:
# - A new cluster with backups stays closed until its log is archived, which the plugin refuses if the store has the log of another cluster.
#   The statements that close it are in cloudnative-pg/render/closed-start.ts.
# - It also stays closed if the program has got `restore` since, because the operator ignores that in an existing cluster.
# - While the cluster is closed or its restore is refused, the log of this Job names the next step.
# - A cluster that is not closed is not delayed, even if its archive fails.
#
# Environment:
#   CLUSTER  the cluster's name
#   RESTORE  a hash of restore, if the program has it. A cluster that is created again has a new password for this Job, so it needs a new Job

# The ScheduledBackup takes its first backup only when it is created.
# shellcheck disable=SC2154 # openssl-api.sh sets $api_namespace
delete_command() {
  echo "kubectl delete -n $api_namespace clusters.postgresql.cnpg.io,scheduledbackups $CLUSTER && kubectl delete -n $api_namespace pvc -l cnpg.io/cluster=$CLUSTER"
}

restore_steps() {
  echo "pause your GitOps tool and run $(delete_command), which deletes the cluster's claims." \
    "Then write restore: { store: <the store of backup>, clusterName: '$CLUSTER' } in the program, give backup.store a new path, and apply."
}

# The plugin refuses before any server runs, so this Job can't tell whether it has.
explain_refused_restore() {
  if [ -n "${RESTORE:-}" ]; then
    echo "if the Job $CLUSTER-1-full-recovery fails with 'Expected empty archive', the store has later backups of this cluster than those that restore names." \
      "To restore the later ones, $(restore_steps)"
  fi
}

explain_closed_cluster() {
  echo "refused: the cluster is new and empty, and stays closed because its log can't be archived. Read the log of the container plugin-barman-cloud in the primary's pod."
  echo "- With 'Expected empty archive', the store has the backups of an earlier cluster. To restore them, $(restore_steps)" \
    'To start without that data, give backup.store a new path, and take a backup.'
  echo "- With 'belongs to', the folder is that of another cluster. Give backup.store a new path, and take a backup."
  echo "- After other errors, give the ServiceAccount $CLUSTER access to the store. The cluster then opens by itself."
}

explain_ignored_restore() {
  echo 'refused: the cluster was created empty before the program had restore, so it stays closed.' \
    "Pause your GitOps tool and run $(delete_command). Then give backup.store a new path again, because the empty cluster has used this one, and apply."
}

ask_server() {
  psql --dbname=postgres --quiet --no-align --tuples-only --command="$1"
}

# Prints `open`, `waiting`, `failing` or `not-restored`. Fails if the server does not answer.
try_to_open() {
  local closed
  closed=$(ask_server "SELECT to_regnamespace('cdk8s_data_closed') IS NOT NULL") || return 1
  if [ "$closed" != t ]; then
    echo open
  elif [ -n "${RESTORE:-}" ]; then
    echo not-restored
  else
    ask_server 'SELECT cdk8s_data_closed.open()'
  fi
}

open_cluster() {
  local state logged=''
  until state=$(try_to_open) && [ "$state" = open ]; do
    if [ "$state" != "$logged" ]; then
      case $state in
        waiting) echo 'the cluster is new: waiting until its log is archived' ;;
        failing) explain_closed_cluster ;;
        not-restored) explain_ignored_restore ;;
      esac
      logged=$state
    fi
    sleep "$PAUSE_SECONDS"
    exit_if_superseded
  done
}
