import { readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { decide, decisions, ids, inEmptyFolder } from './command';
import {
  Checkpoints,
  CloudNativePg,
  ConfluentOperator,
  DataCluster,
  DataRole,
  DataStorage,
  DecisionOptions,
  Failure,
  FlinkApplication,
  FlinkVersion,
  JobSetController,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  Kueue,
  ObjectStore,
  OnCall,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresVersion,
  PyTorch,
  Risk,
  Rule,
  Skill,
  StreamProcessor,
  StrimziOperator,
  TrainingJob,
  TrainingJobProps,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { run as check } from '../../../src/cli/check/cli';
import { LogEngine } from '../../fixtures/log-engine';
import { PVC_RISK } from '../../systems/kafka/confluent/risk';
import { report, sessions } from '../../systems/spark/declare';

inEmptyFolder();

const storage = DataStorage.persistent(Size.gibibytes(10));
const store = ObjectStore.s3({ bucket: 'shop' });

function chartOf(outdir = 'dist'): Chart {
  const app = new App({ outdir });
  Platform.eks({
    region: 'eu-west-1',
    zones: ['eu-west-1a', 'eu-west-1b', 'eu-west-1c'],
    storageClass: 'gp3',
    kubernetesVersion: '1.34',
  }).applyTo(app);
  return new Chart(app, 'shop', { namespace: 'shop' });
}

function synth(declare: (chart: Chart) => unknown, outdir = 'dist'): void {
  rmSync(outdir, { recursive: true, force: true });
  const chart = chartOf(outdir);
  declare(chart);
  App.of(chart).synth();
}

const kafka = (props: Partial<KafkaClusterProps>) => (chart: Chart) =>
  new KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, ...props });

const postgres = (props: Partial<PostgresClusterProps>) => (chart: Chart) =>
  new PostgresCluster(chart, 'orders', {
    version: PostgresVersion.V17,
    replicas: 3,
    storage,
    operator: CloudNativePg.existing({ version: '1.30.2' }),
    backup: { store },
    ...props,
  });

const training =
  (props: Partial<TrainingJobProps>, id = 'mnist') =>
  (chart: Chart) =>
    new TrainingJob(chart, id, {
      run: 'r1',
      framework: PyTorch.distributed({ nodes: 2 }),
      image: 'registry.example.com/mnist:1',
      command: ['torchrun', 'train.py'],
      resources: { memory: { limit: Size.gibibytes(4) } },
      checkpoints: Checkpoints.claim('checkpoints', { every: Duration.minutes(10), takes: Duration.seconds(10) }),
      queue: Kueue.existing({ version: '0.19.2' }).queue('research'),
      ...props,
    });

const WORKLOADS: [string, (decision?: DecisionOptions) => (chart: Chart) => unknown, string][] = [
  ['Kafka', (decision) => kafka({ decision }), 'YES, built-in objects'],
  ['PostgreSQL', (decision) => postgres({ decision }), 'YES, CloudNativePG 1.30.2'],
  [
    'Valkey',
    (decision) => (chart) => new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, decision }),
    'YES, built-in objects',
  ],
  [
    'Flink',
    (decision) => (chart) =>
      new StreamProcessor(chart, 'fraud', {
        application: FlinkApplication.jar({
          version: FlinkVersion.V2_3_0,
          image: 'registry.example.com/fraud:1',
          jar: 'local:///opt/flink/usrlib/fraud.jar',
        }),
        parallelism: 2,
        state: store,
        release: '1',
        decision,
      }),
    'YES, built-in objects',
  ],
  ['a Spark job', (decision) => (chart) => report({ decision }, chart), 'YES, built-in objects'],
  ['a Spark stream', (decision) => (chart) => sessions({ decision }, chart), 'YES, built-in objects'],
  ['PyTorch', (decision) => training({ decision }), 'YES, Jobs with Kueue 0.19'],
];

describe.each(WORKLOADS)('%s', (_, workload, verdict) => {
  test('decision adds one ConfigMap, and changes no other object', () => {
    const [without, within] = [undefined, { onCall: OnCall.ALWAYS }].map((decision) => {
      const chart = chartOf();
      workload(decision)(chart);
      return Testing.synth(chart);
    });
    const others = within.filter(
      ({ kind, metadata }) => !(kind === 'ConfigMap' && metadata.name.endsWith('-decision')),
    );
    expect(others).toEqual(without);
    expect(within).toHaveLength(without.length + 1);
  });

  test('synthesis writes to its output folder only; the command records the decision, which then holds', () => {
    synth(workload({}));
    expect(readdirSync('.')).toEqual(['dist']);
    expect(decisions().map((one) => one.verdict)).toEqual([verdict]);
    expect([decide('--check').exitCode, decide('--write').exitCode, decide('--check').exitCode]).toEqual([1, 0, 0]);
  });

  test('check lets an added, a changed and a removed decision through', () => {
    synth(workload(), 'none');
    synth(workload({}), 'office');
    synth(workload({ onCall: OnCall.ALWAYS }), 'always');
    for (const [before, after] of [
      ['none', 'office'],
      ['office', 'always'],
      ['always', 'none'],
    ]) {
      expect(check(['--previous', before, after]).exitCode).toBe(0);
    }
  });
});

test('replicas, zones, guarantees and the operator come from the declaration', () => {
  const guarantees = { survives: Failure.ZONE, recoveryPoint: Duration.minutes(2) };
  const knows = [Skill.KUBERNETES, Skill.OPERATORS, Skill.RESTORES];
  synth(postgres({ replicas: 5, guarantees, decision: { data: DataRole.RECORD, knows, grows: true } }));
  const [{ name, answers, risks }] = decisions();
  const declared = Object.entries(answers)
    .filter(([, { origin }]) => origin === 'declared')
    .map(([key, { value }]) => `${key}=${value}`);
  expect(name).toBe('orders');
  expect(declared.join(' ')).toBe(
    'data=record knows=kubernetes,operators,restores mayInstallOperators=yes grows=yes survives=zone keepsAcknowledgedWrites=yes ' +
      'servesDuringMaintenance=yes recoveryPoint=2m recoveryTime=unlimited replicas=5 zones=3 needs=none accept=none',
  );
  expect(ids(risks)).toContain('skill/system');
});

test('the features that a job uses are its needs, so a controller without them has a gap', () => {
  const needsOf = (declare: (chart: Chart) => unknown) => {
    synth(declare);
    const [{ answers, alternatives }] = decisions();
    return [
      answers.needs.value,
      alternatives.filter(({ gaps }) => ids(gaps).includes('operation/deadline')).map(({ operator }) => operator),
    ];
  };
  expect(needsOf(training({ decision: {} }))).toEqual(['none', []]);
  expect(needsOf(training({ deadline: Duration.hours(1), fatalExitCodes: [127], decision: {} }))).toEqual([
    'deadline,fatal-exit-codes',
    ['volcano'],
  ]);
  expect(needsOf((chart) => report({ deadline: Duration.hours(1), maxExecutors: 4, decision: {} }, chart))).toEqual([
    'autoscaling,deadline',
    ['spark-operator'],
  ]);
});

test('the time of a restore comes from the declared volume, and the reaction of a person is added', () => {
  const within = (minutes: number) => {
    synth(postgres({ guarantees: { recoveryTime: Duration.minutes(minutes) }, decision: { onCall: OnCall.ALWAYS } }));
    return decisions()[0];
  };
  expect(within(60).gaps.map(({ text }) => text)).toEqual([
    'it must be back within 1 hour of a disaster, but a restore waits up to 30 minutes for a person, and takes 40 minutes',
  ]);
  expect(within(70).verdict).toMatch(/^YES/);
});

test('an accepted risk closes its gap and remains with its reason, as does a violated rule of synthesis', () => {
  synth(kafka({ decision: { data: DataRole.RECORD } }));
  expect(decisions()[0].verdict).toMatch(/^NO/);
  const acceptedRisks = [
    Risk.accept(Rule.of('backup/none'), 'a connector copies all topics to S3'),
    Risk.accept(Rule.SECURITY_ENCRYPTED, 'the mesh encrypts'),
    Risk.accept(Rule.SECURITY_AUTHENTICATED, 'the mesh authenticates'),
  ];
  synth(kafka({ decision: { data: DataRole.RECORD }, plaintext: true, acceptedRisks }));
  const [{ verdict, risks }] = decisions();
  expect(verdict).toBe('YES, built-in objects');
  expect(ids(risks)).toEqual([
    'backup/none',
    'security/encrypted',
    'security/authenticated',
    'rollout/second-member',
    'operation/lost-disk',
  ]);
  expect(risks[0].text).toContain('(a connector copies all topics to S3)');
});

test('a size that synthesis permits with accepted risks is an accepted gap, but only that size', () => {
  const acceptedRisks = [Risk.accept(Rule.AVAILABILITY_SINGLE_POINT, 'a test environment')];
  synth(postgres({ replicas: 1, guarantees: { survives: Failure.NONE }, acceptedRisks, decision: {} }));
  expect(decide().out).toMatch(/^orders \(PostgreSQL\): YES, CloudNativePG 1.30.2, with 1 accepted gap, assuming /);
  expect(ids(decisions('--set', 'survives=zone zones=2')[0].gaps)).toEqual(['size/replicas', 'size/zones']);
});

test('a reason can contain any text, and the record stays readable, also in a code page', () => {
  const declare = (reason: string) =>
    synth(kafka({ decision: { data: DataRole.RECORD }, acceptedRisks: [Risk.accept(Rule.of('backup/none'), reason)] }));
  declare('see | this\n<!-- cdk8s-data end -->\n\u001b[31m in Köln');
  expect(decide('--write').out).not.toContain('\u001b');
  writeFileSync('decisions/events.md', readFileSync('decisions/events.md', 'utf8'), 'latin1');
  declare('mirrored to 東京 and Köln');
  expect(decide('--write').exitCode).toBe(0);
  expect(readFileSync('decisions/events.md', 'latin1')).toContain('&#26481;&#20140; and K&#246;ln');
  expect(decide('--check').out).toBe('decisions/events.md: the decision holds\n');
});

test('a system of record without a declared backup has that risk', () => {
  synth(postgres({ backup: undefined, decision: {} }));
  expect(ids(decisions()[0].risks)).toContain('program/no-backup');
});

test('a drill rehearses the restore for a team that does not', () => {
  const gapsWith = (drill?: object) => {
    synth(
      postgres({
        backup: { store, drill },
        decision: { knows: [Skill.KUBERNETES, Skill.OPERATORS, Skill.POSTGRESQL] },
      }),
    );
    return ids(decisions()[0].gaps);
  };
  expect(gapsWith()).toContain('backup/untested');
  expect(gapsWith({})).not.toContain('backup/untested');
});

test('a declared operator stays if it has no gap, because a change would create an empty cluster', () => {
  synth(kafka({ operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }), decision: {} }));
  expect(decisions()[0].verdict).toBe('YES, Strimzi 1.2.0');
  synth(
    kafka({
      version: KafkaVersion.of('4.3.0'),
      operator: ConfluentOperator.existing({ version: '3.4.0', watches: ['shop'], globalLicense: true }),
      acceptedRisks: [PVC_RISK],
      decision: {},
    }),
  );
  expect(decisions()[0].verdict).toBe('YES, Confluent 3.4.0');
  synth(training({ operator: JobSetController.existing({ version: '0.12.0' }), decision: {} }));
  expect(decisions()[0].verdict).toBe('YES, JobSet 0.12.0 with Kueue');
});

test('a program that differs from its decision has that risk, so --check notices when it is changed', () => {
  const decision = { grows: true, mayInstallOperators: true };
  synth(kafka({ decision }));
  expect(decisions('--write')[0]).toMatchObject({
    verdict: 'YES, Strimzi 1.2',
    risks: [{ text: 'the program declares built-in objects, against this decision' }, {}, {}],
  });
  synth(kafka({ decision, operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) }));
  expect(decide('--check')).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('the risk program/differs is gone'),
  });
});

test("a new version of the operator and more replicas don't reopen the decision; a newer minor version has no known end of support", () => {
  synth(postgres({ decision: {} }));
  decide('--write');
  expect(decide('--check', '--today', '2027-04-01').exitCode).toBe(1);
  synth(postgres({ replicas: 5, operator: CloudNativePg.existing({ version: '1.31.0' }), decision: {} }));
  expect(decide('--check', '--today', '2027-04-01').exitCode).toBe(0);
});

test('the record names what ties the declaration to its provider', () => {
  synth(postgres({ decision: {} }));
  decide('--write');
  expect(readFileSync('decisions/orders.md', 'utf8')).toContain(
    'A move to another provider changes the storage class gp3 and the backups in Amazon S3.',
  );
});

test('--set asks what if, but is not recorded for a program', () => {
  synth(kafka({ decision: {} }));
  expect(decisions('--set', 'onCall=none')[0].verdict).toMatch(/^NO/);
  expect(decide('--set', 'onCall=none', '--write')).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('Change decision in the program'),
  });
});

test('a program takes over the record that was written before it existed, with its text', () => {
  decide('kafka', '--name', 'events', '--write');
  writeFileSync('decisions/events.md', 'Agreed by all.\n', { flag: 'a' });
  synth(kafka({ decision: {} }));
  expect(decide('--write').out).toContain('decisions/events.md: updated');
  expect(readFileSync('decisions/events.md', 'utf8')).toMatch(/from: program[^]*Agreed by all/);
  expect(decide('kafka', '--name', 'events', '--write').err).toContain('the decision of a program');
});

test('--check does not pass if the program was not synthesized, and warns of a record whose workload is gone', () => {
  synth((chart) => [kafka({ decision: {} })(chart), postgres({ decision: {} })(chart)]);
  decide('--write');
  synth(kafka({ decision: {} }));
  expect(decide('--check')).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining('warning: decisions/orders.md: no workload in dist'),
  });
  rmSync('dist', { recursive: true });
  expect(decide('--check')).toMatchObject({ exitCode: 2, err: expect.stringContaining('Run cdk8s synth first') });
});

test('the runs of a job share a record; different decisions with one name need another name', () => {
  synth((chart) => ['r1', 'r2'].map((run) => training({ run, jobName: 'mnist', decision: {} }, run)(chart)));
  expect(decisions().map(({ name }) => name)).toEqual(['mnist']);

  const twice = (decision: DecisionOptions) =>
    synth((chart) => [
      kafka({ decision: {} })(chart),
      kafka({ decision })(new Chart(App.of(chart), 'test', { namespace: 'test' })),
    ]);
  twice({ onCall: OnCall.NONE });
  expect(decide()).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining("Write decision: { name: 'events-test' }"),
  });
  twice({ onCall: OnCall.NONE, name: 'events-test' });
  expect(decisions().map(({ name }) => name)).toEqual(['events', 'events-test']);
});

test.each([
  ['"format": 1', '"format": 2', 'Use the version of cdk8s-data that synthesized it'],
  ['"name": "events"', '"name": "../events"', 'Run cdk8s synth again'],
  ['"ties"', 'ties', 'Run cdk8s synth again'],
  ['"survives": "node"', '"survives": "region"', "survives: got 'region'"],
])('a declaration in which %s became %s is an error', (was, is, error) => {
  synth(kafka({ decision: {} }));
  const file = `dist/${readdirSync('dist')[0]}`;
  writeFileSync(file, readFileSync(file, 'utf8').replace(was, is));
  expect(decide('--write')).toMatchObject({ exitCode: 2, err: expect.stringContaining(error) });
});

test('an engine of the user is unknown', () => {
  synth((chart) => new DataCluster(chart, 'log', { engine: new LogEngine(), replicas: 3, storage, decision: {} }));
  expect(decide()).toMatchObject({
    exitCode: 2,
    err: expect.stringMatching(/^ConfigMap shop\/log-.*-decision: system: got '/),
  });
});

test.each<[unknown, string]>([
  [
    { mayInstallOperators: false },
    'decision.mayInstallOperators: false contradicts the declaration, which uses cloudnative-pg',
  ],
  [{ data: DataRole.CACHE }, 'decision.data: DataRole.CACHE contradicts guarantees.recoveryPoint'],
  [true, 'decision: got true, expected an object'],
  [null, 'decision: got null, expected an object'],
  [{ data: 'important' }, 'expected one of DataRole.CACHE, DataRole.REBUILDABLE, DataRole.RECORD'],
  [{ onCall: true }, 'expected one of OnCall.NONE, OnCall.OFFICE, OnCall.ALWAYS'],
  [{ knows: 'kafka' }, 'a list of type Skill[]'],
  [{ knows: ['kafka'] }, 'fix: decision: { knows: [Skill.KUBERNETES] }'],
  [{ grows: 'yes' }, 'fix: decision: { grows: true }'],
  [{ name: 'a/b' }, 'letters, digits, hyphens and dots'],
])('decision: %j is refused at once', (decision, error) => {
  expect(() =>
    postgres({ guarantees: { recoveryPoint: Duration.minutes(5) }, decision: decision as DecisionOptions })(chartOf()),
  ).toThrow(error);
});
