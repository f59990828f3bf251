import { Chart, Size, Testing } from 'cdk8s';
import { KafkaCluster, KafkaClusterProps, KafkaVersion, DataStorage } from '../../../../src';

function declared(props: Partial<KafkaClusterProps>): KafkaCluster {
  const chart = new Chart(Testing.app(), 'kafka', { namespace: 'orders' });
  return new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 5,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    ...props,
  });
}
const task = (props: Partial<KafkaClusterProps>) => declared(props)._plan.tasks.find((t) => t.name === 'rebalance')!;

test('the rebalance task always exists and includes all brokers', () => {
  expect(task({}).environment).toMatchObject({ BROKERS: '0 1 2 3 4' });
  expect(task({}).environment).not.toHaveProperty('DRAINING'); // an API server drops an empty value
  expect(task({}).exclusive).toBe(true);
});

test('draining and remaining brokers are passed separately and in ascending order', () => {
  expect(task({ draining: [4, 3] }).environment).toMatchObject({ BROKERS: '0 1 2', DRAINING: '3 4' });
});

test('a draining broker that is listed twice counts once in the limit of the replication factor', () => {
  expect(() => declared({ draining: [4, 4] }).addTopic('facts', { partitions: 3, replicationFactor: 4 })).not.toThrow();
});

test('the speed of a rebalance can be set', () => {
  expect(task({ rebalance: { bytesPerSecond: 10_000_000, partitionsAtOnce: 2 } }).environment).toMatchObject({
    MOVES: '2',
    THROTTLE: '10000000',
  });
});

test.each<[string, Partial<KafkaClusterProps>, string]>([
  [
    'a draining broker that is not the last one',
    { draining: [1] },
    'draining: only the highest ordinals of the 5 brokers can be drained, not [1], because Kubernetes removes pods from the end\n  fix: draining: [4]',
  ],
  ['a draining broker that does not exist', { draining: [5] }, 'fix: draining: [4]'],
  [
    'a number of draining brokers that leaves too few for the replicas of a partition',
    { draining: [2, 3, 4] },
    'draining: without [2, 3, 4], 2 of 5 brokers would be left, but the copies of each partition need 3',
  ],
  [
    'a list of draining brokers that contains all of them',
    { replicas: 1, draining: [0] },
    '0 of 1 brokers would be left, but the copies of each partition need 1',
  ],
  [
    'a draining broker that is also a controller',
    { combined: true, replicas: 5, draining: [4] },
    "the library can't remove them from the quorum",
  ],
  [
    'a throttle below a kilobyte per second',
    { rebalance: { bytesPerSecond: 10 } },
    'rebalance.bytesPerSecond: got 10, expected a whole number of 1000 or more',
  ],
  ['a limit of 0 partitions at once', { rebalance: { partitionsAtOnce: 0 } }, 'rebalance.partitionsAtOnce: got 0'],
  [
    'a limit of 101 partitions at once',
    { rebalance: { partitionsAtOnce: 101 } },
    'rebalance.partitionsAtOnce: got 101, expected at most 100',
  ],
])('%s is refused', (_, props, words) => {
  expect(() => declared(props)).toThrow(words);
});

test('a topic with more replicas than remaining brokers is refused', () => {
  expect(() => declared({ draining: [4] }).addTopic('facts', { partitions: 3, replicationFactor: 5 })).toThrow(
    'replicationFactor',
  );
});
