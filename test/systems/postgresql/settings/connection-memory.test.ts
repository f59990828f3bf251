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
import { warningsOf } from '../../../workloads/training/declare';

const version = PostgresVersion.V18;
const operator = CloudNativePg.existing({ version: '1.30.2' });

function chart(): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'c', { namespace: 'shop' });
}

function warningOf(mebibytes: number | undefined, props: Partial<PostgresClusterProps> = {}): string | undefined {
  const warnings = warningsOf(() => {
    new PostgresCluster(chart(), 'db', {
      version,
      replicas: 1,
      storage: DataStorage.persistent(Size.gibibytes(10)),
      guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
      resources: mebibytes === undefined ? undefined : { memory: { limit: Size.mebibytes(mebibytes) } },
      ...props,
    });
  });
  return warnings.split('\n').find((line) => line.includes('max_connections'));
}

test.each<[string, number, Partial<PostgresClusterProps>, string]>([
  ['a small server', 256, {}, '30'],
  ['a small server with the operator', 256, { operator }, '20'],
  ['a server with many connections', 2048, { config: { max_connections: '1000' } }, '400'],
])('%s gets a warning with a number of connections that ends it', (_, mebibytes, props, suggested) => {
  expect(warningOf(mebibytes, props)).toMatch(
    new RegExp(
      `^warning: c/db: max_connections: .* killed for memory. Raise resources.memory, or write config: { max_connections: '${suggested}' }`,
    ),
  );
  expect(warningOf(mebibytes, { ...props, config: { max_connections: suggested } })).toBeUndefined();
});

test('the smallest server is told to raise its memory', () => {
  expect(warningOf(128)).toContain('Raise resources.memory');
});

test('shared buffers that leave too little for the sessions are named as the cause', () => {
  expect(warningOf(1024, { config: { shared_buffers: '750MB' } })).toContain("Remove config['shared_buffers']");
});

test.each<[string, number | undefined, Partial<PostgresClusterProps>]>([
  ['the default memory', undefined, {}],
  ['512 MiB', 512, {}],
  ['a large work_mem for a few reports', undefined, { config: { work_mem: '64MB' } }],
])('%s gets no warning', (_, mebibytes, props) => {
  expect(warningOf(mebibytes, props)).toBeUndefined();
});

test('a cluster for development gets no warning', () => {
  expect(warningsOf(() => PostgresCluster.development(chart(), 'db', { version }))).toBe('');
});
