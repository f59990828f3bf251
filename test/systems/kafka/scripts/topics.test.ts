import { Member, recorded } from './member';
import { Answer } from '../../../render/builtin/scripts/sandbox';

let job: Member;
beforeEach(() => {
  job = new Member('broker', 0, {
    BOOTSTRAP: 'events-broker.orders.svc:9091',
    WAIT_SECONDS: '1',
    PAUSE_SECONDS: '0.2',
  });
  tools();
});
afterEach(() => job.remove());

/**
 * Simulates these topics: a.b with 4, axb with 2 and orders with 6 partitions, and 3 replicas each. orders and a.b have
 * topic settings.
 */
function tools(topics: Answer[] = [], configs: Answer[] = []) {
  job.command('kafka/bin/kafka-topics.sh', ...topics, { when: '--describe', out: recorded('4.3.1-topics') });
  job.command('kafka/bin/kafka-configs.sh', ...configs, { when: '--describe', out: recorded('4.3.1-topic-configs') });
}
const topics = (...lines: string[]) => job.script('topics', { TOPICS: lines.join('\n') + '\n' });
/** Returns the options of each changing call, without those of the connection. */
const changes = () =>
  job
    .calls()
    .filter((call) => !call.includes('--describe'))
    .map((call) => call.replace(/^kafka-(\w+)\.sh.*admin\.properties/, '$1'));

const AS_IT_IS = [
  'a.b 4 3 retention.ms=1000000',
  'orders 6 3 min.insync.replicas=2 retention.ms=-1 cleanup.policy=compact',
  'axb 2 3',
];

test('topics that equal the declared ones are not changed, and two calls are enough', () => {
  expect(topics(...AS_IT_IS).code).toBe(0);
  expect(changes()).toEqual([]);
  expect(job.calls()).toHaveLength(2);
});

test('a missing topic is created with its configuration', () => {
  expect(topics('new 12 3 cleanup.policy=compact,delete retention.ms=-1').code).toBe(0);
  expect(changes()).toEqual([
    'topics --create --if-not-exists --topic new --partitions 12 --replication-factor 3 --config cleanup.policy=compact,delete --config retention.ms=-1',
  ]);
});

test('partitions are added only to the declared topic, because the dot in its name is escaped', () => {
  expect(topics('a.b 8 3 retention.ms=1000000').code).toBe(0);
  expect(changes()).toEqual(['topics --alter --topic a[.]b --partitions 8']);
});

test('only settings with different values are set', () => {
  expect(topics('orders 6 3 min.insync.replicas=2 cleanup.policy=compact,delete retention.ms=-1').code).toBe(0);
  expect(changes()).toEqual([
    'configs --alter --entity-type topics --entity-name orders --add-config cleanup.policy=[compact,delete]',
  ]);
});

test.each([
  ['a rejected topic stops no other', 'InvalidReplicationFactorException', true],
  ['after a timeout the remaining topics wait for the next try', 'TimeoutException', false],
])('%s', (_, err, triesAll) => {
  tools([{ when: '--create', code: 1, err }]);
  const declared = Array.from({ length: 8 }, (__, i) => `new-${i} 1 3\n`).join('');
  expect(job.script('topics', { TOPICS: declared, WAIT_SECONDS: '0' }).code).toBe(1);
  expect(changes().length === 8).toBe(triesAll);
});

test('a Job that is superseded between two topics stops', () => {
  job.write('current', 'this');
  tools([{ when: '--create', run: `echo newer > '${job.path('current')}'; exit 0` }]);
  const declared = Array.from({ length: 8 }, (_, i) => `new-${i} 1 3\n`).join('');
  expect(job.script('topics', { TOPICS: declared, CURRENT_TASK: 'this', CURRENT_FILE: job.path('current') }).code).toBe(
    3,
  );
  expect(changes().length).toBeLessThanOrEqual(3);
});

test('a setting that is not declared is reset to the default', () => {
  expect(topics('a.b 4 3').code).toBe(0);
  expect(changes()).toEqual(['configs --alter --entity-type topics --entity-name a.b --delete-config retention.ms']);
});

test('the throttle of a running reassignment is not removed', () => {
  tools(
    [],
    [
      {
        when: '--describe',
        out: 'Dynamic configs for topic axb are:\n  leader.replication.throttled.replicas=0:1,1:2 sensitive=false synonyms={}\n',
      },
    ],
  );
  expect(topics('axb 2 3').code).toBe(0);
  expect(changes()).toEqual([]);
});

test('fewer partitions are refused, and no other topic is changed either', () => {
  const outcome = topics('new 1 3', 'orders 3 3');
  expect(outcome.code).toBe(3);
  expect(outcome.out).toContain("topic orders has 6 partitions, and Kafka can't reduce them to 3");
  expect(changes()).toEqual([]);
});

test('a different replication factor is refused', () => {
  const outcome = topics('axb 2 2');
  expect(outcome.code).toBe(3);
  expect(outcome.out).toContain('topic axb has 3 replicas, not 2');
});

test('a running reassignment does not count as a different replication factor', () => {
  tools([
    {
      when: '--describe',
      out:
        'Topic: axb\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 4\tConfigs: \n' +
        '\tTopic: axb\tPartition: 0\tLeader: 0\tReplicas: 0,1,2,3\tIsr: 0,1,2\tAdding Replicas: 3\tRemoving Replicas: 0\tElr: \tLastKnownElr: \n',
    },
  ]);
  expect(topics('axb 1 3').code).toBe(0);
});

test('a setting that Kafka calls invalid is not retried', () => {
  tools([
    {
      when: '--create',
      code: 1,
      err: '[x] ERROR org.apache.kafka.common.errors.InvalidConfigurationException: Unknown topic config name: no.such',
    },
  ]);
  expect(topics('new 1 3 no.such=1').code).toBe(3);
  expect(changes()).toHaveLength(1);
});

test('if the cluster does not answer, the task fails after the time limit', () => {
  tools([{ when: '--describe', code: 1, err: 'org.apache.kafka.common.errors.TimeoutException: gone' }]);
  const outcome = job.script('topics', { TOPICS: 'new 1 3', WAIT_SECONDS: '3' });
  expect(outcome.code).toBe(1);
  expect(outcome.out).toMatch(/gave up after 3 s/);
  expect(changes()).toEqual([]);
});

test('the pause between attempts grows up to four times its initial length', () => {
  job.command('kafka/bin/kafka-topics.sh', { code: 1 });
  job.command('bin/sleep', { when: '20', run: '/bin/sleep 0.4; exit 0' });
  job.script('topics', { TOPICS: 'orders 6 3\n', PAUSE_SECONDS: '5', WAIT_SECONDS: '3' });
  expect(
    job
      .calls()
      .filter((call) => call.startsWith('sleep'))
      .slice(0, 6),
  ).toEqual(['5', '7.5', '11.25', '16.875', '20', '20'].map((s) => `sleep ${s}`));
});
