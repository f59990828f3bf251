import { OBJECT_STORE_KIND, SCHEDULED_BACKUP_KIND } from './backups';
import { CLUSTER_KIND } from './cluster';
import { DATABASE_KIND } from './database';
import { POOLER_KIND } from './pooler';
import { readSnapshotUse } from './snapshots';
import { ResourceSupport } from '../../../../support/system-support';

const CLOUD_NATIVE_PG_UPGRADE =
  'CloudNativePG stops all instances of the cluster and runs pg_upgrade, and the applications wait: take a backup, try it on a copy, ' +
  'plan the downtime, then let this rule through';

/**
 * The resources of CloudNativePG and of its backup plugin:
 * https://github.com/cloudnative-pg/cloudnative-pg/tree/v1.30.2,
 * https://github.com/cloudnative-pg/plugin-barman-cloud/tree/v0.15.0
 */
export const CLOUD_NATIVE_PG_RESOURCES: Record<string, ResourceSupport> = {
  'barmancloud.cnpg.io/ObjectStore': { changes: OBJECT_STORE_KIND },
  'postgresql.cnpg.io/Cluster': {
    changes: CLUSTER_KIND,
    settings: {
      engine: 'postgresql',
      config: 'postgresql.parameters',
      process: 'env',
      single: `
      envFrom postgresql.shared_preload_libraries postgresql.pg_hba podSecurityContext.runAsUser securityContext.runAsUser`,
    },
    // https://cloudnative-pg.io/docs/1.30/postgres_upgrades
    versions: [
      { path: 'spec.imageName', upgradeAdvice: CLOUD_NATIVE_PG_UPGRADE },
      { path: 'spec.imageCatalogRef.major', system: 'postgresql', upgradeAdvice: CLOUD_NATIVE_PG_UPGRADE },
    ],
    // https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.30.0/docs/src/replication.md
    procedures: [
      {
        clause: /^set postgresql\.synchronous to/,
        steps: ({ clause }) => ({
          copies: ['wait until all instances are ready, because commits wait for a synchronous standby'],
          settings: [clause],
        }),
      },
    ],
    secretSuffixes: ['-app', '-ca', '-replication', '-server', '-superuser', '-pooler'],
    policySuffixes: [''],
    readSnapshotUse,
  },
  'postgresql.cnpg.io/Database': { changes: DATABASE_KIND },
  'postgresql.cnpg.io/Pooler': { changes: POOLER_KIND },
  'postgresql.cnpg.io/ScheduledBackup': { changes: SCHEDULED_BACKUP_KIND },
};
