import { JsonPatch } from 'cdk8s';
import {
  Certificates,
  Failure,
  KafkaExternalAccess,
  KafkaVersion,
  Metrics,
  Platform,
  Risk,
  Rule,
  Scrape,
  StrimziOperator,
} from '../../../../../src';
import { PlannedWorkload } from '../../../../../src/render/planned-workload';
import { declare } from '../declare';

describe('a Kafka cluster on Strimzi', () => {
  test('has a node pool for brokers and for controllers, a Kafka resource, and a Service for clients', () => {
    expect(
      declare()
        .objects()
        .map(({ kind, metadata: { name } }) => `${kind} ${name}`),
    ).toEqual([
      'ConfigMap events-start-checks',
      'KafkaNodePool events-controller',
      'KafkaNodePool events-broker',
      'KafkaRebalance events-scaling',
      'Kafka events',
      'Service events',
      ...['ServiceAccount', 'Role', 'RoleBinding', 'NetworkPolicy'].map((kind) => `${kind} events-sync`),
      ...['ConfigMap', 'Job'].map((kind) => expect.stringMatching(`^${kind} events-sync-`)),
      'ConfigMap events-kafka-access-record',
    ]);
  });

  test('matches the snapshot', () => {
    const { object } = declare();
    expect(object('Kafka', 'events')).toMatchSnapshot();
    expect(object('KafkaNodePool', 'events-broker')).toMatchSnapshot();
  });

  test('has one pool if brokers are also controllers', () => {
    const { objects } = declare({
      combined: true,
      acceptedRisks: [Risk.accept(Rule.QUORUM_DEDICATED, 'three machines are all there is')],
    });
    const pools = objects().filter(({ kind }) => kind === 'KafkaNodePool');
    expect(pools.map(({ metadata: { name }, spec: { roles } }) => [name, roles])).toEqual([
      ['events-broker', ['controller', 'broker']],
    ]);
  });

  test('keeps its PersistentVolumeClaims by default', () => {
    expect(declare().object('KafkaNodePool', 'events-broker').spec.storage.volumes[0].deleteClaim).toBe(false);
  });

  test('has neither a rack nor topology constraints without known zones', () => {
    const { object } = declare({ platform: Platform.onPrem({ zones: [], kubernetesVersion: '1.34' }), guarantees: {} });
    expect(object('Kafka', 'events').spec.kafka.rack).toBeUndefined();
    expect(object('KafkaNodePool', 'events-broker').spec.template.pod.topologySpreadConstraints).toBeUndefined();
  });

  test.each([
    [4, Failure.NODE],
    [5, Failure.NODE],
    [6, Failure.ZONE],
  ])('has the same pods with %i brokers as with three, so that scaling restarts no broker', (replicas, survives) => {
    const of = (props: object) =>
      declare({ ...props, guarantees: { survives } }).object('KafkaNodePool', 'events-broker').spec;
    expect(of({ replicas })).toEqual({ ...of({}), replicas });
  });

  test('changes its Kafka resource with each change of a pool, because only that resource shows when the change is complete', () => {
    const [three, six] = [3, 6].map((replicas) => declare({ replicas }).object('Kafka', 'events').spec);
    expect(three.kafka.template.podSet).not.toEqual(six.kafka.template.podSet);
    const template = { ...three.kafka.template, podSet: six.kafka.template.podSet };
    expect({ ...three, kafka: { ...three.kafka, template } }).toEqual(six);
  });

  test('distributes copies evenly if there are fewer zones than copies, because no rebalance could find a zone for each copy', () => {
    const zones = (...names: string[]) => ({
      platform: Platform.onPrem({ zones: names, kubernetesVersion: '1.34' }),
      guarantees: {},
    });
    const { config } = declare(zones('a', 'b')).object('Kafka', 'events').spec.cruiseControl;
    expect(config['hard.goals'].split(',')[0]).toBe(
      'com.linkedin.kafka.cruisecontrol.analyzer.goals.RackAwareDistributionGoal',
    );
    expect(JSON.stringify(config)).not.toContain('RackAwareGoal');
    for (const goal of config['hard.goals'].split(',')) expect(config['default.goals'].split(',')).toContain(goal);
  });

  test('distributes copies evenly if the scheduler may leave a zone without brokers', () => {
    const { config } = declare({ guarantees: { survives: Failure.NODE } }).object('Kafka', 'events').spec.cruiseControl;
    expect(config['hard.goals']).toContain('RackAwareDistributionGoal');
  });

  test('requires a zone for each copy if it survives the loss of a zone, until a topic has more copies than there are zones', () => {
    const { cluster, object } = declare({
      replicas: 6,
      guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: false },
    });
    cluster.addTopic('orders', { partitions: 1 });
    expect(object('Kafka', 'events').spec.cruiseControl).not.toHaveProperty('config');
    cluster.addTopic('ledger', { partitions: 1, replicationFactor: 4 });
    expect(object('Kafka', 'events').spec.cruiseControl.config['hard.goals']).toContain('RackAwareDistributionGoal');
  });

  test('has no Cruise Control with a single broker', () => {
    const { object } = declare({
      replicas: 1,
      controllers: 1,
      guarantees: { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false },
    });
    expect(object('Kafka', 'events').spec.cruiseControl).toBeUndefined();
    expect(object('KafkaRebalance', 'events-scaling')).toBeUndefined();
  });

  test.each([
    ['without a throttle unless one is declared', {}, { concurrentPartitionMovementsPerBroker: 5 }],
    [
      'with the declared limits',
      { rebalance: { bytesPerSecond: 10_000_000, partitionsAtOnce: 2 } },
      { replicationThrottle: 10_000_000, concurrentPartitionMovementsPerBroker: 2 },
    ],
  ])('moves partitions when brokers are added or removed, %s', (_, props, spec) => {
    const { object } = declare(props);
    const template = object('KafkaRebalance', 'events-scaling');
    expect(template.metadata).toMatchObject({
      annotations: { 'strimzi.io/rebalance-template': 'true' },
      labels: { 'strimzi.io/cluster': 'events' },
    });
    expect(template.spec).toEqual(spec);
    expect(object('Kafka', 'events').spec.cruiseControl.autoRebalance).toEqual(
      ['add-brokers', 'remove-brokers'].map((mode) => ({ mode, template: { name: 'events-scaling' } })),
    );
  });

  test('applies the settings in `pods` to all of its pods', () => {
    const { object } = declare({
      pods: {
        labels: { team: 'a' },
        nodeSelector: { pool: 'data' },
        tolerations: [{ key: 'data', effect: 'NoSchedule' }],
        priorityClass: 'high',
        imagePullSecrets: ['pull'],
        environment: { TZ: 'UTC' },
      },
    });
    const { pod, kafkaContainer } = object('KafkaNodePool', 'events-broker').spec.template;
    expect(pod).toMatchObject({
      metadata: { labels: { team: 'a' } },
      priorityClassName: 'high',
      imagePullSecrets: [{ name: 'pull' }],
      tolerations: [{ key: 'data', operator: 'Exists', effect: 'NoSchedule' }],
    });
    expect(pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms).toEqual([
      {
        matchExpressions: [
          { key: 'topology.kubernetes.io/zone', operator: 'In', values: ['a', 'b', 'c'] },
          { key: 'pool', operator: 'In', values: ['data'] },
        ],
      },
    ]);
    expect(kafkaContainer.env).toEqual([
      expect.objectContaining({ name: 'BASH_ENV' }),
      { name: 'CDK8S_DATA_BROKERS', value: 'events-kafka-brokers.orders.svc:9091' },
      { name: 'CDK8S_DATA_FUNCTIONS', value: 'strimzi-member.sh' },
      { name: 'TZ', value: 'UTC' },
    ]);
    const { entityOperator, cruiseControl } = object('Kafka', 'events').spec;
    for (const helper of [entityOperator.template.pod, cruiseControl.template.pod]) {
      expect(helper).toMatchObject({ priorityClassName: 'high', imagePullSecrets: [{ name: 'pull' }] });
    }
  });

  test('has an external listener with an address for each broker', () => {
    const access = KafkaExternalAccess.nodePort({ bootstrapHost: 'kafka.example.com', firstNodePort: 30000 });
    const [listener] = declare({ externalAccess: access })
      .object('Kafka', 'events')
      .spec.kafka.listeners.filter(({ type }: any) => type === 'nodeport');
    expect(listener).toMatchObject({ name: 'external', port: 9095, tls: true, authentication: { type: 'tls' } });
    expect(listener.configuration.bootstrap).toMatchObject({
      alternativeNames: ['kafka.example.com'],
      nodePort: 30000,
    });
    expect(
      listener.configuration.brokers.map(({ broker, advertisedHost, nodePort }: any) => [
        broker,
        advertisedHost,
        nodePort,
      ]),
    ).toEqual([
      [0, 'kafka.example.com', 30001],
      [1, 'kafka.example.com', 30002],
      [2, 'kafka.example.com', 30003],
    ]);
  });

  test("allows only its own pods in Strimzi's network policies, and each client gets a separate policy", () => {
    const { cluster, workload, object } = declare();
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(workload('web'));
    for (const { networkPolicyPeers } of object('Kafka', 'events').spec.kafka.listeners) {
      expect(networkPolicyPeers).toEqual([
        { podSelector: { matchLabels: { 'strimzi.io/cluster': 'events', 'strimzi.io/kind': 'Kafka' } } },
      ]);
    }
    expect(object('NetworkPolicy', 'events-client-web').spec.podSelector.matchLabels).toEqual({
      'strimzi.io/cluster': 'events',
      'strimzi.io/kind': 'Kafka',
      'strimzi.io/broker-role': 'true',
    });
  });
});

describe('the metrics', () => {
  const metrics = (scrape?: Scrape) =>
    Metrics.jmxExporter({ image: 'registry.example.com/jmx-exporter-agent:1.6.0', scrape, dashboard: true });

  test('use the same exporter rules as built-in objects, and the alerts select the claims that Strimzi creates', () => {
    const built = declare({ metrics: metrics(), operator: undefined }).object('ConfigMap', 'events-broker').data[
      'jmx-exporter.yaml'
    ];
    const { object } = declare({ metrics: metrics() });
    expect(object('ConfigMap', 'events-metrics').data['jmx-exporter.yaml']).toBe(built);
    expect(object('Kafka', 'events').spec.kafka.metricsConfig).toEqual({
      type: 'jmxPrometheusExporter',
      valueFrom: { configMapKeyRef: { name: 'events-metrics', key: 'jmx-exporter.yaml' } },
    });
    expect(JSON.stringify(object('PrometheusRule', 'events').spec)).toContain(
      'persistentvolumeclaim=~\\"data-0-events-events-(controller|broker)-[0-9]+\\"',
    );
    expect(object('PodMonitor', 'events').spec).toMatchObject({
      podMetricsEndpoints: [{ port: 'tcp-prometheus' }],
      selector: { matchLabels: { 'strimzi.io/cluster': 'events' } },
    });
  });

  test('are declared in annotations if there is no Prometheus operator', () => {
    const { object, objects } = declare({ metrics: metrics(Scrape.annotations()) });
    expect(object('KafkaNodePool', 'events-broker').spec.template.pod.metadata.annotations).toMatchObject({
      'prometheus.io/port': '9404',
    });
    expect(objects().map(({ kind }) => kind)).not.toContain('PodMonitor');
  });
});

describe('the cluster is refused', () => {
  test.each([
    ['with a setting that Strimzi would silently remove', { config: { 'log.dirs': '/x' } }, "config['log.dirs']"],
    [
      'with another setting that Strimzi would silently remove',
      { config: { 'password.encoder.iterations': 'x' } },
      "config['password.encoder.iterations']: got 'x', expected no setting that starts with password., because strimzi sets these itself and ignores other values",
    ],
    [
      'with an image',
      { image: 'registry.example.com/kafka:4.3.1' },
      'image: it is not supported with strimzi, which generates its own\n  fix: remove image or operator',
    ],
    ['with a cluster ID', { clusterId: 'MkU3OEVBNTcwNTJENDM2Qg' }, 'clusterId: it is not supported with strimzi'],
    [
      'with draining',
      { replicas: 6, draining: [3, 4, 5] },
      'draining: it is not supported with strimzi, because Cruise Control drains brokers automatically',
    ],
    [
      'with a guard for scale-in, which Strimzi does itself',
      { guards: { scaleIn: true } },
      'guards.scaleIn: it is not supported with strimzi',
    ],
    [
      'with a guard for rollouts, which Strimzi does itself',
      { guards: { rollout: true } },
      'guards.rollout: it is not supported with strimzi',
    ],
    [
      'with sidecars',
      { pods: { sidecars: [{ name: 'ship', image: 'ship:1' }] } },
      'pods.sidecars: got 1 for controller, expected none, because Strimzi does not support additional containers',
    ],
    ['with an issuer of certificates', { certificates: Certificates.issuer({ name: 'ca' }) }, 'certificates'],
    [
      'with a version of Kafka that Strimzi does not support',
      { version: KafkaVersion.of('4.3.7') },
      'version: got kafka 4.3.7, expected a version that strimzi 1.2.0 supports: 4.2.0, 4.2.1, 4.3.0, 4.3.1',
    ],
    ['with more brokers than node IDs', { replicas: 903 }, 'replicas: got 903, expected at most 900 with strimzi'],
    [
      'with a label that is reserved for Strimzi',
      { pods: { labels: { 'strimzi.io/team': 'a' } } },
      'pods.labels: got strimzi.io/team',
    ],
    [
      'with a name that is too long for the names that Strimzi derives from it',
      { clusterName: 'events-of-the-whole-shop' },
      'which Strimzi derives from it, expected at most 63\n  fix: shorten events-of-the-whole-shop to 23 characters',
    ],
    [
      'with a label that Strimzi sets itself',
      { pods: { labels: { 'app.kubernetes.io/name': 'a' } } },
      'pods.labels: got app.kubernetes.io/name',
    ],
    [
      'with a name with a dot, which is not valid in a host name',
      { clusterName: 'shop.events' },
      "clusterName: got 'shop.events', expected lower case letters, digits and hyphens",
    ],
    [
      'with a name that begins with a digit, which is not valid for a Service',
      { clusterName: '1events' },
      "fix: clusterName: 'events'",
    ],
    [
      'in a namespace that the operator does not watch',
      { operator: StrimziOperator.existing({ version: '1.2.0', watches: ['payments'] }) },
      'which watches payments, expected an operator that watches orders',
    ],
    [
      'on a Kubernetes version that is too old',
      { platform: Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.29' }) },
      'kubernetesVersion: got 1.29, expected 1.30 or later',
    ],
  ])('%s', (_, props, message) => {
    expect(() => declare(props as any)).toThrow(message);
  });

  test('if it revokes the rights of a removed user, because Strimzi does that when the user is deleted', () => {
    expect(() => declare().cluster.revoke('User:CN=old')).toThrow(
      'revoke: strimzi 1.2.0 itself removes users that are no longer declared',
    );
  });
});

test('a cluster name with 23 characters is short enough for Strimzi', () => {
  expect(() => declare({ clusterName: 'events-of-the-whole-sho' })).not.toThrow();
});

test('the operations report drains as automatic only with the Drain Cleaner', () => {
  const drain = (drainCleaner: boolean) =>
    PlannedWorkload.findFor(
      declare({
        operator: StrimziOperator.existing({ version: '1.2.0', watches: ['orders'], drainCleaner }),
      }).cluster,
    )!.mechanism.operations.find(({ name }) => name === 'safe drain')!.automation;
  expect([drain(true), drain(false)]).toEqual(['automatic', 'helper']);
});

describe('a patch', () => {
  test('of a spec is reported as a contradiction of the guarantees', () => {
    const { cluster, objects } = declare();
    cluster.object('Kafka', 'events').addJsonPatch(JsonPatch.replace('/spec/kafka/config/min.insync.replicas', '1'));
    expect(objects).toThrow(
      "Kafka events: spec.kafka.config['min.insync.replicas'] is patched, but it follows from config, and the rules check only that declaration (after the patch of Kafka events) [guarantees/contradiction]",
    );
  });

  test('of labels is accepted', () => {
    const { cluster, objects } = declare();
    cluster.object('Kafka', 'events').addJsonPatch(JsonPatch.add('/metadata/labels/team', 'a'));
    expect(objects).not.toThrow();
  });
});
