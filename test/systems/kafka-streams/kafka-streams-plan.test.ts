import { Duration, JsonPatch, Size } from 'cdk8s';
import { declare, synth, Totals, warnings } from './declare';
import { ConfluentOperator, Delivery, Failure, KafkaStreamsVersion, Sink, Source, StrimziOperator } from '../../../src';
import { expectAcceptableError } from '../../risks';
import { PVC_RISK } from '../kafka/confluent/risk';

const ONCE = { guarantees: { delivery: Delivery.EXACTLY_ONCE } };
const ZONE = { guarantees: { survives: Failure.ZONE } };
const variable = (container: { env: { name: string; value?: string }[] }, name: string) =>
  container.env.find((one) => one.name === name)?.value;

describe('a program with default options', () => {
  const { settings, statefulSet, pod, container, find } = synth();

  test('finds its settings in a mounted file, without a shell or a copy', () => {
    const { mountPath } = container.volumeMounts.find(({ name }: { name: string }) => name === 'config');
    expect(variable(container, 'KAFKA_STREAMS_CONFIG')).toBe(`${mountPath}/streams.properties`);
    expect([container.command, pod.initContainers]).toMatchObject([undefined, [{ name: 'start' }]]);
  });

  test('keeps the names by which its state and its membership are found', () => {
    expect(settings).toMatchObject({
      'application.id': 'totals',
      'state.dir': '/var/lib/kafka-streams/stores',
      'main.consumer.group.instance.id': '${env:KAFKA_STREAMS_POD}.a1e71e',
    });
    expect(variable(container, 'KAFKA_STREAMS_POD')).toBe('$(POD_NAME)');
    expect(container.volumeMounts).toContainEqual({
      name: statefulSet.spec.volumeClaimTemplates[0].metadata.name,
      mountPath: '/var/lib/kafka-streams',
    });
  });

  test('has a standby replica on another node, and internal topics with the replication of the cluster', () => {
    expect(settings).toMatchObject({
      'num.standby.replicas': '1',
      'replication.factor': '3',
      'acks': 'all',
      'bootstrap.servers': 'events.shop.svc:9092',
    });
    expect(pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
    expect(find('PodDisruptionBudget').spec).toMatchObject({
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: 'AlwaysAllow',
    });
  });

  test('may take longer to stop than a rebalance waits for an absent member', () => {
    expect(Number(settings['main.consumer.session.timeout.ms'])).toBeLessThan(1000 * pod.terminationGracePeriodSeconds);
  });

  test('is rolled out slowly, because nothing reports its state', () => {
    expect([container.readinessProbe, statefulSet.spec.minReadySeconds]).toEqual([undefined, 30]);
  });

  test('leaves half of its memory to RocksDB', () => {
    expect([container.resources.limits.memory, variable(container, 'JAVA_TOOL_OPTIONS')]).toEqual([
      '4Gi',
      '-Xmx2048m -XX:+ExitOnOutOfMemoryError',
    ]);
  });
});

test('a program with an HTTP server is probed, and its pods can query each other', () => {
  const { container, statefulSet, settings, find } = synth({
    options: { http: { port: 7000, readinessPath: '/ready', livenessPath: '/alive' } },
  });
  expect([container.readinessProbe.httpGet.path, container.livenessProbe.httpGet.path]).toEqual(['/ready', '/alive']);
  expect(statefulSet.spec.minReadySeconds).toBeUndefined();
  expect(settings['application.server']).toBe(
    `\${env:KAFKA_STREAMS_POD}.${find('Service').metadata.name}.shop.svc:7000`,
  );
  expect(find('NetworkPolicy').spec.ingress).toEqual([
    { from: [{ podSelector: statefulSet.spec.selector }], ports: [{ port: 7000, protocol: 'TCP' }] },
  ]);
});

test('to survive a zone, each pod tags itself with the zone that an init container finds', () => {
  const { settings, pod } = synth({ props: { ...ZONE, parallelism: 4, imageRegistry: 'mirror.example.com' } });
  expect(settings).toMatchObject({
    'client.tag.zone': '${directory:/run/member:zone}',
    'rack.aware.assignment.tags': 'zone',
  });
  expect(pod.initContainers[0].image).toBe('mirror.example.com/library/bash:5.2.37');
  expect(pod.topologySpreadConstraints).toMatchObject([
    { maxSkew: 1, minDomains: 3, whenUnsatisfiable: 'DoNotSchedule' },
  ]);
});

test('threads share pods, and each gets a core', () => {
  const { settings, statefulSet, container } = synth({ options: { threadsPerPod: 2 }, props: { parallelism: 6 } });
  expect([statefulSet.spec.replicas, settings['num.stream.threads'], container.resources.requests.cpu]).toEqual([
    3,
    '2',
    '2',
  ]);
});

test('a program without stores has no volumes and no standby replicas, and its pods may share nodes', () => {
  const { settings, statefulSet, pod } = synth({ options: { stateStores: 0 }, props: { parallelism: 6 } });
  expect([statefulSet.spec.volumeClaimTemplates, settings['num.standby.replicas']]).toEqual([undefined, '0']);
  expect(pod.topologySpreadConstraints[0]).toMatchObject({ topologyKey: 'kubernetes.io/hostname', maxSkew: 3 });
});

test('a single pod that need not survive a failure has no standby replica and no budget', () => {
  const { settings, find } = synth({ props: { parallelism: 1, guarantees: { survives: Failure.NONE } } });
  expect([settings['num.standby.replicas'], find('PodDisruptionBudget')]).toEqual(['0', undefined]);
});

describe('the id of a static member', () => {
  const idOf = (change: Totals) => synth(change).settings['main.consumer.group.instance.id'];

  test.each<[string, Totals]>([
    ['image', { options: { image: 'registry.example.com/totals:2' } }],
    ['parallelism', { props: { parallelism: 4 } }],
    ['delivery guarantee', { props: ONCE }],
  ])('stays with another %s, so that no task moves', (_, change) => expect(idOf(change)).toBe(idOf({})));

  test.each<[string, Totals]>([
    ['topologyVersion', { options: { topologyVersion: '2' } }],
    ['standbyReplicas', { options: { standbyReplicas: 2 } }],
    ['survives', { props: ZONE }],
    ['reads', { flows: (events) => ({ reads: [events.addTopic('returns', { partitions: 6 })] }) }],
  ])('changes with %s, so that the tasks are assigned again', (_, change) => expect(idOf(change)).not.toBe(idOf({})));
});

test.each([Failure.NODE, Failure.ZONE])(
  'with survives %s, a pod more than there are zones restarts none of the others',
  (survives) => {
    const [three, four] = [3, 4].map(
      (parallelism) => synth({ props: { parallelism, guarantees: { survives } } }).statefulSet.spec.template,
    );
    expect(four).toEqual(three);
  },
);

test('the rules accept the even spread over zones after a harmless patch, and report a patch that weakens it', () => {
  const patched = (path: string, value: unknown) => {
    const { processor } = declare({ props: { ...ZONE, parallelism: 4 } });
    processor.object('StatefulSet', 'totals-worker').addJsonPatch(JsonPatch.add(path, value));
    return processor.node.validate();
  };
  expect(patched('/metadata/labels/team', 'shop')).toEqual([]);
  expect(patched('/spec/template/spec/topologySpreadConstraints/0/minDomains', 1)).toEqual([
    expect.stringContaining('placement/domains'),
  ]);
});

describe('delivery', () => {
  test('exactly once has transactions that outlast a rebalance, or short ones if there are no stores to lose', () => {
    expect(synth({ props: ONCE }).settings).toMatchObject({
      'processing.guarantee': 'exactly_once_v2',
      'commit.interval.ms': '100',
      'producer.transaction.timeout.ms': '150000',
    });
    expect(synth({ props: ONCE, options: { stateStores: 0 } }).settings['producer.transaction.timeout.ms']).toBe(
      '10000',
    );
  });

  test('the timeout of a sink is used for all transactions', () => {
    const flows: Totals['flows'] = (events) => ({
      writes: [Sink.transactional(events.addTopic('sums', { partitions: 1 }), { timeout: Duration.minutes(5) })],
    });
    expect(synth({ props: ONCE, flows }).settings['producer.transaction.timeout.ms']).toBe('300000');
  });

  test('at least once commits as often as the recovery point needs', () => {
    expect(synth({ props: { guarantees: { recoveryPoint: Duration.seconds(5) } } }).settings).toMatchObject({
      'processing.guarantee': 'at_least_once',
      'commit.interval.ms': '5000',
    });
  });
});

describe('the rights of a program', () => {
  const options = { applicationId: 'shop.totals' };

  test('follow its application id, while its user has the name of the processor', () => {
    const { name, rights } = declare({ options }).events._plan.principals![0];
    expect([
      name,
      ...rights.map(
        (right) => `${right.resource} ${right.name}${right.prefixed ? '*' : ''}: ${right.operations.join(' ')}`,
      ),
    ]).toEqual([
      'totals',
      'GROUP shop.totals: READ',
      'TOPIC orders: DESCRIBE READ',
      'TOPIC revenue: DESCRIBE WRITE',
      'TOPIC shop.totals-*: CREATE DELETE DESCRIBE DESCRIBE_CONFIGS READ WRITE',
      'TRANSACTIONAL_ID shop.totals-*: DESCRIBE WRITE',
    ]);
  });

  test('are part of a KafkaUser with Strimzi, whose certificates it loads', () => {
    const { objects, settings, container } = synth({
      options,
      cluster: { operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) },
    });
    expect(objects.find(({ kind }) => kind === 'KafkaUser').spec.authorization.acls).toContainEqual({
      operations: ['Create', 'Delete', 'Describe', 'DescribeConfigs', 'Read', 'Write'],
      resource: { name: 'shop.totals-', patternType: 'prefix', type: 'topic' },
      type: 'allow',
    });
    const folders = [
      ...Object.values(settings)
        .join()
        .matchAll(/\$\{directory:([^:]+):/g),
    ].map(([, folder]) => folder);
    expect(folders).toHaveLength(3);
    expect(container.volumeMounts.map(({ mountPath }: { mountPath: string }) => mountPath)).toEqual(
      expect.arrayContaining(folders),
    );
  });

  test('are set by a Job with Confluent for Kubernetes', () => {
    let jobs = '';
    warnings(() => {
      const { objects } = synth({
        options,
        cluster: {
          operator: ConfluentOperator.existing({ version: '3.4.0', watches: ['shop'] }),
          acceptedRisks: [PVC_RISK],
        },
      });
      jobs = JSON.stringify(objects.filter(({ kind }) => kind === 'Job'));
    });
    expect(jobs).toContain('CREATE TOPIC PREFIXED shop.totals- User:');
  });
});

test('an external cluster is configured by the user, with credentials from Secrets', () => {
  const config = {
    'bootstrap.servers': 'kafka.example.com:9093',
    'sasl.jaas.config': '${env:JAAS}',
    'replication.factor': '2',
  };
  const { settings, container } = synth({
    options: { config },
    props: {
      ...ONCE,
      pods: { secretVariables: [{ name: 'JAAS', secretName: 'login', key: 'jaas' }] },
      reads: [Source.external('orders')],
      writes: [Sink.transactional(Sink.external('revenue'))],
    },
  });
  expect(settings).toMatchObject({ ...config, 'processing.guarantee': 'exactly_once_v2' });
  expect(container.env).toContainEqual({ name: 'JAAS', valueFrom: { secretKeyRef: { name: 'login', key: 'jaas' } } });
});

describe('warnings', () => {
  const warned = (change: Totals) => warnings(() => synth(change));

  test('there are none by default', () => expect(warned({})).toEqual([]));

  test('more threads than partitions', () => {
    expect(warned({ props: { parallelism: 7 } })).toEqual([
      expect.stringContaining('parallelism: got 7, and 6 partitions'),
    ]);
  });

  test('stores that outgrow a pod after a failure, unless the memory is raised as suggested or the program limits RocksDB', () => {
    const options = { stateStores: 4 };
    expect(warned({ options })).toEqual([
      expect.stringMatching(/may hold 24 instances of RocksDB(.|\n )*Size.mebibytes\(2048\).*Size.mebibytes\(4592\)/),
    ]);
    expect(
      warned({
        options: { ...options, heap: Size.mebibytes(2048), resources: { memory: { limit: Size.mebibytes(4592) } } },
      }),
    ).toEqual([]);
    expect(warned({ options: { ...options, config: { 'rocksdb.config.setter': 'shop.Bounded' } } })).toEqual([]);
  });

  test.each<[string, Totals, string]>([
    [
      'threads that are rounded up',
      { options: { threadsPerPod: 2 }, props: { parallelism: 5 } },
      '6 threads run instead of 5',
    ],
    [
      'a session that is shorter than a restart',
      { options: { sessionTimeout: Duration.seconds(10) } },
      'a restart usually takes longer',
    ],
    [
      'transactions that a rebalance outlasts',
      { props: ONCE, options: { config: { 'producer.transaction.timeout.ms': '10000' } } },
      'discard their stores',
    ],
    [
      'a cache that fills the heap',
      { options: { config: { 'statestore.cache.max.bytes': '8000000000' } } },
      'more than half of the heap',
    ],
    [
      'an unknown variable',
      { options: { config: { 'schema.registry.url': '${env:REGISTRY}' } } },
      'REGISTRY is not declared',
    ],
    ['a version with a memory leak', { options: { version: KafkaStreamsVersion.of('4.3.0') } }, 'KAFKA-20616'],
  ])('%s', (_, change, problem) => expect(warned(change)).toEqual([expect.stringContaining(problem)]));

  test('an untested version', () => {
    expect(warned({ options: { version: KafkaStreamsVersion.of('3.9.1') } })).toEqual([
      expect.stringContaining('kafka-streams 3.9 is not covered'),
    ]);
  });
});

test.each<[string, Totals, string]>([
  [
    'a consumer that reads aborted records',
    { props: ONCE, options: { config: { 'main.consumer.isolation.level': 'read_uncommitted' } } },
    'can count twice',
  ],
  [
    'changelogs that expire',
    { options: { config: { 'topic.cleanup.policy': 'compact,delete' } } },
    'is lost at the next restore',
  ],
  [
    'repartition topics that expire',
    { options: { config: { 'topic.retention.ms': '3600000' } } },
    'deleted before they are processed',
  ],
  [
    'unclean elections',
    { options: { config: { 'topic.unclean.leader.election.enable': 'true' } } },
    'can lose committed records',
  ],
  [
    'internal topics with one copy in an external cluster',
    {
      props: { reads: [Source.external('orders')], writes: [] },
      options: { config: { 'bootstrap.servers': 'x:1', 'replication.factor': '1' } },
    },
    'lost with one broker',
  ],
  [
    'a handler that drops records',
    { props: ONCE, options: { config: { 'processing.exception.handler': 'o.a.k.LogAndContinueHandler' } } },
    'drops records',
  ],
])('%s is refused, unless the risk is accepted', (_, { options, props }, problem) => {
  expectAcceptableError((acceptedRisks) => synth({ options, props: { ...props, acceptedRisks } }), new RegExp(problem));
});

test('a handler may skip records into a dead letter queue, in versions that have one', () => {
  const config = {
    'processing.exception.handler': 'o.a.k.LogAndContinueHandler',
    'errors.dead.letter.queue.topic.name': 'totals',
  };
  expect(() => synth({ props: ONCE, options: { config } })).not.toThrow();
  const version = KafkaStreamsVersion.of('4.1.0');
  expect(() => synth({ props: ONCE, options: { config, version } })).toThrow('drops records');
});

test('drains may evict all unready pods only if a rebalance does not make them unready', () => {
  const policyOf = (http?: { port: number; readinessPath: string }) =>
    synth({ options: { http } }).find('PodDisruptionBudget').spec.unhealthyPodEvictionPolicy;
  expect([policyOf({ port: 8080, readinessPath: '/ready' }), policyOf()]).toEqual([undefined, 'AlwaysAllow']);
});
