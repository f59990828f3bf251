import { CLUSTER_KIND } from './cluster';
import { BACKUP_SCHEDULE_KIND, RESTORE_JOB_KIND } from './medusa';
import { KnownKind } from '../../../../core/changes/known-kind';

/**
 * The effects of changes to the resources of k8ssandra-operator:
 * https://github.com/k8ssandra/k8ssandra-operator/tree/v1.32.5
 */
export const K8SSANDRA_KINDS: Record<string, KnownKind> = {
  'k8ssandra.io/K8ssandraCluster': CLUSTER_KIND,
  'medusa.k8ssandra.io/MedusaBackupSchedule': BACKUP_SCHEDULE_KIND,
  'medusa.k8ssandra.io/MedusaRestoreJob': RESTORE_JOB_KIND,
};
