import { resolve } from 'node:path';
import { Member } from './member';
import { Platform } from '../../../../src';
import { configTask } from '../../../../src/systems/kafka/settings/live-settings';

const PLAYED = resolve(__dirname, 'played/kafka.cjs');

/** The settings that the library derives for a cluster of three brokers. */
const DERIVED = 'min.insync.replicas=2\nunclean.leader.election.enable=false\n';

let job: Member;
beforeEach(() => {
  job = new Member('broker', 0, {
    BOOTSTRAP: 'events-broker.orders.svc:9091',
    WAIT_SECONDS: '0',
    PAUSE_SECONDS: '0.1',
  });
});
afterEach(() => job.remove());

/** `found`: the existing cluster-wide settings. */
function config(
  found: Record<string, string>,
  declared: string[] = [],
  more: { state?: object; env?: Record<string, string> } = {},
) {
  job.write('state', JSON.stringify({ cluster: found, ...more.state }));
  job.command('kafka/bin/kafka-configs.sh', {
    run: `exec '${process.execPath}' '${PLAYED}' '${job.path('state')}' "\${0##*/}" "$@"`,
  });
  const outcome = run(declared, more.env);
  return { ...outcome, cluster: JSON.parse(job.read('state')).cluster as Record<string, string> };
}
function run(declared: string[], more: Record<string, string> = {}) {
  const { files } = configTask(
    { name: 'events', namespaceName: 'orders', image: 'kafka', plaintext: false, site: Platform.onPrem()._toSite() },
    {},
  );
  job.write('files/live-settings.txt', files.find(({ name }) => name === 'live-settings.txt')!.content);
  return job.script('config', { SETTINGS: DERIVED + declared.map((line) => `${line}\n`).join(''), ...more });
}
const looks = () => job.calls().filter((call) => call.includes('--describe'));
const changes = () => job.calls().filter((call) => call.includes('--alter'));

test('without declared or existing settings, the task ends after one call', () => {
  const { code, cluster } = config({});
  expect(code).toBe(0);
  expect(cluster).toEqual({});
  expect(job.calls()).toHaveLength(1);
});

test('settings with the declared values are not touched, including the min.insync.replicas that Kafka itself sets cluster-wide', () => {
  const found = { 'min.insync.replicas': '2', 'log.retention.ms': '1000', 'log.cleanup.policy': 'compact,delete' };
  const { code, cluster } = config(found, ['log.cleanup.policy=compact,delete', 'log.retention.ms=1000']);
  expect(code).toBe(0);
  expect(cluster).toEqual(found);
  expect(job.calls()).toHaveLength(1);
});

test('two calls are enough: different values are set, and settings that are not declared are reset to the default', () => {
  const found = {
    'min.insync.replicas': '2',
    'log.retention.ms': '1000',
    'message.max.bytes': '9',
    'compression.type': 'lz4',
    'max.connections': '5',
  };
  const { code, cluster } = config(found, ['log.retention.ms=2000', 'max.connections=5']);
  expect(code).toBe(0);
  expect(cluster).toEqual({ 'min.insync.replicas': '2', 'log.retention.ms': '2000', 'max.connections': '5' });
  expect([looks(), changes()].map((calls) => calls.length)).toEqual([1, 1]);
  expect(changes()[0]).toContain('--entity-type brokers --entity-default --add-config-file');
});

test.each([
  'max.connections.per.ip.overrides=host a:10, b:20',
  'log.cleanup.policy=compact,delete',
  'compression.type=',
  'compression.type=a\\b=c #d',
  'compression.type=a=',
  'message.max.bytes=5 ',
])('a value is set exactly as declared, and the next run changes nothing: %j', (line) => {
  const [key, ...value] = line.split('=');
  expect(config({}, [line]).cluster).toEqual({ [key]: value.join('=') });
  expect(config({ [key]: value.join('=') }, [line]).code).toBe(0);
  expect(changes()).toHaveLength(1);
});

test('other settings that are not declared stay, and the output lists them', () => {
  const found = { 'leader.replication.throttled.rate': '1000', 'num.io.threads': '16', 'our.reporter.url': 'http://x' };
  const { code, out, cluster } = config(found);
  expect(code).toBe(0);
  expect(cluster).toEqual(found);
  expect(out).toContain('not declared, and unchanged: num.io.threads=16');
  expect(changes()).toEqual([]);
});

describe('a cluster-wide value that overrides the files of the members', () => {
  test('is set to the declared value for min.insync.replicas, with a message', () => {
    const { code, out, cluster } = config({ 'min.insync.replicas': '1' });
    expect(code).toBe(0);
    expect(out).toContain('min.insync.replicas is 1 cluster-wide, but 2 is declared');
    expect(cluster).toEqual({ 'min.insync.replicas': '2' });
  });

  test('is set to false for unclean.leader.election.enable', () => {
    expect(config({ 'unclean.leader.election.enable': 'true' }).cluster).toEqual({
      'unclean.leader.election.enable': 'false',
    });
  });
});

test("a value that Kafka refuses fails the task permanently, with Kafka's message and without any change", () => {
  const { code, out, cluster } = config({ 'message.max.bytes': '9' }, ['log.retention.ms=x', 'max.connections=5'], {
    state: { refuses: 'log.retention.ms' },
  });
  expect(code).toBe(3);
  expect(out).toContain('refused: by Kafka, nothing was changed: Invalid value for configuration log.retention.ms');
  expect(cluster).toEqual({ 'message.max.bytes': '9' });
  expect(changes()).toHaveLength(1);
});

test('a setting that was removed in the meantime is not a permanent error, so the task tries again', () => {
  const words = 'org.apache.kafka.common.errors.InvalidConfigurationException: Invalid config(s): message.max.bytes';
  job.command(
    'kafka/bin/kafka-configs.sh',
    {
      when: '--describe',
      out: 'Default configs for brokers in the cluster are:\n  message.max.bytes=9 sensitive=false synonyms={}\n',
    },
    { err: `Error while executing config command with args '...'\n${words}`, code: 1 },
  );
  const { code, out } = run([]);
  expect(code).toBe(1);
  expect(out).not.toContain('refused');
});

test.each([
  ['does not answer', { code: 1, err: 'org.apache.kafka.common.errors.TimeoutException: gone' }],
  ['answers something else', { out: 'Picked up a banner\n' }],
])('if the cluster %s, the task waits and changes nothing', (_, answer) => {
  job.command('kafka/bin/kafka-configs.sh', answer);
  expect(run(['log.retention.ms=1']).code).toBe(1);
  expect(changes()).toEqual([]);
});

test('a task that was superseded by a newer Job changes nothing', () => {
  job.write('newest', 'events-config-2222222222');
  const env = { CURRENT_TASK: 'events-config-1111111111', CURRENT_FILE: job.path('newest') };
  const { code, out, cluster } = config({}, ['log.retention.ms=1'], { env });
  expect(code).toBe(3);
  expect(out).toContain('refused: superseded by a newer Job');
  expect(cluster).toEqual({});
  expect(config({}, ['log.retention.ms=1'], { env: { ...env, CURRENT_TASK: 'events-config-2222222222' } }).code).toBe(
    0,
  );
});
