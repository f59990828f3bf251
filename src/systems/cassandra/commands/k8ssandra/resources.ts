import { CLUSTER_KIND } from './cluster';
import { BACKUP_SCHEDULE_KIND, RESTORE_JOB_KIND } from './medusa';
import { ResourceSupport } from '../../../../support/system-support';

/**
 * The resources of k8ssandra-operator:
 * https://github.com/k8ssandra/k8ssandra-operator/tree/v1.32.5
 */
export const K8SSANDRA_RESOURCES: Record<string, ResourceSupport> = {
  'cassandra.datastax.com/CassandraDatacenter': { settings: { engine: 'cassandra', config: 'config' } },
  'k8ssandra.io/K8ssandraCluster': {
    changes: CLUSTER_KIND,
    settings: {
      engine: 'cassandra',
      config: 'cassandra.config cassandra.datacenters.*.config',
      single: 'cassandra.podSecurityContext.runAsUser cassandra.datacenters.*.podSecurityContext.runAsUser',
    },
    secretSuffixes: ['-superuser', '-medusa', '-reaper', '-reaper-ui'],
    policySuffixes: [''],
  },
  'medusa.k8ssandra.io/MedusaBackupSchedule': { changes: BACKUP_SCHEDULE_KIND },
  'medusa.k8ssandra.io/MedusaRestoreJob': { changes: RESTORE_JOB_KIND },
};
