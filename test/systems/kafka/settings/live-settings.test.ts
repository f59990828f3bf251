import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart, Size, Testing } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaClusterProps, KafkaVersion } from '../../../../src';
import { EXCLUDED_LIVE_SETTINGS, LIVE_SETTINGS } from '../../../../src/systems/kafka/settings/live-settings';
import { recorded } from '../scripts/member';

function declare(config?: Record<string, string>, props: Partial<KafkaClusterProps> = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  const cluster = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(100)),
    config,
    ...props,
  });
  const objects: any[] = Testing.synth(chart);
  const job = objects.find((o) => o.kind === 'Job' && o.metadata.name.startsWith('events-sync-'));
  return {
    cluster,
    jobName: job.metadata.name,
    environment: Object.fromEntries(job.spec.template.spec.containers[0].env.map((e: any) => [e.name, e.value])),
    members: objects.filter(
      (o) =>
        o.kind === 'StatefulSet' ||
        (o.kind === 'ConfigMap' && ['events-broker', 'events-controller'].includes(o.metadata.name)),
    ),
    properties: objects.find((o) => o.kind === 'ConfigMap' && o.metadata.name === 'events-broker').data[
      'server.properties'
    ],
  };
}

/** The settings that the library derives for a cluster of three brokers. */
const DERIVED = 'min.insync.replicas=2\nunclean.leader.election.enable=false\n';
const CONNECTIONS = 'max.connections=14848\n';

describe('the lists of dynamic settings', () => {
  /** Returns the settings with an update mode in a version of Kafka, recorded with recorded/UpdateModes.java. */
  const named = (version: string, mode: string) =>
    recorded(`${version}-update-modes`)
      .trim()
      .split('\n')
      .filter((line) => line.startsWith(`${mode} `))
      .map((line) => line.slice(mode.length + 1));
  const ours = [...LIVE_SETTINGS, ...Object.keys(EXCLUDED_LIVE_SETTINGS)];

  test('contain all cluster-wide dynamic settings of Kafka 4.4.0', () => {
    expect(named('4.4.0', 'cluster-wide')).toHaveLength(73);
    expect([...ours].sort()).toEqual(named('4.4.0', 'cluster-wide'));
  });

  test.each(['4.2.0', '4.3.1'])('contain those of Kafka %s, and none that are dynamic per broker there', (version) => {
    expect(ours).toEqual(expect.arrayContaining(named(version, 'cluster-wide')));
    expect(ours.filter((key) => named(version, 'per-broker').includes(key))).toEqual([]);
  });

  test('contain no secrets among the settings that the Job applies', () => {
    expect(LIVE_SETTINGS.filter((key) => /^(ssl|sasl|config\.providers)|password|secret|jaas/.test(key))).toEqual([]);
  });

  test('match the list in docs/kafka/changes.md', () => {
    const page = readFileSync(join(__dirname, '../../../../docs/kafka/changes.md'), 'utf8');
    const [, live] = /applied live:\n\n```\n([^`]*)```/.exec(page)!;
    expect(live.trim().split(/\s+/)).toEqual(LIVE_SETTINGS);
  });
});

describe('a dynamic setting', () => {
  test('changes only the Job that applies it, so no member restarts', () => {
    const [day, week] = ['86400000', '604800000'].map((ms) =>
      declare({ 'log.retention.ms': ms, 'group.initial.rebalance.delay.ms': '0' }),
    );
    expect(day.members).toHaveLength(3);
    expect(day.members).toEqual(week.members);
    expect(day.jobName).not.toBe(week.jobName);
    expect(day.environment.SETTINGS).toBe(`${DERIVED}log.retention.ms=86400000\n${CONNECTIONS}`);
  });

  test('is in the plan with all other settings, because some renderers separate them on their own', () => {
    const { cluster, properties } = declare({ 'log.retention.ms': '86400000' });
    expect(cluster._plan.components[1].settings).toHaveProperty(['log.retention.ms'], '86400000');
    expect(properties).not.toContain('log.retention.ms');
  });

  test('is passed to the Job unchanged, with commas and spaces', () => {
    const { environment } = declare({
      'max.connections.per.ip.overrides': 'host a:10, b:20',
      'log.cleanup.policy': 'compact,delete',
    });
    expect(environment.SETTINGS).toBe(
      `${DERIVED}log.cleanup.policy=compact,delete\n${CONNECTIONS}max.connections.per.ip.overrides=host a:10, b:20\n`,
    );
  });
});

test.each(['num.io.threads', 'log.cleaner.threads', 'metric.reporters', 'log.retention.hours'])(
  '%s is written into server.properties and not passed to the Job',
  (key) => {
    const { environment, properties, members } = declare({ [key]: '4' });
    expect(properties).toContain(`${key}=4\n`);
    expect(environment.SETTINGS).toBe(DERIVED + CONNECTIONS);
    expect(members).not.toEqual(declare().members);
  },
);

test('min.insync.replicas is in server.properties and in the Job, because a cluster-wide value overrides the file', () => {
  const { environment, properties } = declare(
    { 'min.insync.replicas': '3', 'default.replication.factor': '5', 'offsets.topic.replication.factor': '5' },
    { replicas: 5 },
  );
  expect(properties).toContain('min.insync.replicas=3\n');
  expect(environment.SETTINGS).toBe(`min.insync.replicas=3\nunclean.leader.election.enable=false\n${CONNECTIONS}`);
});

test('the Job is also rendered without declared settings', () => {
  expect(declare().environment.SETTINGS).toBe(DERIVED + CONNECTIONS);
  expect(declare().cluster._plan.tasks.find((task) => task.name === 'config')).toMatchObject({
    exclusive: true,
    fatalExitCodes: [3],
  });
});

test.each(['SETTINGS', 'BROKERS', 'CURRENT_FILE', 'CURRENT_TASK'])(
  "pods.environment can't override %s of the Job",
  (name) => {
    expect(() => declare(undefined, { pods: { environment: { [name]: 'log.retention.ms=1' } } })).toThrow(
      `environment variable ${name} of task`,
    );
  },
);
