import { App, Chart, Testing } from 'cdk8s';
import { containerOf, declare, OPERATED, variables } from './declare';
import { PostgresCluster, PostgresVersion } from '../../../src';
import { warningsOf } from '../../warnings';

const { V17, V18 } = PostgresVersion;

test('each constant keeps its major version, and counts as tested', () => {
  expect([V17, V18].map(({ major, proven }) => [major, proven])).toEqual([
    [17, true],
    [18, true],
  ]);
});

test('a database for development needs only version 18, and causes no warning', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  let manifests = '';
  const warnings = warningsOf(() => {
    PostgresCluster.development(chart, 'db', { version: V18 }).addDatabase('orders');
    manifests = JSON.stringify(Testing.synth(chart));
  });
  expect(warnings).toEqual([]);
  expect(manifests).toContain('docker.io/library/postgres:18.');
});

test('the data of version 18 is on the claim, and not in the default folder of its image', () => {
  const server = containerOf(declare({ version: V18 }).find('StatefulSet'));
  const { mountPath } = server.volumeMounts.find(({ name }: { name: string }) => name === 'data');
  expect(variables(server).PGDATA).toBe(`${mountPath}/pgdata`);
  for (const probe of [server.readinessProbe, server.livenessProbe]) {
    expect(probe.exec.command.at(-1)).toBe('/usr/lib/postgresql/18/bin/pg_isready');
  }
});

test('CloudNativePG gets its image of version 18', () => {
  expect(declare({ ...OPERATED, version: V18 }).find('Cluster').spec.imageName).toBe(
    `ghcr.io/cloudnative-pg/postgresql:${V18.version}-standard-trixie`,
  );
});

test.each([
  ['io_workers', '4', /needs PostgreSQL 18/],
  ['idle_replication_slot_timeout', '2d', /needs PostgreSQL 18/],
  ['log_connections', 'authentication,authorization', /on or off/],
])('%s: %s works only from version 18 on', (name, value, error) => {
  const config = { [name]: value };
  expect(containerOf(declare({ version: V18, config }).find('StatefulSet')).command).toContain(`--${name}=${value}`);
  expect(() => declare({ version: V17, config })).toThrow(error);
});

test('a misspelled setting of version 18 is corrected', () => {
  expect(() => declare({ version: V18, config: { io_worker: '4' } })).toThrow(/'io_workers'/);
});

test('io_uring causes a warning, because containers usually may not use it', () => {
  expect(warningsOf(() => declare({ version: V18, config: { io_method: 'io_uring' } })).join()).toMatch(/seccomp/);
});

test('the hint for pgvector names its image of version 18', () => {
  expect(() => declare({ version: V18 }).db.addDatabase('search', { extensions: ['vector'] })).toThrow(/-pg18-trixie/);
});
