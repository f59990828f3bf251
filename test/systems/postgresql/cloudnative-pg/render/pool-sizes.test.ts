import { Metrics, PostgresClusterProps, PostgresEndpoint, PostgresPoolMode, Scrape } from '../../../../../src';
import { warningsOf } from '../../../../warnings';
import { declare, OPERATED } from '../../declare';

const TRANSACTION = { mode: PostgresPoolMode.TRANSACTION };

/** `users`: the number of users of each database. */
function declared(props: Partial<PostgresClusterProps>, ...users: number[]) {
  const declaration = declare({ ...OPERATED, ...props });
  users.forEach((count, i) => {
    const database = declaration.db.addDatabase(`db${i}`);
    for (let user = 0; user < count; user++) database.allowRead(declaration.db.addUser(`user-${i}-${user}`));
  });
  return { ...declaration, sizes: () => declaration.find('Pooler').spec.pgbouncer.parameters };
}

test.each([
  [[], '20'],
  [[1], '20'],
  [[4], '10'],
  [[1, 1, 1], '13'],
  [[20, 20], '1'],
])('in transaction mode, the users %j of the databases get pools of %s', (users, size) => {
  const sizes = declared({ pooler: TRANSACTION }, ...users).sizes();
  expect([sizes.default_pool_size, sizes.max_db_connections]).toEqual([size, undefined]);
});

test.each<[Partial<PostgresClusterProps>, number[], string]>([
  [{ pooler: {} }, [5], '40'],
  [{ pooler: {} }, [5, 1, 0], '20'],
  [{ pooler: { replicas: 3 }, config: { max_connections: '300' } }, [1], '80'],
])('in session mode with %j, the users %j of a database share %s connections in each pod', (props, users, size) => {
  expect(declared(props, ...users).sizes()).toMatchObject({ default_pool_size: size, max_db_connections: size });
});

test('a user that never connects to the pooler takes no share', () => {
  const { db, workload, sizes } = declared({ pooler: TRANSACTION }, 3);
  const orders = db.addDatabase('orders');
  orders.grantRead(workload('report'), { endpoint: PostgresEndpoint.REPLICAS });
  expect(sizes().default_pool_size).toBe('13');
  orders.addSchema('sales').grantRead(workload('web'));
  expect(sizes().default_pool_size).toBe('10');
});

test('more pools than connections are refused, with the max_connections that fits', () => {
  expect(declared({ pooler: TRANSACTION }, 41).sizes).toThrow(/need 82 connections[^]*max_connections: '103'/);
  expect(declared({ pooler: TRANSACTION, config: { max_connections: '103' } }, 41).sizes().default_pool_size).toBe('1');
});

test.each<[Record<string, string>, number | undefined]>([
  [{}, undefined],
  [{ default_pool_size: '20' }, 120],
  [{ reserve_pool_size: '5' }, 108],
  [{ default_pool_size: '20', max_db_connections: '40' }, undefined],
  [{ default_pool_size: '20', max_user_connections: '10' }, undefined],
])('the sizes %j of the program are kept, with a warning of %s connections', (config, total) => {
  const { sizes } = declared({ pooler: { ...TRANSACTION, config } }, 3);
  expect(warningsOf(() => expect(sizes()).toMatchObject(config))).toEqual(
    total === undefined ? [] : [expect.stringContaining(`the pools can take ${total} connections`)],
  );
});

test('Prometheus finds and reaches the pooler, with and without its operator', () => {
  const { find } = declared({ pooler: {}, metrics: Metrics.ofSystem() });
  expect(find('PodMonitor').spec.selector).toEqual({
    matchLabels: { 'cnpg.io/cluster': 'db' },
    matchExpressions: [{ key: 'cnpg.io/podRole', operator: 'In', values: ['instance', 'pooler'] }],
  });
  expect(find('NetworkPolicy').spec.ingress.at(-1).ports).toContainEqual({ port: 9127, protocol: 'TCP' });
  const annotated = declared({ pooler: {}, metrics: Metrics.ofSystem({ scrape: Scrape.annotations() }) });
  expect(annotated.find('Pooler').spec.template.metadata.annotations['prometheus.io/port']).toBe('9127');
});
