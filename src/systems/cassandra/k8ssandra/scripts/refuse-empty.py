# Fails if the cluster has no keyspaces, but an earlier cluster with its name had some. record-data.py shows that, and after the loss of the
# Kubernetes cluster only a backup in the store.
#
# Guarantees:
# - It runs before users are created, so no client works with the empty cluster.
# - It waits while the store can't be read.
# - A cluster that has a keyspace passes without the store.
#
# Environment: RECORD (with retained storage), FOLDER (with backups; Medusa's folder in the store), and that of backups.py.
import sys

from backups import (
    CLUSTER,
    OWN_PODS,
    backups_of,
    has_keyspaces,
    read_cluster,
    read_store,
)
from common import PAUSE, config_map, configure_cqlsh, env, until


def check_record():
    if config_map("GET", env["RECORD"]) is not None:
        sys.exit(
            "the cluster is empty, but it had data. No user is created. Delete the cluster and its new PVCs, then bring the old PVCs back or add restore. "
            f"To start empty on purpose, delete the ConfigMap {env['RECORD']} and this Job, and apply again"
        )


def check_store():
    read_store()
    earlier = backups_of(OWN_PODS, read_cluster()["metadata"]["creationTimestamp"])
    if earlier:
        newest = max(earlier)
        sys.exit(
            f"the cluster is empty, but the folder {env['FOLDER']} of the store has its backup {newest.name} of {newest.start}. No user is created. "
            f"Add restore: {{ store, clusterName: '{CLUSTER}' }}. To start empty on purpose, give the store another path"
        )


def check_empty_cluster():
    if has_keyspaces():
        return
    if "RECORD" in env:
        check_record()
    if "FOLDER" in env:
        check_store()


configure_cqlsh(env["HOST"])
until(check_empty_cluster, 3 * PAUSE)
