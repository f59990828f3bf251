// The experiments with a capture. Each runs under a writer that inserts, updates and deletes.
import { CapturedTable } from './captured-table';
import { CAPTURE, CAPTURED, declare, REMOVED, SUSPENDED, WRITER } from './declaration';
import { ConnectWorld, WORKER, WORKERS } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, seconds } from '../../../harness/record';
import { CLIENT_CONTAINER } from '../../postgresql/witness';

const SERVER_POD = 'db-server-0';

/** Returns the table in the instance on built-in objects. */
export function builtinTable(world: ConnectWorld): CapturedTable {
  return new CapturedTable(world, (sql) => world.query([sql]));
}

export async function install(world: ConnectWorld, table: CapturedTable, objects: KubeObject[]): Promise<Figures> {
  await world.prepare(objects);
  const { rows, changes } = await table.exactAfter(async () => {
    await world.apply(objects);
    await table.read();
    await world.until('the connector reads its slot', async () => (await table.slot('active')) === 't');
  });
  return { rows, changes };
}

export function killWorker(world: ConnectWorld, table: CapturedTable): Promise<Figures> {
  return table.exactAfter(async () => {
    const { worker_id: address } = (await world.task(table.connector))!;
    const workers = await world.pods(WORKERS, 2);
    const before = await table.slot('active_pid');
    world.cluster.killContainer(
      workers.find(({ status }) => address.startsWith(`${status.podIP}:`))!,
      WORKER,
    );
    await world.until(
      'another task reads the slot',
      async () => !['', before].includes(await table.slot('active_pid')),
    );
  });
}

/** `stopped`: the time in which the server shuts down, while it waits for the connector. */
export function restartDatabase(world: ConnectWorld, table: CapturedTable): Promise<Figures> {
  return table.exactAfter(async () => {
    const [server] = await world.pods(SERVER_POD);
    const stopped = await seconds(() => world.delete(server));
    await world.pods(SERVER_POD, 1, [server]);
    return { stopped };
  });
}

export async function suspend(world: ConnectWorld, table: CapturedTable): Promise<Figures> {
  await world.apply(declare(SUSPENDED));
  await world.until('the connector has left its slot', async () => (await table.slot('active')) === 'f');
  const { rows, changes } = await table.exactAfter(() => world.apply(declare(CAPTURED)));
  return { rows, changes };
}

/** The CronJobs reach the REST API and the database, and a client of the database does not reach the REST API. */
export async function guard(world: ConnectWorld): Promise<Figures> {
  const [report] = await Promise.all([world.run('db-captures'), world.run('connect-restart')]);
  expected(report.includes('all slots are safe'), `the CronJob of the database reports: ${report}`);
  const [[worker], [client]] = [await world.pods(WORKERS, 2), await world.pods(WRITER)];
  const connect = ['timeout', '3', 'bash', '-c', `exec 3<> /dev/tcp/${worker.status.podIP}/8083`];
  const { code } = await world.api.exec(world.namespace, client.metadata.name, CLIENT_CONTAINER, connect);
  expected(code !== 0, 'another pod can connect to the REST API');
  const { 'database.password': password } = await world.rest(`/connectors/${CAPTURE}/config`);
  expected(password.startsWith('${directory:'), 'the stored settings contain the password');
  return {};
}

export async function remove(world: ConnectWorld, table: CapturedTable): Promise<Figures> {
  table.replay.closed = true;
  await world.change(declare(REMOVED));
  const left = await table.query(
    'SELECT slot_name FROM pg_replication_slots UNION ALL SELECT pubname FROM pg_publication',
  );
  expected(left === '', `the database still has ${left}`);
  await world.until('the connector is gone', async () => !(await world.rest('/connectors')).includes(CAPTURE));
  return {};
}
