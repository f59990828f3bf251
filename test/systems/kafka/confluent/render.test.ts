import { Size } from 'cdk8s';
import { declare, variablesOf } from './declare';
import { DataStorage, KafkaVersion, Metrics, Platform, Risk, Rule } from '../../../../src';
import { deriveClusterId } from '../../../../src/systems/kafka/identity';

describe('the Job', () => {
  const { cluster, brokers, controllers, job, object, objects } = declare();
  cluster.addUser('shop').allowConsume('orders', 'shop');
  cluster.revoke('User:CN=former,OU=events,O=orders');

  test('sets ACLs and settings, and leaves features and partitions alone', () => {
    expect(job().spec.containers[0].command.slice(2)).toEqual(['users', 'config', 'record']);
    expect(variablesOf(job()).REVOKED).toContain('CN=former');
  });

  test("connects to the operator's internal listener, under a name in the brokers' certificate", () => {
    const [host, port] = variablesOf(job()).BOOTSTRAP!.split(':');
    expect(port).toBe('9071');
    expect(object('Certificate', 'events-broker').spec.dnsNames).toEqual(
      expect.arrayContaining([host, '*.events-broker.orders.svc.cluster.local']),
    );
    const {
      from: [{ podSelector }],
      ports,
    } = object('NetworkPolicy', 'events').spec.ingress[1];
    expect(job().metadata.labels).toMatchObject(podSelector.matchLabels);
    expect(ports).toEqual([{ port: 9071, protocol: 'TCP' }]);
  });

  test('is a super user of brokers and controllers', () => {
    const { secretName } = job().spec.volumes.find(({ name }: { name: string }) => name === 'admin-tls').secret;
    const { commonName, subject } = objects().find(
      ({ kind, spec }) => kind === 'Certificate' && spec.secretName === secretName,
    ).spec;
    for (const { spec } of [brokers(), controllers()]) {
      expect(spec.authorization.superUsers).toContain(`User:CN=${commonName},O=${subject.organizations[0]}`);
    }
  });

  test('finds its ServiceAccount and its scripts', () => {
    const { serviceAccountName, volumes } = job().spec;
    expect(object('ServiceAccount', serviceAccountName)).toBeDefined();
    const { data } = object('ConfigMap', volumes.find(({ name }: { name: string }) => name === 'files').configMap.name);
    expect(Object.keys(data)).toEqual([
      'acl-calls.awk',
      'acls.sh',
      'bulk-task.sh',
      'config.sh',
      'initialized.sh',
      'kafka-member.sh',
      'kafka-task.sh',
      'live-settings.txt',
      'member.sh',
      'openssl-api.sh',
      'record.sh',
      'replace-jobs.sh',
      'task.sh',
      'tasks.sh',
      'users.sh',
    ]);
  });
});

test("the Service for clients selects the brokers' pods, and not those of controllers", () => {
  const { brokers, controllers, object } = declare();
  const { selector, ports } = object('Service', 'events').spec;
  expect(brokers().spec.podTemplate.labels).toMatchObject(selector);
  expect(controllers().spec.podTemplate.labels).not.toMatchObject(selector);
  expect(ports).toEqual([{ name: 'clients', port: 9092, protocol: 'TCP', targetPort: 9092 }]);
});

test.each([
  [{ version: KafkaVersion.V4_2_0 }, 'docker.io', '8.2.0', '4.2.0'],
  [{ imageRegistry: 'mirror.example.com/hub' }, 'mirror.example.com/hub', '8.3.0', '4.3.1'],
  [{ image: 'mirror.example.com:5000/confluentinc/cp-server:8.3.2' }, 'mirror.example.com:5000', '8.3.2', '4.3.1'],
])('the images of %j', (props, registry, platform, kafka) => {
  const { brokers, controllers, job } = declare(props);
  const image = {
    application: `${registry}/confluentinc/cp-server:${platform}`,
    init: `${registry}/confluentinc/confluent-init-container:3.4.0`,
  };
  expect([brokers().spec.image, controllers().spec.image]).toEqual([image, image]);
  expect(job().spec.containers[0].image).toBe(`${registry}/apache/kafka:${kafka}`);
});

test('a plaintext cluster has no listeners, certificates or authorizer', () => {
  const acceptedRisks = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
    Risk.accept(rule, 'a cluster for tests'),
  );
  const { brokers, controllers, object } = declare({ plaintext: true, acceptedRisks });
  for (const { spec } of [brokers(), controllers()]) expect(JSON.stringify(spec)).not.toMatch(/tls|authoriz|listener/i);
  expect(object('KafkaRestClass', 'events').spec.kafkaRest).toEqual({
    endpoint: 'http://events-broker.orders.svc.cluster.local:8090',
  });
});

test('without zones there are no racks, and nothing may read nodes', () => {
  const { brokers, objects } = declare({ platform: Platform.onPrem({ kubernetesVersion: '1.34' }), guarantees: {} });
  expect(brokers().spec.rackAssignment).toBeUndefined();
  expect(objects().filter(({ kind, metadata }) => /Role/.test(kind) && metadata.name !== 'events-sync')).toEqual([]);
});

test('GitOps tools may delete the members only if volumes are not retained', () => {
  const guarantees = { keepsAcknowledgedWrites: false };
  const pruning = (retain: boolean) =>
    declare({ storage: DataStorage.persistent(Size.gibibytes(10), { retain }), guarantees }).brokers().metadata
      .annotations['kustomize.toolkit.fluxcd.io/prune'];
  expect([pruning(true), pruning(false)]).toEqual(['disabled', undefined]);
});

test('the cluster ID is the declared or the derived one, but never a derived one that begins with a hyphen', () => {
  expect(declare().controllers().spec.clusterID).toBe(deriveClusterId('orders', 'events'));
  expect(declare({ clusterId: '-bcdefghijklmnopqrstuA' }).controllers().spec.clusterID).toBe('-bcdefghijklmnopqrstuA');
  const clusterName = Array.from({ length: 1000 }, (_, i) => `c${i}`).find((name) =>
    deriveClusterId('orders', name).startsWith('-'),
  )!;
  expect(declare({ clusterName }).object('KRaftController', `${clusterName}-controller`).spec.clusterID).toBe(
    `_${deriveClusterId('orders', clusterName).slice(1)}`,
  );
});

test('settings and the speed of rebalances reach brokers and controllers', () => {
  const { brokers, controllers } = declare({
    config: { 'log.retention.ms': '1000' },
    rebalance: { bytesPerSecond: 5_000_000 },
  });
  for (const { spec } of [brokers(), controllers()]) {
    expect(spec.configOverrides.server).toEqual(
      expect.arrayContaining(['log.retention.ms=1000', 'confluent.balancer.throttle.bytes.per.second=5000000']),
    );
  }
});

test('additions to pods become fields of the CRD', () => {
  const { spec } = declare({
    pods: {
      nodeSelector: { pool: 'kafka' },
      imagePullSecrets: ['mirror'],
      environment: { TZ: 'UTC' },
      labels: { team: 'shop' },
    },
  }).brokers();
  expect(spec.image.pullSecretRef).toEqual(['mirror']);
  expect(spec.podTemplate).toMatchObject({
    envVars: [
      { name: 'BASH_ENV' },
      { name: 'CDK8S_DATA_BROKERS', value: 'events-broker.orders.svc:9071' },
      { name: 'CDK8S_DATA_FUNCTIONS' },
      { name: 'TZ', value: 'UTC' },
    ],
    labels: { team: 'shop' },
  });
  const [{ matchExpressions }] =
    spec.podTemplate.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms;
  expect(matchExpressions.map(({ key }: { key: string }) => key)).toEqual(['topology.kubernetes.io/zone', 'pool']);
});

test("metrics come from the operator's exporter, and alerts select its claims", () => {
  const { brokers, object } = declare({ metrics: Metrics.jmxExporter() });
  expect(brokers().spec.metrics.prometheus.rules).toContainEqual(
    expect.objectContaining({
      name: 'kafka_server_replicamanager_underreplicatedpartitions',
      labels: { kafka_cluster: 'orders/events' },
    }),
  );
  expect(object('PodMonitor', 'events').spec.podMetricsEndpoints[0].port).toBe('prometheus');
  expect(object('NetworkPolicy', 'events').spec.ingress[2].ports).toEqual([{ port: 7778, protocol: 'TCP' }]);
  expect(JSON.stringify(object('PrometheusRule', 'events'))).toContain('data0-events-(controller|broker)-[0-9]+');
});
