import { FIXED_ANNOTATION_PREFIX } from '../../../render/builtin/annotations/member-state';

/** Annotations of a datacenter: whether its PVCs are deleted with it, and whether they may grow. */
export const DELETE_PVC_ANNOTATION = 'cassandra.datastax.com/delete-pvc';
export const RESIZE_PVC_ANNOTATION = 'cassandra.datastax.com/allow-storage-changes';

/** The library's annotation with the number of copies of each row, as on a StatefulSet. */
export const REPLICATION_ANNOTATION = `${FIXED_ANNOTATION_PREFIX}replicationFactor`;

/** Returns the name of the ConfigMap that shows that a cluster had data. */
export function initializedConfigMap(clusterName: string): string {
  return `${clusterName}-initialized`;
}
