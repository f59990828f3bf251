import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Size, Testing } from 'cdk8s';
import { alertsMarkdown } from '../../../../build/alerts-md';
import { DataStorage, KafkaAuthentication, KafkaCluster, KafkaVersion } from '../../../../src';
import { RULES } from '../../../../src/core/guarantees/rules';
import { ALERTS, alerts, MonitoredCluster } from '../../../../src/systems/kafka/monitoring/alerts';
import {
  CERTIFICATE_END,
  CERTIFICATE_START,
  CLUSTER_LABEL,
  EXPORTED_METRICS,
} from '../../../../src/systems/kafka/monitoring/metrics';
import { dashboard } from '../../../../src/systems/kafka/monitoring/panels';

const docs = join(__dirname, '../../../../docs');
const RUNBOOKS = readFileSync(join(docs, 'runbooks/kafka.md'), 'utf8');
const EVENTS: MonitoredCluster = {
  name: 'events',
  namespaceName: 'orders',
  claimPrefix: 'data-events-',
  components: [
    { component: 'controller', replicas: 3, persistent: true },
    { component: 'broker', replicas: 6, persistent: true },
  ],
};
const all = alerts(EVENTS);

/** Returns the names of the series in an expression, without the label of the cluster. */
function series(expression: string): string[] {
  return [...expression.matchAll(/\b(kafka|kubelet|certmanager|kube_job)_\w+/g)]
    .map(([name]) => name)
    .filter((name) => name !== CLUSTER_LABEL);
}

const EXPRESSIONS: [string, string][] = [
  ...all.map(({ name, expression }): [string, string] => [name, expression]),
  ...dashboard(EVENTS).panels.flatMap(({ title, queries }) =>
    queries.map(({ expression }): [string, string] => [`panel ${title}`, expression]),
  ),
];

describe.each(EXPRESSIONS)('%s', (_, expression) => {
  test("uses only series of the exporter's rules, the kubelet, cert-manager or kube-state-metrics", () => {
    const known = [
      ...EXPORTED_METRICS.map(({ name }) => name),
      'kubelet_volume_stats_available_bytes',
      'kubelet_volume_stats_capacity_bytes',
      CERTIFICATE_START,
      CERTIFICATE_END,
      'certmanager_certificate_renewal_timestamp_seconds',
      'kube_job_failed',
    ];
    expect(series(expression).filter((name) => !known.includes(name))).toEqual([]);
    expect(series(expression)).not.toEqual([]);
  });

  test('selects only the series of this cluster', () => {
    expect(series(expression)).toHaveLength(
      expression.split(
        /kafka_cluster="orders\/events"|namespace="orders", (?:persistentvolumeclaim=~"data-events-|name=~"events-|job_name=~"events-)/,
      ).length - 1,
    );
  });
});

describe.each(all)('$name', ({ name, rule, runbook, summary, forSeconds }) => {
  test('refers to an existing rule', () => expect(RULES.map(({ id }) => id)).toContain(rule));

  test('has a section in docs/runbooks/kafka.md with the meaning and numbered steps', () => {
    expect(runbook).toMatch(new RegExp(`/docs/runbooks/kafka\\.md#${name.toLowerCase()}$`));
    // Alerts with the same steps have adjacent headings.
    const section = new RegExp(`^### ${name}\n\n(?:### .*\n\n)*([^#][^]*?)^#`, 'm').exec(RUNBOOKS)?.[1];
    expect(section).toMatch(/^[A-Z][^]*\n1\. /);
  });

  test('has a summary of one line, and a delay in whole minutes', () => {
    expect(summary).toMatch(/^\S.{19,200}$/);
    expect(forSeconds % 60).toBe(0);
  });
});

test('every runbook of the cluster in docs/runbooks/kafka.md belongs to an alert', () => {
  const [ofCluster] = RUNBOOKS.split('\n## Consumer lag\n');
  expect(ofCluster.match(/(?<=^### ).*$/gm)!.sort()).toEqual(ALERTS.map(({ name }) => name).sort());
});

test('alerts that must not fire during maintenance have a delay that is longer than the longest grace period', () => {
  const cluster = new KafkaCluster(new Chart(new App(), 'c', { namespace: 'orders' }), 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(100)),
  });
  const longest = Math.max(...cluster._plan.components.map(({ termination }) => termination!.gracePeriodSeconds));
  for (const name of ['KafkaUnderReplicated', 'KafkaBrokersFenced', 'KafkaMembersSilent']) {
    expect([name, all.find((alert) => alert.name === name)!.forSeconds > longest]).toEqual([name, true]);
  }
});

test('docs/reference/kafka-alerts.md is up to date (npm run generate updates it)', () => {
  expect(readFileSync(join(docs, 'reference/kafka-alerts.md'), 'utf8')).toBe(alertsMarkdown());
});

test('each threshold has a reason', () => {
  expect(ALERTS.filter(({ why }) => why.length < 30).map(({ name }) => name)).toEqual([]);
});

test('KafkaMembersSilent fires if fewer members than declared export metrics', () => {
  expect(all.find(({ name }) => name === 'KafkaMembersSilent')!.expression).toMatch(/ < 9$/);
});

test('alerts on free disk space select only the claims of components with persistent volumes', () => {
  const claims = (components: MonitoredCluster['components']) =>
    alerts({ ...EVENTS, components })
      .filter(({ expression }) => expression.includes('kubelet_'))
      .map(({ expression }) => /"data-[^"]*"/.exec(expression)![0]);
  const [controllers, brokers] = EVENTS.components;
  expect(claims([controllers, { ...brokers, persistent: false }])).toEqual([
    '"data-events-(controller)-[0-9]+"',
    '"data-events-(controller)-[0-9]+"',
  ]);
  expect(claims([{ ...brokers, persistent: false }])).toEqual([]);
});

test('the address of the runbooks can be replaced', () => {
  expect(alerts(EVENTS, 'https://wiki.example.com/kafka')[0].runbook).toBe(
    'https://wiki.example.com/kafka#kafkaactivecontroller',
  );
});

test('KafkaJobFailed matches every Job of a cluster, and none of another one', () => {
  const chart = new Chart(new App(), 'c', { namespace: 'orders' });
  for (const name of ['events', 'events-eu']) {
    const kafka = new KafkaCluster(chart, name, {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(1)),
    });
    kafka.addTopic('orders', { partitions: 1 });
    kafka.addUser('report', { authentication: KafkaAuthentication.scram() });
  }
  const jobs: string[] = Testing.synth(chart)
    .filter(({ kind }: any) => kind === 'Job')
    .map(({ metadata }: any) => metadata.name);
  const pattern = /job_name=~"([^"]+)"/.exec(all.find(({ name }) => name === 'KafkaJobFailed')!.expression)![1];
  const matched = jobs.filter((name) => new RegExp(`^(?:${pattern})$`).test(name));
  expect(matched).toEqual(jobs.filter((name) => !name.startsWith('events-eu-')));
  expect(matched).toHaveLength(jobs.length / 2);
});
