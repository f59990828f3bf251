# shellcheck shell=bash
# The part of setup.sh for a site that is a replica, in place of open-cluster.sh.
#
# Guarantees:
# - The Job ends when the Secrets with the passwords exist. It does not connect, because a replica accepts no writes.
# - Its log names the step after which a failed clone of the primary is repeated.
#
# Environment:
#   CLUSTER     the cluster's name
#   OTHER_SITE  the site from which it replicates

echo "this site is a replica of $OTHER_SITE, from which it gets its databases and roles. The passwords in this namespace are set when it is promoted."
echo "if the Job $CLUSTER-1-full-recovery fails, read the log of its container plugin-barman-cloud."
echo "- With 'Expected empty archive', the store of this site has the log of an earlier cluster. Give it a new path."
echo "- Otherwise check that $OTHER_SITE has completed a backup, and that this site can read its store."
# shellcheck disable=SC2154 # openssl-api.sh sets $api_namespace
echo "Then run kubectl delete -n $api_namespace clusters.postgresql.cnpg.io,scheduledbackups $CLUSTER && kubectl delete -n $api_namespace pvc -l cnpg.io/cluster=$CLUSTER" \
  'at this site, and apply again.'
exit 0
