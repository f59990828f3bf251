import { readFileSync } from 'fs';
import { join } from 'path';
import { Duration } from 'cdk8s';
import { parse } from 'yaml';
import { synth } from './declare';
import { Failure, Metrics } from '../../../src';
import { ExporterRule } from '../../../src/core/metrics/jmx-exporter';

const metrics = Metrics.jmxExporter();
const { find, container, pod, processor } = synth({
  props: { metrics, parallelism: 6 },
  options: { threadsPerPod: 2 },
});
const rules: ExporterRule[] = parse(find('ConfigMap').data['jmx-exporter.yaml']).rules;
const { alerts } = processor._plan.monitoring!;
const manual = readFileSync(join(__dirname, '../../../docs/runbooks/kafka-streams.md'), 'utf8');

test('the program loads the agent that an init container copies, with rules beside its settings', () => {
  const variable = (name: string) => container.env.find((one: { name: string }) => one.name === name).value;
  const rulesFile = variable('KAFKA_STREAMS_CONFIG').replace('streams.properties', 'jmx-exporter.yaml');
  expect(variable('JAVA_TOOL_OPTIONS')).toBe(
    `-Xmx2048m -XX:+ExitOnOutOfMemoryError -javaagent:${pod.initContainers.at(-2).command.at(-1)}=9404:${rulesFile}`,
  );
});

test('only Prometheus may connect to the exporter', () => {
  expect(find('PodMonitor', 'totals').spec.podMetricsEndpoints).toEqual([{ port: 'metrics' }]);
  expect(find('NetworkPolicy').spec.ingress).toEqual([
    {
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'monitoring' } } }],
      ports: [{ port: 9404, protocol: 'TCP' }],
    },
  ]);
});

test('metrics change no setting, so the pods keep their tasks when they are added', () => {
  const guarantees = { survives: Failure.ZONE };
  expect(synth({ props: { guarantees, metrics } }).settings).toEqual(synth({ props: { guarantees } }).settings);
});

// The files list attributes of the MBeans of a running Counts.java, as the JMX exporter 1.0.1 passes them to its rules.
test.each(['3.9.2', '4.3.1'])('each rule matches attributes of one type of MBean in Kafka Streams %s', (version) => {
  const attributes = readFileSync(join(__dirname, `recorded/${version}-attributes.txt`), 'utf8')
    .trim()
    .split('\n');
  for (const { name, pattern } of rules) {
    const kinds = attributes
      .filter((one) => new RegExp(pattern).test(`${one}: 1`))
      .map((one) => one.replace(/, .*<>/, ' '));
    expect([name, new Set(kinds).size]).toEqual([name, 1]);
  }
});

test('labels have names that Prometheus accepts', () => {
  expect(rules.flatMap(({ labels }) => Object.keys(labels)).filter((name) => !/^[a-z_]+$/.test(name))).toEqual([]);
});

test('the alerts count the threads of all pods', () => {
  const alive = '(sum(kafka_streams_alive_threads{stream_processor="shop/totals"}) or vector(0))';
  expect(alerts.slice(0, 2).map(({ expression }) => expression)).toEqual([`${alive} == 0`, `${alive} < 6`]);
});

test('the manual names each metric and has a runbook for each alert', () => {
  expect(new Set(manual.match(/kafka_streams_\w+/g))).toEqual(new Set(rules.map(({ name }) => name)));
  const all = [{ maxLag: Duration.minutes(5) }, { suspended: true }].flatMap(
    (props) => synth({ props: { metrics, ...props } }).processor._plan.monitoring!.alerts,
  );
  expect(manual.match(/(?<=^## )(KafkaStreams|Stream)\w+$/gm)).toEqual(all.map(({ name }) => name));
});
