import { postgresChanges, postgresHoldConflicts } from './changes/postgres-changes';
import { CLOUDNATIVE_PG_ERRORS } from './cloudnative-pg/live';
import { CLOUDNATIVE_PG } from './cloudnative-pg/model';
import { CLOUD_NATIVE_PG_RESOURCES } from './cloudnative-pg/resources';
import { CRUNCHY } from './crunchy';
import { EMPTY_VOLUME_ERROR, POSTGRES_JOB_ERRORS } from './log-errors';
import { POSTGRESQL } from './model';
import { POSTGRESQL_PROFILE } from './profile';
import { POSTGRESQL_SETTINGS } from './settings';
import { POSTGRESQL_STEPS } from './steps';
import { POSTGRESQL_FEATURES, POSTGRESQL_SOFTWARE } from './versions';
import { ZALANDO } from './zalando';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { Inventory } from '../../../support/model/read/inventory';
import { Archive, SettingsFields, SystemSupport } from '../../../support/system-support';
import { SCHEDULED_BACKUPS } from '../cloudnative-pg/backup-schedule';

const CRUNCHY_FIELDS: SettingsFields = {
  engine: 'postgresql',
  config: 'patroni.dynamicConfiguration config.parameters',
};

export const POSTGRESQL_SUPPORT: SystemSupport = {
  server: { model: POSTGRESQL, settings: POSTGRESQL_SETTINGS, steps: POSTGRESQL_STEPS, features: POSTGRESQL_FEATURES },
  software: POSTGRESQL_SOFTWARE,
  operators: [CLOUDNATIVE_PG, ZALANDO, CRUNCHY],
  resources: {
    ...CLOUD_NATIVE_PG_RESOURCES,
    'acid.zalan.do/postgresql': {
      settings: { engine: 'postgresql', config: 'postgresql.parameters' },
      // https://opensource.zalando.com/postgres-operator/docs/administrator.html
      versions: [
        {
          path: 'spec.postgresql.version',
          system: 'postgresql',
          upgradeAdvice:
            'the operator runs pg_upgrade only if its major_version_upgrade_mode allows it: take a backup, read its documentation on major versions, then let this rule through',
        },
      ],
    },
    'pgv2.percona.com/PerconaPGCluster': {
      settings: CRUNCHY_FIELDS,
      // https://docs.percona.com/percona-operator-for-postgresql/3.0.0/upgrade-options.html
      versions: [
        {
          path: 'spec.postgresVersion',
          system: 'postgresql',
          upgradeAdvice:
            'create a PerconaPGUpgrade instead, which upgrades the data and writes the new version into the cluster',
        },
      ],
    },
    'postgres-operator.crunchydata.com/PostgresCluster': {
      settings: CRUNCHY_FIELDS,
      // https://access.crunchydata.com/documentation/postgres-operator/latest/guides/major-postgres-version-upgrade/
      versions: [
        {
          path: 'spec.postgresVersion',
          system: 'postgresql',
          upgradeAdvice:
            'create a PGUpgrade, shut the cluster down and let the upgrade finish first; then let this rule through',
        },
      ],
    },
  },
  constructs: {
    postgresql: {
      title: 'PostgreSQL',
      type: 'data',
      components: { server: 'StatefulSet' },
      resource: 'Cluster',
      serviceSuffix: '-rw',
      compare: postgresChanges,
      findHoldConflicts: postgresHoldConflicts,
    },
  },
  profiles: [POSTGRESQL_PROFILE],
  backupSchedule: SCHEDULED_BACKUPS,
  logErrors: [EMPTY_VOLUME_ERROR, ...CLOUDNATIVE_PG_ERRORS, ...POSTGRES_JOB_ERRORS],
  findArchives: findBarmanArchives,
};

/** Reads the object and the ObjectStores that it names. Barman adds the server's name to their path. */
function findBarmanArchives(
  object: KubeObject,
  inventory: Inventory,
  readTexts: (value: unknown) => [string, string][],
): Archive[] {
  const own = readTexts(object.spec);
  const stores = own.flatMap(([key, name]) =>
    key === 'barmanObjectName'
      ? readTexts(inventory.findByName('barmancloud.cnpg.io/ObjectStore', name, object)?.spec)
      : [],
  );
  const valuesOf = (field: string) => [...own, ...stores].flatMap(([key, text]) => (key === field ? text : []));
  const [[server = objectNameOf(object).name], [endpoint]] = ['serverName', 'endpointURL'].map(valuesOf);
  return valuesOf('destinationPath').map((path) => ({ folder: `${path.replace(/\/$/, '')}/${server}`, endpoint }));
}
