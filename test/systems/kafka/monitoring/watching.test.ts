import { App, Chart, Size, Testing } from 'cdk8s';
import {
  DataCluster,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaExternalAccess,
  KafkaVersion,
  Metrics,
  Risk,
  Rule,
  Scrape,
} from '../../../../src';
import { LogEngine } from '../../../fixtures/log-engine';
import { filesOf, structuralFindings } from '../../../render/builtin/structure';

const metrics = Metrics.jmxExporter({ image: 'registry.example.com/jmx-exporter-agent:1.6.0' });
const storage = DataStorage.persistent(Size.gibibytes(1));

function synth(more: Partial<KafkaClusterProps> = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, ...more });
  const objects: any[] = Testing.synth(chart);
  return {
    objects,
    find: (kind: string, name: string) => objects.find((o) => o.kind === kind && o.metadata.name === name),
  };
}

const main = (set: any) => set.spec.template.spec.containers[0];

describe.each(['events-broker', 'events-controller'])('%s', (name) => {
  const plain = synth().find('StatefulSet', name);
  const watched = synth({ metrics }).find('StatefulSet', name);

  test('serves metrics on a separate port', () => {
    expect(main(watched).ports).toContainEqual({ name: 'metrics', containerPort: 9404, protocol: 'TCP' });
  });

  test('starts with the agent, but without an environment variable that would load it into tools', () => {
    expect(main(watched).command).toEqual(['bash', '/run/member/files/start-watched.sh', ...main(plain).command]);
    const variables = Object.fromEntries(main(watched).env.map((e: any) => [e.name, e.value]));
    expect(variables).toMatchObject({ METRICS_AGENT: '/opt/jmx-exporter/agent.jar', METRICS_PORT: '9404' });
    expect(JSON.stringify(variables)).not.toContain('javaagent');
  });

  test('loads the agent from the volume to which an init container copies it', () => {
    const { initContainers } = watched.spec.template.spec;
    expect(initContainers[1].command).toEqual([
      'cp',
      '-f',
      '/jmx_prometheus_javaagent.jar',
      '/opt/jmx-exporter/agent.jar',
    ]);
    expect(initContainers[1].image).toBe('registry.example.com/jmx-exporter-agent:1.6.0');
  });

  test('has the same probes, preStop hook, resources and grace period as without metrics', () => {
    for (const part of ['readinessProbe', 'livenessProbe', 'lifecycle', 'resources']) {
      expect(main(watched)[part]).toEqual(main(plain)[part]);
    }
    expect(watched.spec.template.spec.terminationGracePeriodSeconds).toBe(
      plain.spec.template.spec.terminationGracePeriodSeconds,
    );
  });

  test("has a file with the exporter's rules, which contain the name of its cluster", () => {
    const { objects, find } = synth({ metrics });
    expect(filesOf(objects, find('StatefulSet', name))['jmx-exporter.yaml']).toContain(
      'kafka_cluster: "orders/events"',
    );
  });

  test('admits the monitoring namespace only to the metrics port', () => {
    const rules = synth({ metrics: Metrics.jmxExporter({ image: 'x', collectorNamespace: 'watch' }) }).find(
      'NetworkPolicy',
      name,
    ).spec.ingress;
    expect(rules.filter((rule: any) => JSON.stringify(rule.from).includes('namespaceSelector'))).toEqual([
      {
        from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'watch' } } }],
        ports: [{ port: 9404, protocol: 'TCP' }],
      },
    ]);
  });
});

test('without metrics, the manifests contain nothing for monitoring', () => {
  expect(JSON.stringify(synth().objects)).not.toMatch(/9404|metrics|javaagent|jmx-exporter|monitoring/i);
});

test('with metrics, only the monitoring objects are added', () => {
  const names = ({ objects }: { objects: any[] }) => objects.map((o) => `${o.kind} ${o.metadata.name}`);
  const dashboard = Metrics.jmxExporter({ image: 'x', dashboard: true });
  const before = names(synth());
  expect(names(synth({ metrics: dashboard })).filter((name) => !before.includes(name))).toEqual([
    'PodMonitor events',
    'PrometheusRule events',
    'ConfigMap events-dashboard',
  ]);
  expect(names(synth({ metrics })).filter((name) => !before.includes(name))).toEqual([
    'PodMonitor events',
    'PrometheusRule events',
  ]);
  const annotations = Metrics.jmxExporter({ image: 'x', scrape: Scrape.annotations() });
  expect(names(synth({ metrics: annotations })).filter((name) => !before.includes(name))).toEqual([
    'ConfigMap events-alerts',
  ]);
});

test.each<[string, Metrics]>([
  ['a PodMonitor', Metrics.jmxExporter({ image: 'x', dashboard: true })],
  ['annotations', Metrics.jmxExporter({ image: 'x', scrape: Scrape.annotations() })],
])('metrics with %s render valid objects', (_, how) => {
  const secrets = ['broker', 'controller', 'admin'].map((name) => `events-${name}-tls`);
  expect(structuralFindings(synth({ metrics: how }).objects, { externalSecrets: secrets })).toEqual([]);
});

test('with external access, brokers start with the agent and their usual start script', () => {
  const externalAccess = KafkaExternalAccess.nodePort({ bootstrapHost: 'kafka.example.com', firstNodePort: 30010 });
  const { command } = main(synth({ metrics, externalAccess }).find('StatefulSet', 'events-broker'));
  expect(command).toEqual([
    'bash',
    '/run/member/files/start-watched.sh',
    ...main(synth({ externalAccess }).find('StatefulSet', 'events-broker')).command,
  ]);
  expect(command.at(-1)).toBe('/run/member/files/external.sh');
});

test('the alerts also cover combined brokers and controllers', () => {
  const { find } = synth({
    metrics,
    combined: true,
    acceptedRisks: [Risk.accept(Rule.QUORUM_DEDICATED, 'a small test cluster')],
  });
  const rules = find('PrometheusRule', 'events').spec.groups[0].rules;
  expect(rules.find(({ alert }: any) => alert === 'KafkaMembersSilent').expr).toMatch(/ < 3$/);
  expect(rules.find(({ alert }: any) => alert === 'KafkaVolumeFull').expr).toContain('"data-events-(broker)-[0-9]+"');
});

test('with ephemeral storage, alerts on volumes cover only the controllers', () => {
  const { find } = synth({
    metrics,
    storage: DataStorage.ephemeral(Size.gibibytes(1)),
    guarantees: { survives: Failure.NODE, keepsAcknowledgedWrites: false },
  });
  expect(JSON.stringify(find('PrometheusRule', 'events'))).toContain('data-events-(controller)-[0-9]+');
});

test.each([
  [undefined, 'quay.io'],
  ['registry.example.com/mirror', 'registry.example.com/mirror'],
])('with imageRegistry %s, the default image of the agent comes from %s', (imageRegistry, registry) => {
  const { find } = synth({ metrics: Metrics.jmxExporter(), imageRegistry });
  const { initContainers } = find('StatefulSet', 'events-broker').spec.template.spec;
  expect(initContainers.find(({ name }: any) => name === 'jmx-exporter').image).toBe(
    `${registry}/strimzi/kafka:1.2.0-kafka-4.3.1`,
  );
});

test('an invalid image name is refused when the cluster is created', () => {
  expect(() => synth({ metrics: Metrics.jmxExporter({ image: 'Registry/UPPER' }) })).toThrow(
    "shop/events: metrics.image: got the image 'Registry/UPPER'",
  );
});

test('metrics of an engine without an exporter are refused', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  expect(() => new DataCluster(chart, 'journal', { engine: new LogEngine(), replicas: 3, storage, metrics })).toThrow(
    'shop/journal: metrics: got metrics of log, expected none, because its engine supports no metrics exporter\n  fix: remove metrics, and monitor the cluster by other means',
  );
});
