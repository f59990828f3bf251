import { followAll } from './advice';
import { budget, deployment, NODE, statefulSet, WorkloadOptions, ZONE } from './manifests';
import { SAMPLES, serverOf } from './servers';
import { KubeObject } from '../../../src/core/manifests/kube-object';

const SITUATIONS: [string, WorkloadOptions][] = [
  ['alone', {}],
  ['without a readiness probe', { container: { readinessProbe: undefined } }],
  ['with its claim beside its data', { mountPath: '/mnt/disk' }],
  ['without a claim', { volume: { emptyDir: {} } }],
  ['on a local disk', { claim: { storageClassName: 'local-path' } }],
  ['pinned to a node', { pod: { nodeSelector: { [NODE]: 'one' } } }],
];

/** These need settings or clients that the editor has no action for. */
const OTHERS = ['minio', 'pulsar', 'vault'];

const CASES: [string, KubeObject[]][] = [
  ...SAMPLES.filter(({ engine }) => !OTHERS.includes(engine)).flatMap((sample) =>
    SITUATIONS.map(([situation, options]): [string, KubeObject[]] => [
      `${sample.engine} ${situation}`,
      [serverOf(sample, options)],
    ]),
  ),
  ['three members without rules', [statefulSet('db', 'etcd:3.6', { replicas: 3 })]],
  ['a budget that allows no eviction', [statefulSet('db', 'etcd:3.6'), budget('db', { minAvailable: 1 })]],
  [
    'a Deployment with a claim',
    [deployment('db', 'mysql:8.4', { volume: { persistentVolumeClaim: { claimName: 'db' } } })],
  ],
  ['a cache', [statefulSet('db', 'redis:8', { volume: { emptyDir: {} } })]],
  [
    'brokers and controllers without rules',
    ['broker', 'controller'].map((role) =>
      statefulSet(`db-${role}`, 'kafka', {
        replicas: 3,
        env: { KAFKA_PROCESS_ROLES: role, KAFKA_DEFAULT_REPLICATION_FACTOR: '3', KAFKA_MIN_INSYNC_REPLICAS: '2' },
      }),
    ),
  ],
];

test.each(CASES)('following the advice improves each verdict: %s', (_, objects) => {
  const followed = followAll(objects);
  expect(followed.length).toBeGreaterThan(0);
  expect(followed.filter(({ improves }) => !improves)).toEqual([]);
});

test.each(SITUATIONS.slice(0, 5))(
  'a server in a single zone, %s, is only advised to use other zones for the loss of its zone',
  (_, options) => {
    const followed = SAMPLES.filter(({ engine }) => !OTHERS.includes(engine)).flatMap((sample) =>
      followAll([serverOf(sample, { ...options, pod: { nodeSelector: { [ZONE]: 'a' } } })]),
    );
    const others = followed.filter(({ event }) => event !== 'zone-loss');
    expect(others.length).toBeGreaterThan(0);
    expect(others.filter(({ change }) => /zone/.test(change))).toEqual([]);
  },
);
