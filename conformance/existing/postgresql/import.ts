// An import from the server of provider.ts that is killed midway, applied twice, met by an early client, and followed
// by the loss of its data.
import { Secret } from 'cdk8s-plus-27';
import { hostIn, PORT, PROVIDED, Provider } from './provider';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { condition } from '../../harness/kubernetes/status';
import { Figures } from '../../harness/record';
import { World } from '../../shop/world';
import { DATABASE, PostgresDeclaration } from '../../systems/postgresql/declaration';
import { PSQL } from '../../systems/postgresql/witness';
import { PostgresWorld } from '../../systems/postgresql/world';
import { IClusterOperator, ServerCa } from 'cdk8s-data';

const ROWS = 20_000;
const IMPORT = 'shop-import-orders';

/** The copy pauses at one row until the server has the role `go`. */
const DATA = [
  'CREATE ROLE go',
  'SET ROLE crm',
  'CREATE EXTENSION pg_trgm',
  `CREATE FUNCTION pause() RETURNS boolean LANGUAGE plpgsql AS $body$ BEGIN
    WHILE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'go') LOOP PERFORM pg_sleep(0.5); END LOOP; RETURN true; END $body$`,
  `CREATE TABLE bulk (id serial PRIMARY KEY, CHECK (id <> ${ROWS / 2} OR pause()))`,
  `INSERT INTO bulk SELECT FROM generate_series(1, ${ROWS})`,
];

/** An application that migrates as soon as it can, and then prints the number of rows that it finds. */
const MIGRATION = `until "$PSQL" --quiet --command='CREATE TABLE IF NOT EXISTS migrations ()'; do sleep 0.5; done
"$PSQL" --no-align --tuples-only --command="SELECT 'found ' || count(*) FROM bulk"
sleep infinity`;

export const importNamespace = (isOperated: boolean) => (isOperated ? 'existing-import-operated' : 'existing-import');

/** Returns the declaration for the namespace of a provider. */
export function importing(provider: string, operator?: IClusterOperator): PostgresDeclaration {
  return {
    namespace: importNamespace(operator !== undefined),
    name: 'shop',
    operator,
    migration: MIGRATION,
    database: { locale: 'C', extensions: ['amcheck'] },
    importFrom: (chart) => {
      const secret = Secret.fromSecretName(chart, 'provided', PROVIDED);
      const login = { secret, usernameKey: 'team.user', passwordKey: 'team.pass' };
      return {
        host: hostIn(provider),
        port: PORT,
        ca: ServerCa.fromSecret(secret, 'root.pem'),
        login,
        database: 'legacy',
      };
    },
  };
}

class Target {
  /** For its pods and their logs. */
  public readonly namespace: World;

  public constructor(public readonly world: PostgresWorld) {
    this.namespace = new World(world.api, world.namespace, []);
  }

  public async sql(statement: string): Promise<string> {
    const instance = this.world.declaration.operator ? 'shop-1' : 'shop-server-0';
    const [{ spec }] = (await this.namespace.pods(instance)).filter(({ metadata }) => metadata.name === instance);
    const psql = [PSQL, '-qAt', `--command=${statement}`, DATABASE];
    return (await this.world.api.output(this.world.namespace, instance, spec.containers[0].name, psql)).trim();
  }

  /** Waits until another session than the earlier one has copied half of the rows, and returns it. */
  public pausedCopy(earlier = '0'): Promise<string> {
    const paused = `SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND pid <> ${earlier}`;
    return this.namespace.eventually('the copy pauses', async () => (await this.sql(paused)) || false);
  }

  /** Waits until the import Job has ended in this way, and returns the logs of its pods. */
  public async importEnded(outcome: 'Complete' | 'Failed'): Promise<string> {
    const { name } = this.job(IMPORT).metadata;
    await this.namespace.eventually(`the import is ${outcome}`, async () =>
      (await this.world.api.list(this.world.jobs)).some((job) => job.metadata.name === name && condition(job, outcome)),
    );
    return this.log(name);
  }

  public async log(prefix: string): Promise<string> {
    const { api, namespace } = this.world;
    const pods = await this.namespace.pods(prefix);
    return (await Promise.all(pods.map(({ metadata }) => api.logs(namespace, metadata.name)))).join('');
  }

  public job(prefix: string): KubeObject {
    return this.world.objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(prefix))!;
  }

  public async checkIsClosed(): Promise<void> {
    await this.namespace.eventually('the client is refused', async () => {
      const { code, err } = await this.world.client('migration').attempt('SELECT');
      return code !== 0 && err.includes('permission denied for database');
    });
    expected((await this.sql('SELECT count(*) FROM pg_stat_user_tables')) === '0', 'the closed database has tables');
  }

  /** Deletes the data, and follows the steps after which the cluster starts empty. */
  public async loseVolume(): Promise<void> {
    const { world } = this;
    const { api, namespace, declaration } = world;
    const claims = await api.list({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace });
    const owners = world.objects.filter(({ kind }) => ['Cluster', 'Database', 'StatefulSet', 'Job'].includes(kind));
    for (const object of owners) await api.delete(object);
    for (const claim of claims) await api.delete({ ...claim, apiVersion: 'v1', kind: 'PersistentVolumeClaim' });
    await this.namespace.eventually('the volume is gone', async () => {
      const left = await Promise.all(
        owners.map(({ apiVersion, kind, metadata }) => api.get(apiVersion, kind, metadata.name, namespace)),
      );
      return (
        !left.some(Boolean) &&
        (await api.list({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace })).length === 0
      );
    });
    if (declaration.operator) api.run('delete', 'services', '-n', namespace, '-l', 'cnpg.io/cluster');
    await world.settle(declaration.operator ? declaration : { ...declaration, initializeAgain: 'volume-lost' });
  }
}

export async function survivedImport(
  cluster: LocalCluster,
  provider: Provider,
  operator?: IClusterOperator,
): Promise<Figures> {
  const world = new PostgresWorld(cluster, importing(provider.namespace, operator));
  const target = new Target(world);
  const { api, namespace } = world;
  await provider.sql('legacy', ...DATA);
  try {
    await api.applyAll([namespaceOf(namespace), provider.secretFor(namespace)]);
    await world.settle();
    const killed = await target.pausedCopy();
    for (const pod of await target.namespace.pods(IMPORT)) await api.delete(pod, { gracePeriodSeconds: 0 });
    await target.pausedCopy(killed);
    await target.checkIsClosed();
    await world.repeatSetup();
    await target.checkIsClosed();
    await target.sql('CREATE ROLE go');
    await target.importEnded('Complete');
    const found = await target.namespace.eventually(
      'the client has migrated',
      async () => /found.*|ERROR:  relation.*/.exec(await target.log('migration'))?.[0] ?? false,
    );
    expected(found === `found ${ROWS}`, `the early client has printed '${found}'`);

    await world.client('migration').query('INSERT INTO bulk DEFAULT VALUES');
    await api.delete(target.job(IMPORT));
    await world.repeatSetup();
    await target.importEnded('Complete');
    const [last] = await world.client('migration').query('SELECT max(id) FROM bulk');
    expected(Number(last) === ROWS + 1, `after another apply, the last row is ${last}`);

    await target.loseVolume();
    const log = await target.importEnded('Failed');
    expected(log.includes('has lost its data'), `the log of the import: ${log}`);
    await target.checkIsClosed();

    await world.settle({ ...world.declaration, importFrom: undefined });
    await target.namespace.eventually('the empty database is open', () =>
      world.client('migration').query('CREATE TABLE IF NOT EXISTS migrations ()'),
    );
    return { rows: ROWS };
  } finally {
    await world.remove();
  }
}
