import { App, Chart, Size, Testing } from 'cdk8s';
import {
  DataStorage,
  Delivery,
  FlinkApplication,
  FlinkJarOptions,
  FlinkOperator,
  FlinkStateBackend,
  FlinkVersion,
  KafkaCluster,
  KafkaVersion,
  Metrics,
  ObjectStore,
  Platform,
  Risk,
  Rule,
  Savepoint,
  SharedVolume,
  StreamProcessor,
  StreamProcessorProps,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { released } from '../../../cli/check/released';
import { BESIDE_DATA } from '../../../risks';
import { jar } from '../../../workloads/stream/declare';

// Each change that the pages in docs/flink describe, with the verdict that they state.

interface Program
  extends
    Partial<Omit<StreamProcessorProps, 'application' | 'reads' | 'writes' | 'operator'>>,
    Partial<Omit<FlinkJarOptions, 'version'>> {
  readonly id?: string;
  readonly version?: string;
  readonly operator?: 'native' | 'standalone';
  /** The Kafka clusters with its topics. */
  readonly reads?: string[];
  readonly writes?: string[];
  readonly writesFiles?: boolean;
}

function manifests(program: Program): any[] {
  const { id = 'fraud', version = '2.2.1', operator, reads = [], writes = [], writesFiles, ...rest } = program;
  const {
    image = 'fraud:1',
    maxParallelism,
    stateBackend,
    config,
    ignoreUnclaimedState,
    localRecovery,
    workerResources,
    ...props
  } = rest;
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'streams', { namespace: 'streams' });
  const clusters = new Map(
    [...new Set([...reads, ...writes])].map((name) => [
      name,
      new KafkaCluster(chart, name, {
        version: KafkaVersion.V4_3_1,
        replicas: 3,
        storage: DataStorage.persistent(Size.gibibytes(10)),
      }),
    ]),
  );
  new StreamProcessor(chart, id, {
    application: jar({
      version: FlinkVersion.of(version),
      image,
      maxParallelism,
      stateBackend,
      config,
      ignoreUnclaimedState,
      localRecovery,
      workerResources,
    }),
    parallelism: 2,
    state: ObjectStore.s3({ bucket: 'shop-flink' }),
    reads: reads.map((name) => clusters.get(name)!.addTopic('orders', { partitions: 6 })),
    writes: writesFiles
      ? [ObjectStore.s3({ bucket: 'lake' })]
      : writes.map((name) => clusters.get(name)!.addTopic('alerts', { partitions: 6 })),
    operator:
      operator &&
      FlinkOperator.existing({ version: '1.15.0', watches: ['streams'], standalone: operator === 'standalone' }),
    release: operator ? undefined : '1',
    acceptedRisks: BESIDE_DATA,
    ...props,
  });
  return Testing.synth(chart).filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === 'flink');
}

/** Returns the manifests as 622ad5b wrote them, as far as `check` reads them. */
function formerly(program: Program): any[] {
  return manifests(program).map((object) => {
    if (object.kind !== 'ConfigMap') return object;
    const { facts: _, ...data } = object.data;
    return { ...object, data };
  });
}

function check(was: Program | any[], is: Program | any[]) {
  const [previous, next] = [was, is].map((side) => (Array.isArray(side) ? side : manifests(side)));
  const { exitCode, findings } = decideVerdict(compareManifests(previous, next), []);
  return { exitCode, says: findings.map(({ remedy }) => remedy ?? '').join('\n') };
}

function findingsOf(was: Program, is: Program, allowed: string[] = []) {
  return decideVerdict(compareManifests(manifests(was), manifests(is)), allowed);
}

const { at, named, none, startOfRelease, to } = Savepoint;
const PATH = 's3://shop-flink/streams/fraud/savepoints/savepoint-5c8a1e';
const R8 = { release: '8' };
const R9 = { release: '9' };
const UNALIGNED = { config: { 'execution.checkpointing.unaligned.enabled': 'true' } };
const ONCE = { reads: ['events'], writes: ['events'], guarantees: { delivery: Delivery.EXACTLY_ONCE } };
const CLAIM_KEY = 'execution.state-recovery.claim-mode';
const CLAIM = {
  config: { [CLAIM_KEY]: 'claim' },
  acceptedRisks: [Risk.accept(Rule.DATA_INTEGRITY, 'old checkpoints are deleted').limitedTo(CLAIM_KEY)],
};
const VOLUME = { state: SharedVolume.existing('states') };
const LOCAL = { localRecovery: { size: Size.gibibytes(10) } };

type Case = [when: string, was: Program, is: Program, says: string];

const passes = (...cases: Case[]) =>
  test.each(cases)('check passes if %s', (_, was, is, says) => {
    expect(check(was, is)).toEqual({ exitCode: 0, says: expect.stringContaining(says) });
  });
const stops = (...cases: Case[]) =>
  test.each(cases)('check stops if %s', (_, was, is, says) => {
    expect(check(was, is)).toEqual({ exitCode: 1, says: expect.stringContaining(says) });
  });
/** Changes that are right if they are intended. */
const needsConsent = (...cases: Case[]) =>
  test.each(cases)('check stops until it is accepted, and says so first, if %s', (_, was, is, says) => {
    const { exitCode, findings } = findingsOf(was, is);
    expect([exitCode, findings[0].rule]).toEqual([1, 'change/stream-state']);
    expect(findings.map(({ remedy }) => remedy).join()).toContain(says);
    expect(findingsOf(was, is, ['change/stream-state']).exitCode).toBe(0);
  });

describe('on built-in objects', () => {
  const CONTINUES = 'continues from its last checkpoint';
  const ROLLBACK = { ...R9, restoreFrom: startOfRelease('8') };

  passes(
    ['a release has a later minor version', R8, { ...R9, version: '2.3.0' }, CONTINUES],
    ['a release has an earlier patch version', R8, { ...R9, version: '2.2.0' }, CONTINUES],
    ['a release adds metrics', R8, { ...R9, metrics: Metrics.ofSystem() }, CONTINUES],
    ['a release has fewer workers with volumes', { ...R8, ...LOCAL }, { ...R9, ...LOCAL, parallelism: 1 }, CONTINUES],
    ['only the workers get more memory', R8, { ...R8, workerResources: { memory: { limit: Size.gibibytes(8) } } }, ''],
    ['it reads a second cluster', { ...R8, reads: ['events'] }, { ...R9, reads: ['events', 'events2'] }, ''],
    [
      'it writes to another cluster',
      { ...R8, reads: ['events'], writes: ['out'] },
      { ...R9, reads: ['events'], writes: ['out2'] },
      '',
    ],
    ['it is suspended', R8, { ...R8, suspended: true }, CONTINUES],
    ['workers with volumes are suspended', LOCAL, { ...LOCAL, suspended: true }, ''],
    ['it is suspended after a savepoint', { upgrade: to('r2') }, { upgrade: to('r2'), suspended: true }, ''],
    ['it is resumed', { ...R8, suspended: true }, R8, ''],
    ['it is resumed with a release', { ...R8, suspended: true }, { ...R9, image: 'fraud:2' }, CONTINUES],
  );

  needsConsent(
    [
      'a release goes back to a savepoint',
      R8,
      { ...R9, restoreFrom: named('heap', 'back') },
      'goes back to the savepoint heap',
    ],
    [
      'a release goes back to the version of its state',
      { ...R8, version: '2.3.0' },
      ROLLBACK,
      'must be from a run with this value too',
    ],
    [
      'a release goes back to a state with another maxParallelism',
      { ...R8, maxParallelism: 120 },
      ROLLBACK,
      'only starts if that state has the maxParallelism 720 too',
    ],
    [
      'a release starts without state, with changes that no state allows',
      { ...R8, version: '1.20.3', reads: ['events'] },
      { ...R9, restoreFrom: none('r9'), maxParallelism: 1440, reads: ['events2'] },
      'starts without state',
    ],
    ['a release drops unclaimed state', R8, { ...R9, ignoreUnclaimedState: true }, 'drops the state of each operator'],
  );

  stops(
    ['the program changes together with upgrade', R8, { ...R8, image: 'fraud:2', upgrade: to('r9') }, 'raise release'],
    [
      'only suspended is removed from a stopped job',
      { upgrade: to('r9'), suspended: true },
      { upgrade: to('r9') },
      'Remove upgrade, and raise release',
    ],
    ['the construct gets another id', {}, { id: 'frauds' }, "processorName: 'fraud'"],
    [
      'Flink 1.20 becomes 2.2 after a savepoint',
      { version: '1.20.3', upgrade: to('r9') },
      R9,
      "Savepoint.none('<new name>')",
    ],
    [
      'Flink gets an earlier minor version',
      { ...R8, ...VOLUME, version: '2.3.0' },
      { ...R9, ...VOLUME },
      'an older version reads the state of 2.3.0',
    ],
    [
      'it reads another Kafka cluster',
      { ...R8, reads: ['events'] },
      { ...R9, reads: ['events2'] },
      'offsets of the cluster events,',
    ],
    [
      'it reads the cluster that it wrote to',
      { ...R8, reads: ['events'], writes: ['out'] },
      { ...R9, reads: ['out'], writes: ['events'] },
      'offsets of the cluster events,',
    ],
    ['operator is added', R8, { operator: 'native' }, 'the operator starts a new job without the state'],
  );

  test('check stops if other SQL would read an unaligned checkpoint', () => {
    const sql = (statements: string, run: Program): any => ({
      ...run,
      application: FlinkApplication.sql({
        version: FlinkVersion.V2_3_0,
        image: 'registry.example.com/sql:1',
        statements,
        ...UNALIGNED,
      }),
    });
    const [all, some] = ['INSERT INTO a SELECT * FROM b;', 'INSERT INTO a SELECT DISTINCT * FROM b;'];
    expect(check(sql(all, R8), sql(some, R9))).toEqual({
      exitCode: 1,
      says: expect.stringContaining("upgrade: Savepoint.to('<new name>')"),
    });
    expect(check(sql(all, R8), sql(all, R9)).exitCode).toBe(0);
  });

  test('check stops if the processor is removed without a savepoint', () => {
    expect(check(R8, [])).toEqual({
      exitCode: 1,
      says: expect.stringContaining("upgrade: Savepoint.to('<new name>') first"),
    });
    expect(check({ ...R8, upgrade: to('r9') }, []).exitCode).toBe(0);
  });

  test('a new processor may start with Savepoint.none', () => {
    expect(check([], { restoreFrom: none('r2') }).exitCode).toBe(0);
  });
});

describe('with release', () => {
  const [V1, V2] = [{ release: '1.9.3' }, { release: '1.10.0', image: 'fraud:2' }];
  const BACK = { restoreFrom: startOfRelease('1.9.0') };
  const EMPTY = { restoreFrom: none('backfill') };
  const STOP = { upgrade: to('heap') };
  const HEAP = { stateBackend: FlinkStateBackend.HASHMAP };
  const OTHER_STORE = { state: ObjectStore.s3({ bucket: 'new-flink' }) };
  const CONTINUES = 'continues from its last checkpoint';

  passes(
    ['the image, the parallelism and the number change', V1, { ...V2, parallelism: 3 }, CONTINUES],
    ['the claim mode stays', { ...V1, ...CLAIM }, { ...V2, ...CLAIM }, CONTINUES],
    ['a rollback stays in the program', { ...V1, ...BACK }, { ...V2, ...BACK }, CONTINUES],
    ['a start without state stays in the program', { ...V1, ...EMPTY }, { ...V2, ...EMPTY }, CONTINUES],
    ['a rollback is removed', { ...V1, ...BACK }, V2, "Keep restoreFrom: Savepoint.startOfRelease('1.9.0')"],
    ['the job is stopped with a savepoint', V1, { ...V1, ...STOP }, 'stops with a savepoint'],
    ['the state backend changes after a savepoint', { ...V1, ...STOP }, { ...V2, ...HEAP }, 'from its savepoint'],
    ['it is suspended with transactions', { ...V1, ...ONCE }, { ...V1, ...ONCE, suspended: true }, 'their timeout'],
    ['a counter raises the number of a pause', { ...V1, ...STOP }, { ...V2, ...STOP, suspended: true }, 'is removed'],
    ['a pause replaces upgrade', { ...V1, ...STOP }, { ...V2, suspended: true }, 'starts when suspended is removed'],
  );

  needsConsent(
    ['a rollback is added', V1, { ...V2, ...BACK }, 'start of release 1.9.0, or of the next release that ran'],
    ['a rollback skips releases', V1, { ...V2, ...BACK }, 'undoes all releases from 1.9.0 to 1.9.3'],
    ['Flink would delete the start of a release', V1, { ...V2, ...CLAIM }, 'no rollback can go back to it'],
    ['a start without state is added', V1, { ...V2, ...EMPTY, maxParallelism: 1440 }, 'starts without state'],
    [
      'a start without state gets another name',
      { ...V1, ...EMPTY },
      { ...V2, restoreFrom: none('b2') },
      'starts without state',
    ],
    [
      'a path changes under its name',
      { ...V1, restoreFrom: at(PATH, 'a') },
      { ...V2, restoreFrom: at(`${PATH}0`, 'a') },
      `goes back to ${PATH}0`,
    ],
    ['the store changes', V1, { ...V2, ...OTHER_STORE }, "First apply upgrade: Savepoint.to('<name>')"],
    [
      'the store changes while a restoreFrom stays',
      { ...V1, ...EMPTY },
      { ...V2, ...EMPTY, ...OTHER_STORE },
      'waits if there is none',
    ],
    [
      'ignoreUnclaimedState stays for another program',
      { ...V1, ignoreUnclaimedState: true },
      { ...V2, ignoreUnclaimedState: true },
      'Remove ignoreUnclaimedState',
    ],
  );

  stops(
    ['a release is reverted', V2, V1, 'raise release above 1.10.0'],
    ['the image changes under the same number', V1, { ...V1, image: 'fraud:2' }, 'raise release, so that'],
    ['a rollback is added under the same number', V1, { ...V1, ...BACK }, 'raise release, so that'],
    ['upgrade is removed under the same number', { ...V1, ...STOP }, V1, 'raise release above 1.9.3'],
    ['upgrade stays in the next release', { ...V1, ...STOP }, { ...V2, ...STOP }, 'Remove upgrade'],
    ['upgrade stays after a pause', { ...V1, ...STOP, suspended: true }, { ...V2, ...STOP }, 'Remove upgrade'],
    ['upgrade is added to a suspended job', V1, { ...V1, ...STOP, suspended: true }, 'Remove suspended'],
    ['maxParallelism changes', V1, { ...V2, maxParallelism: 1440 }, "Savepoint.none('<new name>')"],
    ['the state backend changes without a savepoint', V1, { ...V2, ...HEAP }, "upgrade: Savepoint.to('<new name>')"],
    [
      'another program would read an unaligned checkpoint',
      { ...V1, ...UNALIGNED },
      { ...V2, ...UNALIGNED },
      'unaligned checkpoint',
    ],
    ['Flink 1.20 becomes 2.2', { ...V1, version: '1.20.3' }, V2, "doesn't guarantee that 2.x reads"],
    [
      'the construct gets another id while a restoreFrom stays',
      { ...V1, ...EMPTY },
      { ...V2, ...EMPTY, id: 'frauds' },
      "processorName: 'fraud'",
    ],
  );

  test('a new processor may have any release, and a rollback that was left in the program', () => {
    expect(check([], { ...V2, ...BACK }).exitCode).toBe(0);
  });

  test.each([
    ['passes', V1, { release: V2.release }],
    ['is stopped', V2, V1],
  ])('the effect on the state is the first finding of a release that %s', (_, was, is) => {
    expect(findingsOf(was, is).findings[0]).toMatchObject({ object: { kind: 'StreamProcessor' }, path: 'release' });
  });
});

describe.each<[string, Program, Program]>([
  ['a release', { release: '1' }, { release: '2' }],
  ['the operator', { operator: 'native' }, { operator: 'native' }],
])('SQL with %s', (_, first, second) => {
  const sql = (run: Program, statements: string): any => ({
    ...run,
    application: FlinkApplication.sql({
      version: FlinkVersion.of('2.2.1'),
      image: 'registry.example.com/sql:1',
      statements,
    }),
  });
  const SUMS = 'INSERT INTO sums SELECT id, SUM(price) FROM orders GROUP BY id;';

  test('needs consent for another query, and the finding shows it', () => {
    const [was, is] = [sql(first, SUMS), sql(second, SUMS.replace('price', 'tax'))];
    expect(findingsOf(was, is).findings[0]).toMatchObject({
      rule: 'change/stream-state',
      path: 'statements',
      is: expect.stringContaining('SUM(tax)'),
    });
    expect(findingsOf(was, is, ['change/stream-state']).exitCode).toBe(0);
  });

  test('passes with a comment', () => {
    expect(check(sql(first, SUMS), sql(second, `-- daily\n${SUMS}`)).exitCode).toBe(0);
  });

  test('may have another query if it starts without state', () => {
    const restarted = { ...sql(second, SUMS.replace('price', 'tax')), restoreFrom: none('r9') };
    expect(findingsOf(sql(first, SUMS), restarted).findings.map(({ path }) => path)).not.toContain('statements');
    expect(JSON.stringify(findingsOf(sql(first, SUMS), restarted).findings)).toContain('overwrite the totals');
  });
});

describe.each<[string, Program, Program]>([
  ['a release', R8, R9],
  ['Flink 1.20', { ...R8, version: '1.20.3' }, { ...R9, version: '1.20.3' }],
  ['the operator', { operator: 'native' }, { operator: 'native' }],
])('the operators of a job with %s', (_, first, second) => {
  const files = (run: Program, parallelism: number) => ({ ...run, parallelism, writesFiles: true });
  const set = (run: Program, key: string, value: string) => ({ ...run, config: { [key]: value } });
  const PHASES = 'table.optimizer.agg-phase-strategy';

  needsConsent(
    ['a file sink is rescaled from 1', files(first, 1), files(second, 2), 'write parallelism: 1, or'],
    ['a file sink is rescaled to 1', files(first, 3), files(second, 1), 'write parallelism: 3, or'],
    ['a setting of the planner is added', first, set(second, PHASES, 'ONE_PHASE'), 'can change the operators'],
    ['chaining is switched on again', set(first, 'pipeline.operator-chaining.enabled', 'false'), second, 'undo it'],
  );

  passes(
    ['a file sink is rescaled from 2 to 3', files(first, 2), files(second, 3), ''],
    ['a job without files is rescaled from 1', { ...first, parallelism: 1 }, second, ''],
    ['a setting of the planner stays', set(first, PHASES, 'ONE_PHASE'), set(second, PHASES, 'ONE_PHASE'), ''],
    ['the state gets a time to live', first, set(second, 'table.exec.state.ttl', '1 d'), ''],
  );
});

describe('a savepoint of another environment', () => {
  const production = { state: ObjectStore.s3({ bucket: 'shop-flink', path: 'production' }) };
  const from = (path: string) => ({ restoreFrom: at(path, 'repair') });
  const foreignPaths = (was: Program | undefined, is: Program) =>
    compareManifests(was ? manifests(was) : [], manifests(is))
      .filter(({ path, rule }) => path === 'savepoint' && rule === 'change/stream-state')
      .map((finding) => finding.is);
  const STAGING = 's3://shop-flink/staging/streams/fraud/checkpoints/5c8a1e/chk-7';

  test.each<[string, Program]>([
    ['a release', { release: '7' }],
    ['the operator', { operator: 'native' }],
  ])('is reported for a new processor with %s', (_, way) => {
    expect(foreignPaths(undefined, { ...production, ...way, ...from(STAGING) })).toEqual([STAGING]);
  });

  test("is not covered by the other environment's accepted restoreFrom", () => {
    const found = compareManifests(
      manifests({ ...production, release: '6' }),
      manifests({ ...production, release: '7', ...from(STAGING) }),
    );
    const entry = { object: 'StreamProcessor streams/fraud', rule: 'change/stream-state', reason: 'repairs staging' };
    const exitCodeWith = (...fields: string[]) =>
      decideVerdict(found, [], { accepted: fields.map((field) => ({ ...entry, field })) }).exitCode;
    expect([exitCodeWith('restoreFrom'), exitCodeWith('restoreFrom', 'savepoint')]).toEqual([1, 0]);
  });

  test('is reported in the folder of a processor whose name begins alike', () => {
    const path = PATH.replace('fraud', 'fraud-test');
    expect(foreignPaths({ release: '6' }, { release: '7', ...from(path) })).toEqual([path]);
  });

  test.each<[string, Program, Program]>([
    ['its own folder', {}, from(PATH)],
    ['its own folder, with the scheme of Hadoop', {}, from(PATH.replace('s3:', 's3a:'))],
    ['its previous store', {}, { ...production, ...from(PATH) }],
    ['the folder of its previous name', {}, { id: 'frauds', ...from(PATH) }],
    ['a restoreFrom that stays in the program', from(STAGING), from(STAGING)],
  ])('is not a path in %s', (_, was, is) => {
    expect(foreignPaths({ ...was, release: '6' }, { ...is, release: '7' })).toEqual([]);
  });
});

describe('after manifests of 622ad5b', () => {
  test.each<[string, Program, Program]>([
    ['another Kafka cluster', { reads: ['events'] }, { ...R8, reads: ['events2'] }],
    [
      'another Kafka cluster on the operator',
      { operator: 'native', reads: ['events'] },
      { operator: 'native', reads: ['events2'] },
    ],
    ['another major version', { ...VOLUME, version: '1.20.3' }, { ...R8, ...VOLUME }],
    ['an earlier minor version', { version: '2.3.0' }, R8],
  ])('check stops %s', (_, was, is) => {
    expect(check(formerly(was), is).exitCode).toBe(1);
  });

  test('the update of a FlinkDeployment restarts the job with its state', () => {
    const { findings } = decideVerdict(
      compareManifests(released('flink-operator'), manifests({ operator: 'native', version: '1.20.3' })),
      [],
    );
    expect(findings.filter(({ path }) => path.includes('initContainers'))).toEqual([
      expect.objectContaining({ remedy: expect.stringContaining('with a savepoint') }),
    ]);
  });
});

test('workers compare the image of the leaders with the one that the platform has pinned', () => {
  const pinned = `fraud:1@sha256:${'0'.repeat(64)}`;
  const objects = manifests({ platform: Platform.onPrem({ images: { 'fraud:1': pinned } }) });
  const [worker] = objects.find(({ kind }) => kind === 'Deployment').spec.template.spec.containers;
  expect(worker.env).toContainEqual({ name: 'IMAGE', value: pinned });
  expect(objects.flatMap(({ data }) => data?.image ?? [])).toEqual([`${pinned}\n`]);
});

describe('on the operator', () => {
  const on = (cases: Case[]) =>
    cases.map(([when, was, is, says]): Case => [
      when,
      { operator: 'native', ...was },
      { operator: 'native', ...is },
      says,
    ]);
  const back = (name: string, path = PATH) => ({ restoreFrom: at(path, name, { redeploy: true }) });

  passes(
    ...on([
      ['the program changes', {}, { image: 'fraud:2', parallelism: 3 }, 'stops the job with a savepoint'],
      ['Flink gets a later minor version', { version: '2.1.0' }, {}, 'stops the job with a savepoint'],
      ['the state backend changes', {}, { stateBackend: FlinkStateBackend.HASHMAP }, 'stops the job with a savepoint'],
      [
        'a release follows a rollback',
        back('r2'),
        { ...back('r2'), image: 'fraud:2' },
        'stops the job with a savepoint',
      ],
      ['a path without redeploy is removed', { restoreFrom: at(PATH, 'r2') }, {}, 'the job keeps its state'],
      ['it is suspended', {}, { suspended: true }, 'keeps the job stopped'],
      ['it is resumed', { suspended: true }, {}, 'starts the job from its last state'],
    ]),
  );

  needsConsent(
    ...on([
      [
        'the store changes',
        {},
        { state: ObjectStore.s3({ bucket: 'new-flink' }) },
        'Its pods must be able to read that folder',
      ],
      ['the job goes back to a path', {}, back('r2'), `cancels the job and starts it from ${PATH}`],
      [
        'the job goes back to the same path again',
        back('r2'),
        back('r3'),
        `cancels the job and starts it from ${PATH}`,
      ],
      ['the job goes back to the version of its state', {}, { ...back('r2'), version: '1.20.3' }, 'cancels the job'],
      [
        'the job goes back to a state with another maxParallelism',
        { restoreFrom: none('r2'), maxParallelism: 120 },
        back('r3'),
        'has the maximum parallelism 720 too',
      ],
      [
        'it starts without state, with changes that no state allows',
        { version: '1.20.3', reads: ['events'] },
        { restoreFrom: none('r2'), maxParallelism: 1440, reads: ['events2'] },
        'starts it without state',
      ],
      ['it would delete its savepoint', {}, CLAIM, 'no rollback can go back to it'],
      ['it drops unclaimed state', {}, { ignoreUnclaimedState: true }, 'drops the state of each operator'],
    ]),
  );

  stops(
    ...on([
      [
        'a path is added that the operator would ignore',
        {},
        { restoreFrom: at(PATH, 'r2') },
        `Savepoint.at('${PATH}', '<new name>', { redeploy: true })`,
      ],
      ['the restoreFrom of a rollback is removed', back('r2'), {}, 'a revert of this change would cancel it'],
      [
        'a rollback is reverted to an earlier one',
        back('r3'),
        back('r2', `${PATH}0`),
        `Write restoreFrom: Savepoint.at('${PATH}', 'r3', { redeploy: true }) again`,
      ],
      ['Flink 1.20 becomes 2.2', { version: '1.20.3' }, {}, "doesn't guarantee that 2.x reads the state of 1.x"],
      ['Flink 2.2 becomes 1.20', {}, { version: '1.20.3' }, 'an older version reads the state of 2.2'],
      ['Flink 2.2 becomes 2.1', {}, { version: '2.1.0' }, 'an older version reads the state of 2.2'],
      [
        'it reads another Kafka cluster',
        { reads: ['events'] },
        { reads: ['events2'] },
        'offsets of the cluster events,',
      ],
      ['maxParallelism changes', {}, { maxParallelism: 1440 }, 'write 720 again'],
      [
        'standalone is switched on',
        { version: '1.20.3' },
        { version: '1.20.3', operator: 'standalone' },
        'rejects another mode',
      ],
      [
        'standalone is switched off',
        { version: '1.20.3', operator: 'standalone' },
        { version: '1.20.3' },
        'standalone: true',
      ],
      ['the construct gets another id', {}, { id: 'frauds' }, 'keep it'],
      ['operator is removed', {}, { operator: undefined }, 'First apply suspended: true with the operator'],
    ]),
  );
});
