// Apache Airflow with the program of examples/airflow, on the real CloudNativePG.
import { existsSync, mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { status } from '../../../harness/commands';
import { documentedCommands, runCommands } from '../../../harness/documented';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { condition } from '../../../harness/kubernetes/status';
import { installObjectStore } from '../../../harness/object-store';
import { poll } from '../../../harness/poll';
import { recorder, seconds } from '../../../harness/record';
import {
  declareSessionKeys,
  FIRST,
  NAMESPACE,
  RESTORED,
  SESSION_KEYS,
  STORE_NAMESPACE,
  UPGRADED,
} from '../airflow/declaration';
import { AirflowWorld, CLUSTER, KEYS } from '../airflow/world';
import { firstBackup } from '../cloudnative-pg/experiments/backups';
import { logged } from '../cloudnative-pg/experiments/cluster-lost';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CONTAINER, HEALING_SECONDS } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-airflow', true);
/** For the experiments on which no later one depends. */
const observe = recorder('cloudnative-pg-airflow', false);
const fixture = new OperatorFixture([NAMESPACE]);
const safe = mkdtempSync(join(tmpdir(), 'conformance-keys-'));
let world: AirflowWorld;

beforeAll(async () => {
  world = new AirflowWorld(fixture.cluster);
  fixture.addTeardown(() => world.remove());
  fixture.addTeardown(() => removeAtOnce(world.api, STORE_NAMESPACE, [], HEALING_SECONDS));
  await world.api.apply(namespaceOf(STORE_NAMESPACE));
  world.bucket = await installObjectStore(world.local, STORE_NAMESPACE);
  await world.createNamespace();
});
afterAll(() => rmSync(safe, { recursive: true }));

const followManual = (heading: string) =>
  runCommands(world.local, documentedCommands('grants.md', heading), { cwd: safe });
const schemaVersion = () => world.ask('TABLE alembic_version');

function jobsOf(secretName: string, namespace: string, holds: (jobs: KubeObject[]) => boolean) {
  const jobs = { apiVersion: 'batch/v1', kind: 'Job', namespace, labels: `app.kubernetes.io/instance=${secretName}` };
  return world.api.until(`the Jobs of ${secretName} have ended`, jobs, holds, HEALING_SECONDS);
}
const areComplete = (count: number) => (jobs: KubeObject[]) =>
  jobs.filter((job) => condition(job, 'Complete')).length === count;

test('keys of all formats are added to a Secret without a database', () =>
  observe('formats', async () => {
    const read = (key: string) => world.api.secretValue(STORE_NAMESPACE, SESSION_KEYS, key);
    await world.api.applyAll(declareSessionKeys(false));
    await jobsOf(SESSION_KEYS, STORE_NAMESPACE, areComplete(1));
    const first = await read('a');
    await world.api.applyAll(declareSessionKeys(true));
    await jobsOf(SESSION_KEYS, STORE_NAMESPACE, areComplete(2));
    const values = await Promise.all(['a', 'b', 'c', 'd'].map(read));
    const formats = [/^[0-9a-f]{64}$/, /^[A-Za-z0-9+/]{86}==$/, /^[\w-]{1366}==$/, /^[A-Za-z0-9]{50}$/];
    expect(values).toEqual(formats.map((format) => expect.stringMatching(format)));
    expect(values[0]).toBe(first);
    return { keys: values.length };
  }));

test('Airflow migrates and serves', () =>
  record('install', async () => {
    const ready = await seconds(async () => {
      await world.release(FIRST);
      await world.serves(FIRST);
    });
    await world.healthy(CLUSTER);
    await firstBackup(world);
    const { acknowledged } = await world.underLoad(async () => {});
    await followManual('Keep a copy');
    return { ready, acknowledged };
  }));

test('its values are encrypted, its servers use the pooler, and no lock is left', () =>
  observe('sessions', async () => {
    expect(await world.ask("SELECT count(*) FROM variable WHERE NOT is_encrypted OR val LIKE '%plain%'")).toBe('0');
    expect(await world.ask("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")).toBe('0');
    const scrape = async (pod: KubeObject) => (await fetch(`http://${pod.status.podIP}:9127/metrics`)).text();
    const metrics = (await Promise.all((await world.poolers()).map(scrape))).join('');
    expect(metrics).toMatch(/^cnpg_pgbouncer_pools_cl_active\{.*user="api"\} [1-9]/m);
    expect(await status(world.local, '-n', NAMESPACE, KEYS)).toMatchObject({ exitCode: 0 });
    return { values: world.written.size };
  }));

test('it is upgraded under load', () =>
  record('upgrade', async () => {
    const before = await schemaVersion();
    const figures = await world.underLoad(async () => {
      await world.release(UPGRADED);
      await world.serves(UPGRADED);
    });
    expect(await schemaVersion()).not.toBe(before);
    return figures;
  }));

test('it survives a failover', () =>
  record('failover', async () => {
    const primary = await world.primary(CLUSTER);
    const isReplaced = (cluster: KubeObject) => cluster.status.currentPrimary !== primary.metadata.name;
    const figures = await world.underLoad(async () => {
      world.local.killContainer(primary, CONTAINER);
      await world.api.delete(primary, { gracePeriodSeconds: 1 });
      await world.until('another instance is the primary', isReplaced, CLUSTER);
    });
    expect((await world.servers()).map((pod) => pod.status.containerStatuses[0].restartCount)).toEqual([0, 0]);
    return figures;
  }));

test('after a lost cluster, a restore without the keys is refused', () =>
  record('lost-keys', async () => {
    const file = await world.ask('SELECT pg_walfile_name(pg_switch_wal() - 1)');
    const archived = join(world.bucket, `${CLUSTER}-17`, 'wals', file.slice(0, 16), `${file}.gz`);
    await poll('all commits are archived', async () => existsSync(archived), { seconds: HEALING_SECONDS });
    await world.remove();
    await world.createNamespace();
    await fixture.operator.install([NAMESPACE]);
    const rejectedAfter = await seconds(async () => {
      await world.release(RESTORED);
      await jobsOf(KEYS, NAMESPACE, (jobs) => jobs.some((job) => condition(job, 'Failed')));
    });
    expect(await world.api.get('v1', 'Secret', KEYS, NAMESPACE)).toBeUndefined();
    expect((await world.servers()).map((pod) => pod.status.phase)).toEqual(['Pending', 'Pending']);
    return { rejectedAfter };
  }));

test('status names the missing key', () =>
  observe('status', async () => {
    const { exitCode, out } = await status(world.local, '-n', NAMESPACE, KEYS);
    expect(out.replace(/\s+/g, ' ')).toContain(`the database airflow shows that the Secret ${KEYS} was in use`);
    expect(exitCode).not.toBe(0);
    return { refused: 1 };
  }));

test('with the copy of its keys, it reads all encrypted values again', () =>
  record('restored', async () => {
    const log = await logged(world, `app.kubernetes.io/instance=${KEYS}`, /Then run/);
    await followManual('Restore the copy');
    await runCommands(world.local, /Then run (kubectl .*), and apply/.exec(log)![1]);
    await world.release(RESTORED);
    await jobsOf(KEYS, NAMESPACE, areComplete(1));
    await world.serves(RESTORED);
    return { values: await world.readsAllVariables() };
  }));
