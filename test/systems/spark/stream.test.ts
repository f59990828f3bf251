import { Duration, Size } from 'cdk8s';
import { driverOf, events, find, manifestsOf, python, sessions, shop } from './declare';
import {
  Delivery,
  Failure,
  Platform,
  Risk,
  Rule,
  Savepoint,
  SharedVolume,
  Sink,
  StreamProcessorProps,
} from '../../../src';
import { BESIDE_DATA } from '../../risks';

test('the driver is the only pod of a StatefulSet, with a checkpoint folder of its own', () => {
  const stream = sessions({ checkpointEvery: Duration.seconds(10) });
  const { settings, variables } = driverOf(stream);
  expect(find(stream, 'StatefulSet', 'sessions-driver').spec.replicas).toBe(1);
  expect(settings['spark.sql.streaming.checkpointLocation']).toBe('s3a://shop-spark/shop/sessions/checkpoints');
  expect(variables).toMatchObject({
    CHECKPOINT_DIR: 's3a://shop-spark/shop/sessions/checkpoints',
    CHECKPOINT_EVERY_SECONDS: '10',
  });
});

test('the executors have enough cores for the parallelism', () => {
  expect(
    driverOf(sessions({ parallelism: 9, application: python({ coresPerExecutor: 4 }) })).settings[
      'spark.executor.instances'
    ],
  ).toBe('3');
});

test('the executors mount the volume with the checkpoints, to which they write their state', () => {
  const { settings, executor } = driverOf(
    sessions({ state: SharedVolume.create(Size.gibibytes(5), { storageClass: 'efs' }) }),
  );
  expect(settings['spark.sql.streaming.checkpointLocation']).toBe('file:///checkpoints/shop/sessions/checkpoints');
  expect(executor.spec.volumes).toContainEqual({
    name: 'shared-0',
    persistentVolumeClaim: { claimName: 'sessions-state' },
  });
});

describe('exactly-once delivery to a topic', () => {
  function between(sink: (topic: Sink) => Sink) {
    const chart = shop();
    const cluster = events(chart);
    const [orders, counts] = ['orders', 'counts'].map((name) => cluster.addTopic(name, { partitions: 3 }));
    return sessions(
      {
        acceptedRisks: BESIDE_DATA,
        reads: [orders],
        writes: [sink(counts as never)],
        guarantees: { delivery: Delivery.EXACTLY_ONCE },
      },
      chart,
    );
  }

  test('holds with keyed updates', () => {
    expect(between(Sink.idempotent).node.validate()).toEqual([]);
  });

  test('is refused with transactions, and the error names the systems that have them', () => {
    expect(() => between((topic) => topic)).toThrow(
      /Spark can't write to events\/counts in transactions(.|\n )*Flink and Kafka Streams/,
    );
  });

  test('is an error with plain writes', () => {
    expect(() => manifestsOf(between(Sink.atLeastOnce))).toThrow('delivery/end-to-end');
  });
});

test.each([
  ['a node on premises', Platform.onPrem(), Failure.NODE],
  ['a zone', Platform.aks({ region: 'eastus', zones: ['1', '2', '3'] }), Failure.ZONE],
])(
  'surviving %s needs an accepted risk, because the driver waits for its node to be deleted',
  (_, platform, survives) => {
    expect(() => manifestsOf(sessions({ guarantees: { survives } }, shop(platform)))).toThrow(
      'there is only 1 driver pod, so no other can take over while it is down [availability/single-point]',
    );
    const acceptedRisks = [Risk.accept(Rule.AVAILABILITY_SINGLE_POINT, 'lost nodes are deleted')];
    expect(sessions({ guarantees: { survives }, acceptedRisks }, shop(platform)).node.validate()).toEqual([]);
  },
);

test.each<[string, Partial<StreamProcessorProps>, string]>([
  ['no state', { state: undefined }, 'state: Structured Streaming keeps its offsets in a checkpoint'],
  ['a release', { release: '2' }, 'release: Spark applies each change without a number'],
  ['a savepoint to stop with', { upgrade: Savepoint.to('r2') }, 'upgrade: Spark has no savepoints'],
  ['a savepoint to start from', { restoreFrom: Savepoint.named('r2') }, 'restoreFrom: Spark has no savepoints'],
])('%s is refused', (_, props, says) => {
  expect(() => sessions(props)).toThrow(says);
});
