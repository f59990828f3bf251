import { Duration, Size } from 'cdk8s';
import { complaint, declare, findings, jar } from './declare';
import { Delivery, FlinkApplication, FlinkVersion, Metrics, Risk, Rule, Savepoint, Sink, Source } from '../../../src';

/*
 * Each message contains the path of the construct, the invalid value, the expected values, and the smallest change that
 * fixes it.
 */

const memory = (mebibytes: number) => ({ memory: { limit: Size.mebibytes(mebibytes) } });

describe('a declaration is refused with', () => {
  test.each<[string, () => unknown, string]>([
    [
      'a parallelism of 0',
      () => declare({ parallelism: 0 }),
      'shop/fraud: parallelism: got 0, expected a whole number of 1 or more\n  fix: parallelism: 1',
    ],
    [
      'a parallelism above the number of key groups',
      () => declare({ parallelism: 721 }),
      'parallelism: 721 exceeds maxParallelism, which is 720\n  fix: parallelism: 720\n  or:  maxParallelism: 1440 if there is no state yet',
    ],
    [
      'more key groups than Flink supports',
      () => declare({}, { maxParallelism: 32769 }),
      'maxParallelism: got 32769, expected a whole number from 1 to 32768\n  fix: maxParallelism: 32768',
    ],
    ['no key groups', () => declare({}, { maxParallelism: 0 }), 'maxParallelism: got 0'],
    [
      'a fraction of a slot',
      () => declare({}, { slotsPerWorker: 0.5 }),
      'slotsPerWorker: got 0.5, expected a whole number from 1 to 128',
    ],
    [
      'fewer slots than the parallelism',
      () => declare({ parallelism: 7 }, { slotsPerWorker: 2, workers: 3 }),
      'workers: got 3 with 2 slots each, 6 in total, expected 7 slots, because each parallel instance needs one\n  fix: workers: 4',
    ],
    [
      'a worker without memory for its tasks',
      () => declare({}, { workerResources: memory(800) }),
      'workerResources.memory: 800 MiB is too little to leave 128 MiB of heap for tasks after metaspace (256 MiB), overhead (192 MiB), Flink itself (256 MiB), network buffers (64 MiB) and managed memory (140 MiB)\n  fix: workerResources: { memory: { limit: Size.mebibytes(',
    ],
    [
      'a leader without a heap',
      () => declare({}, { leaderResources: memory(600) }),
      'leaderResources.memory: 600 MiB is too little to leave 128 MiB of heap after metaspace (256 MiB), overhead (192 MiB) and off-heap memory (128 MiB)\n  fix: leaderResources: { memory: { limit: Size.mebibytes(704) } }',
    ],
    [
      'a memory limit below the request',
      () => declare({}, { workerResources: { memory: { request: Size.gibibytes(6), limit: Size.gibibytes(4) } } }),
      'shop/fraud: workerResources.memory: got request 6144 MiB and limit 4096 MiB',
    ],
    [
      'a network fraction of 1',
      () => declare({}, { memory: { networkFraction: 1 } }),
      'memory.networkFraction: got 1, expected a number from 0 to less than 1\n  fix: memory: { networkFraction: 0.1 }',
    ],
    [
      'a volume for local recovery without state',
      () => declare({ state: undefined }, { localRecovery: { size: Size.gibibytes(50) } }),
      'localRecovery: got a volume without state, expected a store for checkpoints',
    ],
    [
      'a managed fraction of 1',
      () => declare({}, { memory: { managedFraction: 1 } }),
      'memory.managedFraction: got 1, expected a number from 0 to less than 1',
    ],
    [
      'memory fractions with a sum above 1',
      () => declare({}, { memory: { managedFraction: 0.8, networkFraction: 0.3 } }),
      'memory: got managedFraction 0.8 and networkFraction 0.3, expected a sum of less than 1, because the heap gets the rest',
    ],
    [
      'too little metaspace',
      () => declare({}, { memory: { metaspace: Size.mebibytes(1) } }),
      'memory.metaspace: got 1 MiB, expected 64 MiB or more\n  fix: memory: { metaspace: Size.mebibytes(64) }',
    ],
    [
      'a volume that is too small',
      () => declare({}, { localRecovery: { size: Size.mebibytes(1) } }),
      'localRecovery.size: got 1 MiB, expected 1 GiB or more\n  fix: localRecovery: { size: Size.gibibytes(50) }',
    ],
    ['an unsupported version of Flink', () => FlinkVersion.of('1.19.2'), "got '1.19.2', expected 1.20.0 or later"],
    [
      'an incomplete version',
      () => FlinkVersion.of('2.3'),
      "got '2.3', expected major.minor.patch\n  fix: FlinkVersion.of('2.3.0')",
    ],
    [
      'a jar on a web server',
      () => jar({ jar: 'https://example.com/fraud.jar' }),
      "FlinkApplication.jar: jar: got 'https://example.com/fraud.jar', expected a file in the image, as local:// and its absolute path, because a jar that each start downloads can change",
    ],
    [
      'a jar in a bucket',
      () => jar({ jar: 's3://jars/fraud.jar' }),
      "got 's3://jars/fraud.jar', expected a file in the image, as local:// and its absolute path, because a jar that each start downloads can change",
    ],
    ['a class name with a space', () => jar({ entryClass: 'shop Fraud' }), "entryClass: got 'shop Fraud'"],
    [
      'a script without its folder',
      () => FlinkApplication.python({ version: FlinkVersion.V2_3_0, image: 'x:1', script: 'fraud.py' }),
      "script: got 'fraud.py', expected the absolute path of a .py or .zip file in the image",
    ],
    ['an image name with a space', () => declare({}, { image: 'my image' }), "image: got the image 'my image'"],
    [
      'a setting of the operator',
      () => declare({}, { config: { 'kubernetes.operator.savepoint.history.max.count': '5' } }),
      "only the Flink operator reads this setting\n  fix: write it in settings of the FlinkOperator: settings: { 'kubernetes.operator.savepoint.history.max.count': '5' }",
    ],
    [
      'a derived setting',
      () => declare({}, { config: { 'kubernetes.cluster-id': 'x' } }),
      "config['kubernetes.cluster-id']: a setting that starts with 'kubernetes.' can't be changed, because the library derives it\n  fix: remove it",
    ],
    [
      'weaker checkpoints than guaranteed',
      () =>
        declare(
          { guarantees: { delivery: Delivery.EXACTLY_ONCE } },
          { config: { 'execution.checkpointing.mode': 'AT_LEAST_ONCE' } },
        ),
      "shop/fraud: config['execution.checkpointing.mode']: got 'AT_LEAST_ONCE', expected EXACTLY_ONCE, which guarantees.delivery needs\n  fix: remove it\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }",
    ],
    [
      'batch mode',
      () => declare({}, { config: { 'execution.runtime-mode': 'BATCH' } }),
      "config['execution.runtime-mode']: a processor always runs in streaming mode, because batch mode has no checkpoints\n  fix: remove it\n  or:  run work that ends as a BatchJob",
    ],
    [
      'a limit for restarts',
      () => declare({}, { config: { 'restart-strategy.exponential-delay.attempts-before-reset-backoff': '3' } }),
      "a setting that starts with 'restart-strategy.exponential-delay.attempts' can't be changed",
    ],
    [
      'a secret key in a setting',
      () => declare({}, { config: { 'fs.s3a.access.key': 'AKIA' } }),
      "config['fs.s3a.access.key']: got a value, expected no secret, because settings are stored in a ConfigMap\n  fix: store it in a Secret: pods: { secretVariables: [{ name: 'KEY', secretName: '...', key: '...' }] }\n  or:  the secretName of the store",
    ],
    [
      'a setting with two lines',
      () => declare({}, { config: { 'execution.checkpointing.timeout': '1\n2' } }),
      'config[\'execution.checkpointing.timeout\']: got "1\\n2", expected one line of ASCII text',
    ],
    [
      'a # in a value for Flink 1.x',
      () => declare({}, { version: FlinkVersion.of('1.20.3'), config: { 'env.java.opts.all': '-Da=#1' } }),
      "config['env.java.opts.all']: got '-Da=#1', expected a value without #, because Flink 1.20 reads the rest of the line as a comment",
    ],
    [
      'a variable of the scripts',
      () => declare({ pods: { environment: { FLINK_CONF_DIR: '/x' } } }),
      'pods: the start script overwrites the variable FLINK_CONF_DIR\n  fix: remove it',
    ],
    [
      'checkpoints without a store',
      () => declare({ state: undefined, checkpointEvery: Duration.minutes(1) }),
      "checkpointEvery: got an interval without state, expected a store for the checkpoints\n  fix: remove checkpointEvery\n  or:  state: ObjectStore.s3Compatible({ bucket: '<bucket>', endpoint: '<https://host:port>', secretName: '<Secret>' })",
    ],
    [
      'more than one checkpoint per second',
      () => declare({ checkpointEvery: Duration.millis(500) }),
      'checkpointEvery: got 0.5 s, expected whole seconds, from 1 second to 1 day',
    ],
    [
      'checkpoints every two days',
      () => declare({ checkpointEvery: Duration.days(2) }),
      'checkpointEvery: got 172800 s',
    ],
    [
      'a savepoint with capitals',
      () => Savepoint.to('R8'),
      "Savepoint.to: name: got 'R8', expected at most 12 lower-case letters",
    ],
    [
      'a savepoint with a long name',
      () => Savepoint.named('before-black-friday'),
      "Savepoint.named: name: got 'before-black-friday', expected at most 12 lower-case letters",
    ],
    [
      'a savepoint with an invalid address',
      () => Savepoint.at('/r8', 'r8'),
      "Savepoint.at: path: got '/r8', expected an address with a scheme",
    ],
    [
      'a location for the next savepoint',
      () => declare({ upgrade: Savepoint.at('s3://b/r8', 'r8') }),
      "upgrade: got the location s3://b/r8, expected only a name, because the location is derived from it\n  fix: upgrade: Savepoint.to('r8')",
    ],
    [
      'the next savepoint without a store',
      () => declare({ state: undefined, upgrade: Savepoint.to('r8') }),
      "upgrade: got a savepoint without state, expected no savepoint, because a processor without state can be changed directly\n  fix: remove upgrade\n  or:  state: ObjectStore.s3Compatible({ bucket: '<bucket>', endpoint: '<https://host:port>', secretName: '<Secret>' })",
    ],
    [
      'a start from a savepoint without a store',
      () => declare({ state: undefined, restoreFrom: Savepoint.none('r8') }),
      'restoreFrom: got a savepoint without state',
    ],
    ['a sink without a name', () => Sink.external(''), "Sink.external: name: got '', expected a name of one line"],
    [
      'a transaction of half a second',
      () => Sink.transactional(Sink.external('ledger'), { timeout: Duration.millis(500) }),
      'Sink.transactional: timeout: got 0.5 s, expected whole seconds, 1 or more',
    ],
    [
      'an exporter that Flink does not need',
      () => declare({ metrics: Metrics.jmxExporter({ image: 'x:1' }) }),
      'metrics: Flink needs no exporter, because it exports its metrics itself\n  fix: metrics: Metrics.ofSystem()',
    ],
    [
      'an ID that is too long for later runs',
      () => declare({}, {}, `${'f'.repeat(40)}-x`),
      `shop/${'f'.repeat(40)}-x: id: got '${'f'.repeat(40)}-x' with 42 characters, expected at most 41, because the name can't be changed later, and a changed program runs in a Job <name>-leader-<run>, with up to 12 characters for the run\n  fix: processorName: '${'f'.repeat(40)}'`,
    ],
    [
      'a name that is too long for later runs',
      () => declare({ processorName: 'f'.repeat(50) }),
      `shop/fraud: processorName: got '${'f'.repeat(50)}' with 50 characters, expected at most 41`,
    ],
    ['a name with capitals', () => declare({}, {}, 'Fraud'), "processorName: got 'Fraud', expected lower case letters"],
  ])('%s', (_, act, message) => expect(complaint(act)).toContain(message));
});

test('for a parallelism above the limit of Flink, the error does not suggest more key groups', () => {
  expect(complaint(() => declare({ parallelism: 40000 }))).toMatch(
    /40000 exceeds maxParallelism, which is 720\n {2}fix: parallelism: 720$/,
  );
});

describe('the rules report', () => {
  const exactly = { delivery: Delivery.EXACTLY_ONCE };
  const ledger = Sink.external('ledger');

  test.each<[string, Parameters<typeof findings>, string[]]>([
    ['nothing with state and a standby', [], []],
    ['a pause at each restart', [{ guarantees: { servesDuringMaintenance: true } }], ['availability/pause']],
    [
      'missing checkpoints and a missing standby without state',
      [{ state: undefined }],
      ['checkpoint/durable', 'availability/single-point'],
    ],
    [
      'exactly-once delivery without state',
      [{ state: undefined, guarantees: exactly, writes: [Sink.idempotent(ledger)] }],
      ['delivery/end-to-end', 'checkpoint/durable', 'availability/single-point'],
    ],
    [
      'a source that can not be read again',
      [{ reads: [Source.external('socket', { replayable: false })], guarantees: { delivery: Delivery.AT_LEAST_ONCE } }],
      ['delivery/end-to-end'],
    ],
    ['a sink with duplicates', [{ writes: [ledger], guarantees: exactly }], ['delivery/end-to-end']],
    [
      'a sink with duplicates, even if they are declared',
      [{ writes: [Sink.atLeastOnce(Sink.transactional(ledger))], guarantees: exactly }],
      ['delivery/end-to-end'],
    ],
    [
      'transactions that time out before the checkpoint',
      [
        {
          writes: [Sink.transactional(ledger, { timeout: Duration.seconds(60) })],
          checkpointEvery: Duration.minutes(1),
          guarantees: exactly,
        },
      ],
      ['delivery/end-to-end'],
    ],
    [
      'transactions that are longer than the sink allows',
      [
        {
          writes: [Sink.transactional(ledger, { timeout: Duration.minutes(20), longestTimeout: Duration.minutes(15) })],
          guarantees: exactly,
        },
      ],
      ['delivery/end-to-end'],
    ],
    [
      'nothing for transactions that outlast a checkpoint',
      [{ writes: [Sink.transactional(ledger, { timeout: Duration.minutes(15) })], guarantees: exactly }],
      [],
    ],
    [
      'nothing for duplicates with at-least-once delivery',
      [{ writes: [ledger], guarantees: { delivery: Delivery.AT_LEAST_ONCE } }],
      [],
    ],
    [
      'a checkpoint interval above the recovery point',
      [{ checkpointEvery: Duration.minutes(5), guarantees: { recoveryPoint: Duration.minutes(1) } }],
      ['recovery/provided'],
    ],
    [
      'a recovery point without state',
      [{ state: undefined, guarantees: { survives: 'none' as any, recoveryPoint: Duration.minutes(1) } }],
      ['checkpoint/durable', 'recovery/provided'],
    ],
    [
      'nothing if the risks are accepted',
      [
        {
          state: undefined,
          acceptedRisks: [
            Risk.accept(Rule.CHECKPOINT_DURABLE, 'a filter without memory'),
            Risk.accept(Rule.AVAILABILITY_SINGLE_POINT, 'back in a minute'),
          ],
        },
      ],
      [],
    ],
    [
      'nothing without state if no failure must be survived and the risk is accepted',
      [
        {
          state: undefined,
          guarantees: { survives: 'none' as any },
          acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'a filter without memory')],
        },
      ],
      [],
    ],
  ])('%s', (_, declaration, rules) => {
    const found = findings(...declaration).map((text) => / \[([a-z]+\/[a-z-]+)\]\n/.exec(text)?.[1]);
    expect([...new Set(found)].sort()).toEqual([...rules].sort());
  });

  test('the checkpoints that a recovery point needs', () => {
    const found = findings({
      state: undefined,
      guarantees: { survives: 'none' as any, recoveryPoint: Duration.minutes(1) },
    });
    expect(found.join()).toMatch(
      /recoveryPoint \(RPO\) is 60 s, but no checkpoints are stored outside of the pods \[recovery\/provided\]\n {2}fix: state: .*, and write checkpointEvery: Duration\.seconds\(60\)/,
    );
  });

  test('the transaction timeout and the checkpoint interval in the message', () => {
    const writes = [Sink.transactional(ledger, { timeout: Duration.seconds(30) })];
    const [first] = findings({ writes, checkpointEvery: Duration.minutes(1), guarantees: exactly });
    expect(first).toContain('time out after 30 s but may be open for 770 s (60 s between checkpoints');
  });
});
