import { OBJECT_STORE, SCHEDULED_BACKUP } from './backups';
import { CLUSTER } from './cluster';
import { DATABASE } from './database';
import { POOLER } from './pooler';
import { KnownKind } from '../../../../core/changes/known-kind';

/**
 * The effects of changes to the resources of CloudNativePG and of its backup plugin:
 * https://github.com/cloudnative-pg/cloudnative-pg/tree/v1.30.2,
 * https://github.com/cloudnative-pg/plugin-barman-cloud/tree/v0.15.0. Another major version of PostgreSQL is judged in
 * src/cli/check/servers/operator-databases.ts.
 */
export const CLOUD_NATIVE_PG_KINDS: Record<string, KnownKind> = {
  'barmancloud.cnpg.io/ObjectStore': OBJECT_STORE,
  'postgresql.cnpg.io/Cluster': CLUSTER,
  'postgresql.cnpg.io/Database': DATABASE,
  'postgresql.cnpg.io/Pooler': POOLER,
  'postgresql.cnpg.io/ScheduledBackup': SCHEDULED_BACKUP,
};
