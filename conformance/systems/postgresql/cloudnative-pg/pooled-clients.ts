// The clients of a pooler in transaction mode.
import { ApiObject, Chart } from 'cdk8s';
import { EnvValue } from 'cdk8s-plus-27';
import { POSTGRESQL_IMAGE } from '../../../images/postgresql/recipe';
import { addClient, PSQL } from '../witness';
import { PostgresDatabase, PostgresEndpoint, PostgresGrantOptions } from 'cdk8s-data';

export const BUSY = ['cart', 'search', 'billing'];
/** A client with its own names for the variables. */
export const RENAMED = 'renamed';
/** The keys of the advisory locks of the migration with the defaults, and of the one that chooses the pooler. */
export const DIRECT_LOCK = 1,
  POOLED_LOCK = 2;

export function addPooledClients(chart: Chart, database: PostgresDatabase): void {
  for (const name of BUSY) database.grantRead(addClient(chart, name));
  const renamed = addClient(chart, RENAMED);
  renamed.containers[0].env.addVariable('OWN_PASSWORD', EnvValue.fromValue('$(PGPASSWORD)'));
  database.grantRead(renamed, {
    endpoint: PostgresEndpoint.PRIMARY,
    environment: { DB_HOST: '{host}', DB_PASSWORD: '{password}', DB_DSN: 'host={host} password={password}' },
  });
  addMigration(chart, database, 'migrate', DIRECT_LOCK, {});
  addMigration(chart, database, 'migrate-pooled', POOLED_LOCK, { endpoint: PostgresEndpoint.POOLER });
}

/** Like a migration tool that is killed, it takes a lock for its session, and only disconnects. */
function addMigration(
  chart: Chart,
  database: PostgresDatabase,
  name: string,
  lock: number,
  options: PostgresGrantOptions,
) {
  const container = {
    name: 'migrate',
    image: POSTGRESQL_IMAGE,
    imagePullPolicy: 'IfNotPresent',
    command: [
      'bash',
      '-c',
      `until ${PSQL} --no-password --command 'SELECT pg_advisory_lock(${lock})'; do sleep 3; done`,
    ],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const securityContext = { runAsUser: 1000, runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
  const job = new ApiObject(chart, name, {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { template: { spec: { restartPolicy: 'Never', securityContext, containers: [container] } } },
  });
  database.grantReadWrite(job, options);
}
