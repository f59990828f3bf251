// The application of examples/managed places orders on declared and on existing systems.
import { existsSync, readFileSync } from 'fs';
import { join } from 'path';
import { LocalCluster } from '../../harness/cluster/cluster';
import { KubeObject } from '../../harness/kubernetes/api';
import { installObjectStore } from '../../harness/object-store';
import { Figures, recorder, seconds } from '../../harness/record';
import { World } from '../../shop/world';
import { declareDevelopment, declareProduction, DEVELOPMENT, PRODUCTION } from '../example/declaration';
import { SharedKafka } from '../kafka/experiments';
import { PROVIDER } from '../postgresql/declaration';
import { Provider } from '../postgresql/provider';
import { given } from '../valkey/declaration';
import { askForeignApplication, startProvider } from '../valkey/experiments';
import { CA_FILE } from '../valkey/server';

const record = recorder('existing-example', false);
let cluster: LocalCluster;
let toRemove: { remove(): Promise<void> }[] = [];

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(async () => {
  await Promise.all(toRemove.map((one) => one.remove()));
  toRemove = [];
});
afterAll(() => cluster.api.close());

function removedAfterwards<T extends { remove(): Promise<void> }>(one: T): T {
  toRemove.push(one);
  return one;
}

/** The application uploads the receipt last, so it proves that the other three systems have accepted the order. */
async function placeOrders(namespace: string, objects: KubeObject[]): Promise<Figures> {
  const world = removedAfterwards(new World(cluster.api, namespace, objects));
  await world.apply('restricted');
  const bucket = await installObjectStore(cluster, namespace);
  const receipt = (order: string) => join(bucket, `receipt-${order}.txt`);
  let order = '';
  const secondsUntilReady = await seconds(async () => {
    order = await world.eventually('an order is placed', async () => {
      const [{ metadata }] = await world.pods('orders');
      return /^placed order (\d+)$/m.exec(await cluster.api.logs(namespace, metadata.name))?.[1] ?? false;
    });
  });
  expect(readFileSync(receipt(order), 'utf8')).toBe(`order ${order}\n`);
  await world.eventually('the next order is placed', async () => existsSync(receipt(String(Number(order) + 1))));
  return { secondsUntilReady };
}

test('the application runs on its development systems', () =>
  record('example-declared', () => placeOrders(DEVELOPMENT, declareDevelopment())));

test('the same application runs on existing systems, beside their foreign applications', () =>
  record('example-existing', async () => {
    const { api } = cluster;
    const kafka = removedAfterwards(new SharedKafka(api));
    const valkey = removedAfterwards(await startProvider(api));
    const postgres = removedAfterwards(await Provider.start(api, PROVIDER));
    await kafka.startProvider();
    await kafka.provideSecrets(new World(api, PRODUCTION, []));
    const named = (name: string, secret: KubeObject) => ({ ...secret, metadata: { name, namespace: PRODUCTION } });
    const secrets = [
      named('postgresql', postgres.secretFor(PRODUCTION)),
      named('valkey', given(`${await valkey.run('valkey', 'cat', CA_FILE)}\n`)[0]),
    ];

    const figures = await placeOrders(PRODUCTION, [...secrets, ...declareProduction()]);
    expect(Number(await postgres.sql('orders', 'SELECT count(*) FROM orders'))).toBeGreaterThan(1);
    await Promise.all([askForeignApplication(valkey), postgres.askForeignApplication(), kafka.askForeignApplication()]);
    return figures;
  }));
