import { App, Chart, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { KafkaClusterProps, StrimziOperator, ValkeyCluster, ValkeyVersion } from '../../../../src';
import { Folders } from '../folders';
import { cloudNativePg, HELD, kafka, memory, postgres, SINGLE, valkey } from '../held-clusters';

const folders = new Folders();
afterAll(() => folders.remove());

const LABELLED = { pods: { labels: { team: 'shop' } } };
const SLOW_LOG = { config: { 'slowlog-max-len': '256' } };

function summary(before: object[], after: object[], ...words: string[]): string[] {
  const lines = folders
    .compare(before, after, ...words)
    .out.trimEnd()
    .split('\n');
  return [lines.at(-1)!, lines[0]];
}

function restarts(before: object[], after: object[]): string[] {
  const { findings } = JSON.parse(folders.compare(before, after, '--json').out);
  const restarting = findings.filter(({ restart }: any) => restart);
  return [...new Set<string>(restarting.map(({ object, restart }: any) => `${object.name} ${restart}`))].sort();
}

function strimzi(props: Partial<KafkaClusterProps>, hasClient = false): object[] {
  return kafka({ ...props, operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) }, (events) => {
    const topic = events.addTopic('orders', { partitions: 1 });
    if (hasClient) topic.grantProduce(new Deployment(Chart.of(events), 'web', { containers: [{ image: 'web' }] }));
  });
}

function deployment(image: string, spec: object): object[] {
  const template = { spec: { containers: [{ name: 'web', image }] } };
  return [{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec: { template, ...spec } }];
}

test.each<[string, object[], object[], string[]]>([
  ['a single server', postgres({}), postgres(LABELLED), ['db-server downtime']],
  ['a server with replicas', valkey({}), valkey(SLOW_LOG), ['cache-server rolling']],
  ['three brokers', kafka({}), kafka(LABELLED), ['events-broker rolling', 'events-controller rolling']],
  ['a switchover', cloudNativePg(memory(1)), cloudNativePg(memory(2)), ['db rolling']],
  [
    "an operator's only instance",
    cloudNativePg({ ...SINGLE, ...memory(1) }),
    cloudNativePg({ ...SINGLE, ...memory(2) }),
    ['db downtime'],
  ],
  [
    'a single broker on Strimzi',
    strimzi({ ...SINGLE, ...memory(2) }),
    strimzi({ ...SINGLE, ...memory(3) }),
    ['events downtime', 'events-broker downtime'], // max.connections follows the memory
  ],
  ['a grant on Strimzi, which changes the peers of a listener', strimzi({}), strimzi({}, true), []],
  [
    'its setting',
    strimzi(SINGLE),
    strimzi({ ...SINGLE, config: { 'queued.max.requests': '400' } }),
    ['events downtime'],
  ],
  ['a hold', postgres({}), postgres({ ...HELD, ...LABELLED }), ['db-server held']],
  ['a hold alone', postgres({}), postgres(HELD), []],
  ['the end of a hold', postgres(HELD), postgres({}), ['db-server downtime']],
  ["the end of an operator's hold", cloudNativePg(HELD), cloudNativePg({}), ['db rolling']],
])('the restart of %s', (_, before, after, expected) => {
  expect(restarts(before, after)).toEqual(expected);
});

test.each([
  [{ replicas: 1 }, 'rolling'],
  [{ replicas: 3, strategy: { type: 'Recreate' } }, 'downtime'],
  [{ replicas: 1, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }, 'downtime'],
  [{ replicas: 2, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }, 'rolling'],
])('a Deployment with %j has the restart %s', (spec, restart) => {
  expect(restarts(deployment('web:1', spec), deployment('web:2', spec))).toEqual([`web ${restart}`]);
});

test('the summary counts the workload, and not its ConfigMap', () => {
  expect(summary(valkey({}), valkey(SLOW_LOG))).toEqual(['1 rolling restart', 'can be applied']);
});

describe('--fail-on', () => {
  const CHANGES = {
    downtime: [postgres({}), postgres(LABELLED)],
    rolling: [valkey({}), valkey(SLOW_LOG)],
    held: [postgres({}), postgres({ ...HELD, ...LABELLED })],
  } as const;
  const exitCodes = (...words: string[]) =>
    Object.values(CHANGES).map(([before, after]) => folders.compare(before, after, ...words).exitCode);

  test('fails for downtime, or for each restart that is not held', () => {
    expect(exitCodes()).toEqual([0, 0, 0]);
    expect(exitCodes('--fail-on', 'downtime')).toEqual([1, 0, 0]);
    expect(exitCodes('--fail-on', 'restart')).toEqual([1, 1, 0]);
  });

  test('passes a restart that is let through', () => {
    expect(exitCodes('--fail-on', 'restart', '--allow', 'change/pod-template')).toEqual([0, 0, 0]);
  });

  test('names the reason in each format, also for a workload without data', () => {
    const spec = { strategy: { type: 'Recreate' } };
    const report = (...format: string[]) =>
      folders.compare(deployment('web:1', spec), deployment('web:2', spec), '--fail-on', 'downtime', ...format).out;
    expect(report()).toContain('must not be applied unchanged: downtime');
    expect(report('--markdown')).toMatch(/must not be applied unchanged: downtime\n\n\| class/);
    expect(report('--github')).toMatch(/^::error .*title=downtime/);
    expect(JSON.parse(report('--json'))).toMatchObject({ exitCode: 1, worst: 'rolling restart' });
  });

  test('refuses another value', () => {
    expect(folders.compare(...CHANGES.held, '--fail-on', 'outage')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('Write --fail-on downtime'),
    });
  });
});

test('a held single cache keeps its keys until the hold ends', () => {
  const [plain, held] = [valkey(SINGLE), valkey({ ...SINGLE, ...HELD, ...SLOW_LOG })];
  expect(summary(plain, held)[1]).toBe('can be applied');
  expect(summary(held, valkey({ ...SINGLE, ...SLOW_LOG }))[1]).toBe('must not be applied unchanged: destroys data');
});

describe('equal findings of several clusters', () => {
  /** Returns a cache for each team, with these lengths of the slow log. Their memory differs, and so their hashes. */
  function teams(lengths: number[]): object[] {
    return lengths.flatMap((length, index) => {
      const chart = new Chart(new App(), 'team', { namespace: `team-${index}` });
      new ValkeyCluster(chart, ['cache', 'sessions', 'queue'][index], {
        version: ValkeyVersion.V8,
        replicas: 3,
        maxConnections: 100,
        config: { 'slowlog-max-len': String(length) },
        ...memory(index + 1),
      });
      return Testing.synth(chart);
    });
  }
  const [before, after] = [teams([100, 100, 100]), teams([200, 200, 300])];

  test('are printed once with the list of clusters, and other values stay apart', () => {
    const { out } = folders.compare(before, after);
    expect(out.match(/^(StatefulSet|ConfigMap) [^(\n]*/gm)!.sort()).toEqual([
      'ConfigMap <cluster>-server of 2 clusters: team-0/cache, team-1/sessions',
      'ConfigMap team-2/queue-server ',
      'StatefulSet <cluster>-server of 3 clusters: team-0/cache, team-1/sessions, team-2/queue',
    ]);
    expect(out).toContain('\n3 rolling restart\n');
  });

  test('have one row in Markdown, and stay separate in JSON', () => {
    expect(folders.compare(before, after, '--markdown').out.match(/change\/pod-template/g)).toHaveLength(1);
    expect(folders.compare(before, after, '--json').out.match(/change\/pod-template/g)).toHaveLength(3);
  });

  test('stay separate if they fail, so that each has its file and line', () => {
    const { out } = folders.compare(before, after, '--fail-on', 'restart');
    expect(out.match(/^StatefulSet team-\d\/\w+-server \(.*all\.yaml:\d+\)$/gm)).toHaveLength(3);
  });
});
