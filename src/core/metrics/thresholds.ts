/*
 * The thresholds that the alerts and `cdk8s-data status` share. The commands load this file, so it imports nothing.
 */

/** The free share of a volume below which it is filling, as in kubernetes-mixin. */
export const MIN_FREE_VOLUME_RATIO = 0.15;

/** The same for Cassandra, where a compaction needs room to rewrite tables. */
export const MIN_FREE_CASSANDRA_VOLUME_RATIO = 0.4;
