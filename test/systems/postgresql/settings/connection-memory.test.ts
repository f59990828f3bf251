import { App, Chart, Size } from 'cdk8s';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresVersion,
} from '../../../../src';
import { problemsOf } from '../../../messages';
import { warningsOf } from '../../../workloads/training/declare';

const version = PostgresVersion.V18;
const operator = CloudNativePg.existing({ version: '1.30.2' });

function chart(): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'c', { namespace: 'shop' });
}

function declare(mebibytes: number | undefined, props: Partial<PostgresClusterProps> = {}): PostgresCluster {
  return new PostgresCluster(chart(), 'db', {
    version,
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    resources: mebibytes === undefined ? undefined : { memory: { limit: Size.mebibytes(mebibytes) } },
    ...props,
  });
}

function warningOf(mebibytes: number | undefined, props: Partial<PostgresClusterProps> = {}): string | undefined {
  const warnings = warningsOf(() => declare(mebibytes, props));
  return problemsOf(warnings).find((line) => line.includes('max_connections'));
}

const connectionsOf = (db: PostgresCluster) => db._plan.components[0].settings!.max_connections;

test.each<[string, number, Partial<PostgresClusterProps>, string | undefined]>([
  ['the smallest server', 128, {}, '10'],
  ['a small server', 256, {}, '30'],
  ['a small server with the operator', 256, { operator }, '20'],
  ['a server with large shared buffers', 1024, { config: { shared_buffers: '750MB' } }, '40'],
  ["a server that holds PostgreSQL's default", 512, {}, undefined],
])('%s accepts the connections that fit, without a warning', (_, mebibytes, props, connections) => {
  expect(connectionsOf(declare(mebibytes, props))).toBe(connections);
  expect(warningOf(mebibytes, props)).toBeUndefined();
});

test('more declared connections than fit get a warning, with a number that ends it', () => {
  expect(warningOf(2048, { config: { max_connections: '1000' } })).toMatch(
    /killed for memory\n {2}fix: raise resources.memory\n {2}or: {2}config: { max_connections: '400' }/,
  );
  expect(warningOf(2048, { config: { max_connections: '400' } })).toBeUndefined();
});

test('shared buffers that leave too little for the sessions are named as the cause', () => {
  expect(warningOf(256, { config: { shared_buffers: '190MB' } })).toContain("fix: remove config['shared_buffers']");
});

test.each<[string, number | undefined, Partial<PostgresClusterProps>]>([
  ['the default memory', undefined, {}],
  ['a large work_mem for a few reports', undefined, { config: { work_mem: '64MB' } }],
])('%s gets no warning', (_, mebibytes, props) => {
  expect(warningOf(mebibytes, props)).toBeUndefined();
});

test('a cluster for development accepts the connections that fit', () => {
  expect(connectionsOf(PostgresCluster.development(chart(), 'db', { version }))).toBe('30');
});
