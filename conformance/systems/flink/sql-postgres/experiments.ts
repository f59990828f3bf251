// The experiments with Flink SQL between Kafka and PostgreSQL. Each returns its measurements, or throws an error.
import { readFileSync } from 'fs';
import { FIRST, NAMESPACE, PAUSED, SECOND, SKIPPING } from './declaration';
import { SqlWorld } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../../harness/record';
import { killWorker } from '../experiments';

/** Installs Kafka, PostgreSQL and the processor at once. The job reads the database as a lookup. */
export async function install(world: SqlWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(FIRST);
  await world.goesOn();
  const running = secondsSince(began);
  await world.startOrders();
  await world.goesOn();
  const { records } = await world.exactlyOnce();
  return { running, records };
}

const MINUTES = 'SELECT slot FROM tallies ORDER BY slot';

async function untilMinutes(world: SqlWorld, minutes: string): Promise<void> {
  await world.until(
    `the windows ${minutes} are closed`,
    async () => (await world.query(MINUTES)) === minutes || undefined,
    180,
  );
}

/** Three of four partitions are empty. The last click closes all windows but its own. */
export async function idlePartitions(world: SqlWorld): Promise<Figures> {
  await world.writeClicks([1, 2, 3, 4]);
  await untilMinutes(world, '1 2 3');
  return { records: 4 };
}

/** Kafka deletes two clicks during a pause. The job fails until a release skips them, and keeps its open window. */
export async function deletedRecords(world: SqlWorld): Promise<Figures> {
  await world.apply(PAUSED);
  await world.api.until('no worker runs', world.pods('worker'), (pods) => pods.length === 0, 120);
  await world.writeClicks([5, 6]);
  await world.deleteClicks();
  await Promise.all([world.writeClicks([7, 8]), world.apply(SECOND)]);
  await world.until(
    'the job has failed twice because of the deleted records',
    async () => {
      const job = await world.job();
      const failures: { stacktrace: string }[] =
        (job && (await world.rest('GET', `/jobs/${job.id}/exceptions`)))?.exceptionHistory.entries ?? [];
      return (
        failures.filter(({ stacktrace }) => stacktrace.includes('Kafka has deleted records')).length >= 2 || undefined
      );
    },
    180,
  );
  const closed = await world.query(MINUTES);
  expected(closed === '1 2 3', `the job has continued behind the deleted records, and closed the windows ${closed}`);
  await world.apply(SKIPPING);
  await untilMinutes(world, '1 2 3 4 7');
  return { records: 6 };
}

/** Kills the worker while orders arrive, so that the job writes the totals since its last checkpoint again. */
export async function crash(world: SqlWorld): Promise<Figures> {
  await world.startOrders();
  return killWorker(world);
}

/** Raises the release while orders arrive. */
export async function release(world: SqlWorld): Promise<Figures> {
  await world.startOrders();
  const began = Date.now();
  await world.apply(SECOND);
  await world.running();
  const running = secondsSince(began);
  expected((await world.beganWith()) !== 'nothing', 'release 2 started without state, expected the last checkpoint');
  await world.goesOn();
  return { running, ...(await world.exactlyOnce()) };
}

/**
 * Searches the password in objects, logs, process arguments and answers of the REST API. Each of them must contain a
 * part of the statements, so that an empty answer fails too.
 */
export async function searchPassword(world: SqlWorld): Promise<Figures> {
  const pods = [...(await world.members('leader')), ...(await world.members('worker'))];
  const password = await readPassword(world, pods[0]);
  const places = {
    'the objects': await readObjects(world),
    'the logs': await readLogs(world, pods),
    'the process arguments': pods.flatMap((pod) => world.cluster.processesOf(pod)).map(readArguments),
    'the REST API': await readRestApi(world),
  };
  for (const [place, texts] of Object.entries(places)) {
    const has = (part: string) => texts.some((text) => text.includes(part));
    expected(has('customers'), `${place}: found no name of a table, so the search is incomplete`);
    expected(!has(password), `${place}: found the password`);
  }
  return { kibibytes: Object.values(places).flat().join('').length / 1024 };
}

async function readPassword({ api }: SqlWorld, pod: KubeObject): Promise<string> {
  const variable = pod.spec.containers[0].env.find(({ name }: { name: string }) => name === 'PGPASSWORD');
  const { name, key } = variable.valueFrom.secretKeyRef;
  const password = await api.secretValue(NAMESPACE, name, key);
  expected(/^[\w-]{16,}$/.test(password), 'the password is short, or has characters that JSON or a URL would encode');
  return password;
}

async function readObjects({ api }: SqlWorld): Promise<string[]> {
  const kinds = { ConfigMap: 'v1', Event: 'v1', Pod: 'v1', Deployment: 'apps/v1', Job: 'batch/v1' };
  const lists = Object.entries(kinds).map(([kind, apiVersion]) => api.list({ apiVersion, kind, namespace: NAMESPACE }));
  return (await Promise.all(lists)).map((objects) => JSON.stringify(objects));
}

/** Includes the log of a container that was killed. */
async function readLogs({ api }: SqlWorld, pods: KubeObject[]): Promise<string[]> {
  const urls = pods.flatMap(({ metadata, spec }) => {
    const url = `/api/v1/namespaces/${NAMESPACE}/pods/${metadata.name}/log?container=${spec.containers[0].name}`;
    return [url, `${url}&previous=true`];
  });
  return Promise.all(urls.map(async (url) => JSON.stringify((await api.request('GET', url)).body)));
}

function readArguments(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return ''; // a probe that has ended
  }
}

async function readRestApi(world: SqlWorld): Promise<string[]> {
  const get = (url: string) => world.until(`the REST API answers ${url}`, () => world.rest('GET', url), 30);
  const job = await world.running();
  const { vertices } = await get(`/jobs/${job}`);
  const { taskmanagers } = await get('/taskmanagers');
  const ofJob = [
    '',
    '/config',
    '/plan',
    '/exceptions',
    '/checkpoints',
    '/jobmanager/config',
    '/jobmanager/environment',
  ];
  const urls = [
    ...['config', 'environment', 'thread-dump'].map((part) => `/jobmanager/${part}`),
    ...ofJob.map((part) => `/jobs/${job}${part}`),
    ...vertices.map(({ id }: { id: string }) => `/jobs/${job}/vertices/${id}`),
    ...taskmanagers.flatMap(({ id }: { id: string }) => [`/taskmanagers/${id}`, `/taskmanagers/${id}/thread-dump`]),
  ];
  return Promise.all(urls.map(async (url) => JSON.stringify(await get(url))));
}
