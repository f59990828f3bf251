import { Duration, Size } from 'cdk8s';
import { Failure, Metrics, PostgresClusterProps } from '../../../../src';
import { containerOf, declare, OPERATED, STORE, variables } from '../declare';

const metrics = Metrics.ofSystem({ collectorNamespace: 'watch' });
const SINGLE = { survives: Failure.NONE, servesDuringMaintenance: false };

function rulesOf(props: Partial<PostgresClusterProps>): any[] {
  return declare({ metrics, ...props }).find('PrometheusRule').spec.groups[0].rules;
}

test('adding metrics changes nothing that the server runs with', () => {
  const [before, after] = [{}, { metrics }].map((props) =>
    ['StatefulSet', 'ConfigMap'].map((kind) => declare(props).find(kind, 'db-server')),
  );
  expect(after).toEqual(before);
});

test('the exporter gets its own password and the authority, but no key and none of the additions for the server', () => {
  const pods = {
    nodeSelector: { pool: 'data' },
    environment: { TZ: 'UTC' },
    mounts: [{ path: '/keys', secretName: 'keys' }],
    sidecars: [{ name: 'agent', image: 'agent:1' }],
  };
  const exporter = declare({ metrics, pods }).find('Deployment', 'db-metrics');
  const { containers, volumes, nodeSelector } = exporter.spec.template.spec;
  expect([containers.length, nodeSelector]).toEqual([1, { pool: 'data' }]);
  expect(variables(containerOf(exporter))).toEqual({
    DATA_SOURCE_URI: expect.stringMatching(/^db-rw\.shop\.svc:5432\/postgres\?sslmode=verify-full&/),
    DATA_SOURCE_USER: 'cdk8s_data_metrics',
    DATA_SOURCE_PASS: { secretKeyRef: { name: 'db-metrics-login', key: 'password' } },
  });
  expect(volumes.flatMap(({ secret }: any) => secret?.items ?? secret ?? [])).toEqual([
    { key: 'ca.crt', path: 'ca.crt' },
  ]);
});

test('a user with the name metrics has another password than the exporter', () => {
  const { db, find } = declare({ metrics });
  db.addUser('metrics');
  expect(variables(containerOf(find('Job', 'db-setup'))).GENERATED).toBe(
    'metrics=db-metrics-password cdk8s_data_metrics=db-metrics-login',
  );
});

test('the collector may only connect to the exporter, and the exporter to the server', () => {
  const { find } = declare({ metrics });
  const sources = (name: string) => JSON.stringify(find('NetworkPolicy', name).spec.ingress);
  expect(find('NetworkPolicy', 'db-metrics').spec.ingress).toEqual([
    {
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } } }],
      ports: [{ port: 9187, protocol: 'TCP' }],
    },
  ]);
  expect(sources('db-server')).toContain('"app.kubernetes.io/component":"metrics"');
  expect(sources('db-server')).not.toContain('watch');
});

test.each([
  [{}, 'quay.io/prometheuscommunity/postgres-exporter:v0.19.0'],
  [{ imageRegistry: 'mirror.example.com' }, 'mirror.example.com/prometheuscommunity/postgres-exporter:v0.19.0'],
  [{ exporterImage: 'registry.example.com/exporter:1' }, 'registry.example.com/exporter:1'],
])('with %j the exporter has the image %s', (props, image) => {
  expect(containerOf(declare({ metrics, ...props }).find('Deployment', 'db-metrics')).image).toBe(image);
});

test('the operator needs no exporter and no role for it', () => {
  expect(JSON.stringify(declare({ ...OPERATED, metrics }).objects())).not.toMatch(
    /postgres-exporter|cdk8s_data_metrics/,
  );
});

test('only a cluster with backups has alerts for them', () => {
  const [without, backedUp] = [{}, { backup: { store: STORE } }].map((props) =>
    rulesOf(props).map(({ alert }) => alert),
  );
  expect(backedUp.filter((name) => !without.includes(name))).toEqual(['PostgresBackupFailed', 'PostgresBackupOld']);
});

test.each([
  ['recoveryPoint, and critical', Duration.hours(30), 30 * 3600, 'critical'],
  ['the schedule and the time of a copy without recoveryPoint, and a warning', undefined, 24 * 3600 + 1024, 'warning'],
])('the limit for the age of a backup is %s', (_, recoveryPoint, seconds, severity) => {
  const rules = rulesOf({
    backup: { store: STORE, speed: Size.mebibytes(10) },
    guarantees: { ...SINGLE, recoveryPoint },
  });
  const { expr, labels } = rules.find(({ alert }) => alert === 'PostgresBackupOld');
  expect([expr.split(' > ').at(-1), labels.severity]).toEqual([String(seconds), severity]);
});

test('the alert for failed Jobs matches those of the cluster, and not those of a cluster with a longer name', () => {
  const { objects, find } = declare({ metrics, backup: { store: STORE } });
  const { expr } = find('PrometheusRule').spec.groups[0].rules.find(({ alert }: any) => alert === 'PostgresJobFailed');
  const names = new RegExp(`^${/job_name=~"([^"]+)"/.exec(expr)![1]}$`);
  const jobs = objects()
    .filter(({ kind }) => kind === 'Job')
    .map(({ metadata }) => metadata.name);
  expect(jobs.filter((name) => names.test(name))).toHaveLength(2);
  expect(jobs.filter((name) => names.test(name.replace('db', 'db-two')))).toEqual([]);
});
