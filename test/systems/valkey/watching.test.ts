import { Duration, Size } from 'cdk8s';
import { sessions } from './sessions';
import { DataStorage, Metrics, ObjectStore, Risk, Rule, ValkeyClusterProps, ValkeyEviction } from '../../../src';
import { resolveAlert } from '../../../src/core/metrics/alerts';

const metrics = Metrics.ofSystem({ collectorNamespace: 'watch' });
const storage = DataStorage.persistent(Size.gibibytes(4));

const alertsOf = (props: Partial<ValkeyClusterProps>) => sessions({ metrics, ...props }).cache._plan.monitoring!.alerts;

test.each([1, 3])(
  'with %d pods, the exporter gets its own password and the authority, and nothing else of the pod',
  (replicas) => {
    const { containers, volumes } = (sessions({ metrics, replicas, storage }).template as any).spec;
    const { env, volumeMounts } = containers.find(({ name }: any) => name === 'metrics');
    expect(env).toEqual([
      {
        name: 'REDIS_PASSWORD',
        valueFrom: { secretKeyRef: { name: 'sessions-cdk8s-data-metrics-password', key: 'password' } },
      },
    ]);
    expect(
      volumeMounts.map((mount: any) => volumes.find(({ name }: any) => name === mount.name).secret?.items),
    ).toEqual([[{ key: 'ca.crt', path: 'ca.crt' }]]);
  },
);

test('the user of the exporter can only run INFO, and only exists with metrics', () => {
  expect([{ metrics }, {}].map((props) => sessions(props).file('users'))).toEqual([
    'cdk8s-data-metrics -@all +info\n',
    '',
  ]);
});

test('no other user can have that name', () => {
  expect(() => sessions({ metrics }, (cache) => cache.addUser('cdk8s-data-metrics'))).toThrow('cdk8s-data-metrics');
});

test('the collector may only connect to the exporter, and clients may not', () => {
  const { objects } = sessions({ metrics }, (cache, shop) => cache.grantFullAccess(shop));
  const rules = objects.filter(({ kind }) => kind === 'NetworkPolicy').flatMap(({ spec }: any) => spec.ingress ?? []);
  expect(rules.filter((rule) => /watch|9121/.test(JSON.stringify(rule)))).toEqual([
    {
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } } }],
      ports: [{ port: 9121, protocol: 'TCP' }],
    },
  ]);
});

test.each<[string, Partial<ValkeyClusterProps>, string[]]>([
  ['a single cache', { replicas: 1 }, []],
  ['a cache with replicas', {}, ['ValkeyReplicaDisconnected', 'ValkeyReplicaMissing', 'ValkeyReplicaBehind']],
  ['a single cache that evicts nothing', { replicas: 1, eviction: ValkeyEviction.NONE }, ['ValkeyMemoryFilling']],
  ['a single server with a volume', { replicas: 1, storage }, ['ValkeyMemoryFilling', 'ValkeyVolumeFilling']],
])('%s has only the alerts that can apply to it', (_, props, own) => {
  const common = [
    'ValkeyCertificateNotRenewed',
    'ValkeyNoPrimary',
    'ValkeyServerNotAnswering',
    'ValkeyWritesRefused',
    'ValkeyConnectionsNearLimit',
    'ValkeyJobFailed',
  ];
  expect(
    alertsOf(props)
      .map(({ name }) => name)
      .sort(),
  ).toEqual([...common, ...own].sort());
});

test('a cluster with backups has an alert for a backup of its CronJob that is older than recoveryPoint', () => {
  const backup = { store: ObjectStore.s3({ bucket: 'shop-backups' }) };
  const { cache, find } = sessions({ metrics, storage, backup, guarantees: { recoveryPoint: Duration.hours(2) } });
  const { expression, severity } = resolveAlert(
    cache._plan.monitoring!.alerts.find(({ name }) => name === 'ValkeyBackupOld')!,
  );
  expect(find('CronJob', /owner_name="([^"]+)"/.exec(expression)![1])).toBeDefined();
  expect([expression.split(' > ').at(-1), severity]).toEqual(['7200', 'critical']);
});

test('with two ports behind the proxies, the alert for connections fires before one port has used its half', () => {
  const plaintext = { acceptsPlaintext: true, acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'an old client')] };
  const limit = (props: Partial<ValkeyClusterProps>) =>
    resolveAlert(alertsOf(props).find(({ name }) => name === 'ValkeyConnectionsNearLimit')!).expression.split(' > ')[1];
  expect([{}, plaintext, { ...plaintext, replicas: 1 }].map(limit)).toEqual(['0.8', '0.8 / 2', '0.8']);
});

test('the exporter for Java is refused', () => {
  expect(() => sessions({ metrics: Metrics.jmxExporter() })).toThrow(
    'metrics: Valkey does not run on Java\n  fix: metrics: Metrics.ofSystem()',
  );
});
