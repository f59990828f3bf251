import { OBJECT_STORE_KIND, SCHEDULED_BACKUP_KIND } from './backups';
import { CLUSTER_KIND } from './cluster';
import { DATABASE_KIND } from './database';
import { POOLER_KIND } from './pooler';
import { KnownKind } from '../../../../core/changes/known-kind';

/**
 * The effects of changes to the resources of CloudNativePG and of its backup plugin:
 * https://github.com/cloudnative-pg/cloudnative-pg/tree/v1.30.2,
 * https://github.com/cloudnative-pg/plugin-barman-cloud/tree/v0.15.0. Another major version of PostgreSQL is judged in
 * src/cli/check/servers/operator-databases.ts.
 */
export const CLOUD_NATIVE_PG_KINDS: Record<string, KnownKind> = {
  'barmancloud.cnpg.io/ObjectStore': OBJECT_STORE_KIND,
  'postgresql.cnpg.io/Cluster': CLUSTER_KIND,
  'postgresql.cnpg.io/Database': DATABASE_KIND,
  'postgresql.cnpg.io/Pooler': POOLER_KIND,
  'postgresql.cnpg.io/ScheduledBackup': SCHEDULED_BACKUP_KIND,
};
