// Uses each system in the restricted namespace. Each function returns its measurements, or throws an error.
import * as fs from 'fs';
import * as path from 'path';
import { declare, declareTrainingOn, NAMESPACE, PROFILES } from './declaration';
import { StrictWorld } from './world';
import { expected } from '../harness/guarantees/broken';
import { Figures, seconds } from '../harness/record';
import { Customer } from '../shop/customer';
import { attempt } from '../systems/cassandra/client';

const SALES = 'SELECT product, sum(cents) FROM orders_sale GROUP BY 1 ORDER BY 1';

export async function install(world: StrictWorld): Promise<Figures> {
  await world.apply();
  const secondsUntilReady = await seconds(() => world.ready('db-server', 'queue-server', 'web', 'worker', 'mailer'));
  const secondsForOrder = await seconds(() => new Customer(world).order('tea', 450));
  return { objects: world.objects.length, secondsUntilReady, secondsForOrder };
}

/** Sends an order through Django, Celery, BullMQ, Kafka and Flink, and waits for a checkpoint in the store. */
export async function sell(world: StrictWorld): Promise<Figures> {
  await world.start('events');
  const secondsForKafka = await seconds(() => world.complete('events-sync'));
  await world.start('sales');
  const customer = new Customer(world);
  const secondsUntilSold = await seconds(async () => customer.ship(await customer.order('coffee', 100)));
  const files = () => fs.readdirSync(path.join(world.bucket, 'flink'), { recursive: true, encoding: 'utf8' });
  await world.eventually('Flink has a checkpoint in the store', async () =>
    files().some((file) => /chk-\d+\/_metadata$/.test(file)),
  );
  return { secondsForKafka, secondsUntilSold };
}

export async function useCassandra(world: StrictWorld): Promise<Figures> {
  await world.start('users');
  await world.ready('users-node');
  await world.complete('users-setup');
  const ask = (cql: string) => attempt(world.api, NAMESPACE, PROFILES, { cql });
  await world.eventually(
    'the client writes a row',
    async () => (await ask(`INSERT INTO ${PROFILES}.customers (name) VALUES ('ada')`)).rows !== undefined,
  );
  const read = await ask(`SELECT name FROM ${PROFILES}.customers`);
  expected(read.rows?.[0]?.name === 'ada', `the client read ${JSON.stringify(read)}`);
  return { rows: read.rows!.length };
}

export async function runNightlyJobs(world: StrictWorld): Promise<Figures> {
  await world.sql('orders', "INSERT INTO orders_sale (id, product, cents) VALUES (1000, 'cake', 300)");
  const secondsForSpark = await seconds(() => world.runNow('report'));
  const [sales, report] = [
    await world.sql('orders', SALES),
    await world.sql('reports', 'SELECT product, cents FROM revenue ORDER BY 1'),
  ];
  expected(report === sales && report.includes('cake|300'), `Spark wrote ${report}, expected ${sales}`);
  const [log, mean] = [
    await world.runNow('forecast'),
    await world.sql('reports', 'SELECT round(avg(cents)) FROM revenue'),
  ];
  expected(log.includes(`forecast: ${mean}\n`), `the training printed ${log}, expected the forecast ${mean}`);
  return { secondsForSpark };
}

export async function backUpAndRestore(world: StrictWorld): Promise<Figures> {
  const orders = 'SELECT id, product, cents FROM orders_order ORDER BY 1';
  const secondsForBackup = await seconds(() => world.runNow('db-backup'));
  await world.api.applyAll(declare(true).filter(({ metadata }) => metadata.name.startsWith('copy')));
  const secondsForRestore = await seconds(() => world.ready('copy-server'));
  const restored = await world.run(
    'copy-server',
    'psql',
    '--no-align',
    '--tuples-only',
    `--command=${orders}`,
    'orders',
  );
  expected(
    restored.includes('tea|450') && restored === (await world.sql('orders', orders)),
    `the restored cluster has the orders ${restored}`,
  );
  return { secondsForBackup, secondsForRestore };
}

/** The new pods find volumes with files of the assigned user. Valkey's first primary hands over to another pod. */
export async function restartServers(world: StrictWorld): Promise<Figures> {
  const secondsUntilReady = await seconds(() =>
    Promise.all(['db-server', 'queue-server-0'].map((name) => world.restart(name))),
  );
  expected((await new Customer(world).order()) > 1, 'the first order is lost');
  return { secondsUntilReady };
}

/** The kubelet applies no fsGroup to a folder of the node, as with many drivers of file servers. */
export async function refuseVolumeOfRoot(world: StrictWorld): Promise<Figures> {
  const name = 'of-root',
    folder = path.join(world.cluster.parts.folder, name);
  const size = { storage: '1Gi' },
    common = { accessModes: ['ReadWriteMany'], storageClassName: '' };
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: { ...common, capacity: size, hostPath: { path: folder } },
  };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace: NAMESPACE },
    spec: { ...common, resources: { requests: size }, volumeName: name },
  };
  fs.mkdirSync(folder, { mode: 0o755 });
  await world.cluster.api.apply(volume);
  const training = declareTrainingOn(name);
  await world.api.applyAll([claim, ...training]);
  const checks = async () =>
    (await world.pods(name)).flatMap(({ status }) => status.initContainerStatuses?.[0].state.terminated ?? []);
  const { message } = await world.eventually(
    'the check fails',
    async () => (await checks()).find(({ exitCode }) => exitCode !== 0) ?? false,
  );
  expected(
    /can't write to the claim of-root.*ignores fsGroup/.test(message),
    `the status of the pod has the message ${message}`,
  );
  fs.chmodSync(folder, 0o775); // its group is 0
  await world.eventually('the check passes', async () => (await checks()).some(({ exitCode }) => exitCode === 0));
  const failedPods = (await checks()).filter(({ exitCode }) => exitCode !== 0).length;
  for (const object of [...training, claim, volume]) {
    await world.cluster.api.delete(object);
  }
  return { failedPods };
}
