import { Duration, Testing } from 'cdk8s';
import { KafkaCluster, KafkaClusterProps, Metrics, Scrape } from '../../../src';

const image = 'registry.example.com/jmx-exporter-agent:1.6.0';

test('by default, there is a PodMonitor for the namespace monitoring and no dashboard, and the jar is in the root folder of the image', () => {
  expect(Metrics.jmxExporter({ image })._toRequest()).toEqual({
    image,
    jarPath: '/jmx_prometheus_javaagent.jar',
    scrape: { discovery: 'pod-monitor' },
    collectorNamespace: 'monitoring',
    dashboard: false,
  });
});

test('without an image, the agent comes from the published image of Strimzi', () => {
  expect(Metrics.jmxExporter()._toRequest()).toMatchObject({
    image: 'quay.io/strimzi/kafka:1.2.0-kafka-4.3.1',
    jarPath: '/opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar',
  });
});

test('declared options replace the defaults', () => {
  const scrape = Scrape.podMonitor({ labels: { release: 'prometheus' }, every: Duration.seconds(15) });
  expect(
    Metrics.jmxExporter({
      image,
      scrape,
      jarPath: '/opt/agents/jmx.jar',
      collectorNamespace: 'watch',
      dashboard: true,
      runbooks: 'https://wiki.example.com/kafka',
    })._toRequest(),
  ).toEqual({
    image,
    jarPath: '/opt/agents/jmx.jar',
    scrape: { discovery: 'pod-monitor', intervalSeconds: 15, labels: { release: 'prometheus' } },
    collectorNamespace: 'watch',
    dashboard: true,
    runbooks: 'https://wiki.example.com/kafka',
  });
  expect(Metrics.jmxExporter({ image, scrape: Scrape.annotations() })._toRequest().scrape).toEqual({
    discovery: 'annotations',
  });
});

test.each<[string, object, string]>([
  [
    'a jar path without an image',
    { image: undefined, jarPath: '/agent.jar' },
    "Metrics.jmxExporter: image: got none, expected an image with the exporter's agent\n  fix: image: 'registry.example.com/jmx-exporter-agent:1.6.0'\n  or:  remove jarPath",
  ],
  ['an empty image', { image: '' }, 'image: got an empty string'],
  [
    'a relative jar path',
    { jarPath: 'agent.jar' },
    "jarPath: got 'agent.jar', expected an absolute path of letters, digits, dots and hyphens\n  fix: jarPath: '/agent.jar'",
  ],
  ['a jar path with a space', { jarPath: '/my agent.jar' }, "jarPath: got '/my agent.jar'"],
  [
    'an invalid namespace',
    { collectorNamespace: 'Monitoring' },
    "collectorNamespace: got 'Monitoring', expected the name of a namespace\n  fix: collectorNamespace: 'monitoring'",
  ],
  ['an address of runbooks with a fragment', { runbooks: 'https://wiki.example.com/kafka#alerts' }, 'runbooks: got '],
  ['a path instead of an address of runbooks', { runbooks: 'docs/kafka/README.md' }, 'runbooks: got '],
])('%s is refused', (_, wrong, message) => {
  expect(() => Metrics.jmxExporter({ image, ...wrong })).toThrow(message);
});

test.each([0, 61, 0.5])(
  'a scrape interval of %d s is refused, because alerts need two scrapes in two minutes',
  (seconds) => {
    const every = Duration.millis(seconds * 1000);
    expect(() => Scrape.podMonitor({ every })).toThrow(
      `Scrape.podMonitor: every: got ${seconds} s, expected whole seconds from 1 to 60, because the alerts need two scrapes in two minutes\n  fix: every: Duration.`,
    );
  },
);

test('the hint for a mistyped metrics has the exporter that every system takes', () => {
  const props = { metrics: true } as unknown as KafkaClusterProps;

  expect(() => new KafkaCluster(Testing.chart(), 'events', props)).toThrow(/fix: metrics: Metrics\.ofSystem\(\)$/m);
});
