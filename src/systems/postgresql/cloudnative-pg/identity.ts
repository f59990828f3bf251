export const BACKUP_STORE = 'backups';

/**
 * The schema, in the database `postgres`, that exists while the cluster is closed. open-cluster.sh has the same name.
 */
export const CLOSED_SCHEMA = 'cdk8s_data_closed';

/**
 * The annotation of the Cluster with the `PairState`. `check` needs it, because the fields of one site don't show the
 * role of the other.
 */
export const STATE_ANNOTATION = 'cdk8s-data/sites';

/** The annotation of a Cluster that keeps its PVCs when it is deleted. retain.sh has the same name. */
export const RETAIN_ANNOTATION = 'cdk8s-data/retain';

/** The task that keeps the PVCs. Its name is no longer than `setup`, which limits the cluster's name. */
export const KEEP_TASK = 'keep';

/** The task that deletes old snapshots. */
export const SNAPSHOT_RETENTION = 'old-snapshots';
