import { FlinkLogLevel, FlinkOperator, FlinkVersion, Risk, Savepoint, StreamProcessorProps } from '../../../src';
import { compareReleases } from '../../../src/workloads/stream/release-number';
import { expectAcceptableError } from '../../risks';
import { complaint, declare, synth } from '../../workloads/stream/declare';

const OPERATOR = { operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }) };

const jobOf = (props: Partial<StreamProcessorProps>) => synth(props).objects.find(({ kind }) => kind === 'Job');

describe('the Job of a release', () => {
  test.each([
    ['42', 'fraud-leader-42-73475cb40'],
    ['1.4.2', /^fraud-leader-1-4-2-[0-9a-f]{6}$/],
    ['20261229.101', /^fraud-leader-101-[0-9a-f]{8}$/],
  ])('%s has a name with its number and a hash', (release, name) => {
    expect(jobOf({ release }).metadata.name).toMatch(name);
  });

  test('is the same for all spellings of the number', () => {
    expect(jobOf({ release: 'v2026.01.00' })).toEqual(jobOf({ release: '2026.1.0' }));
  });

  test('fits the longest name of a processor', () => {
    expect(() => declare({ release: '1.10.100.1000' }, {}, 'f'.repeat(41))).not.toThrow();
  });
});

test('releases are ordered by their numbers', () => {
  const ordered = ['1', '1.4', '1.4.0', '1.9.3', '1.10.0', '9', '10', '9007199254740992', '9007199254740993'];
  expect([...ordered].reverse().sort(compareReleases)).toEqual(ordered);
});

test('only the TaskManagers of a release may delete Jobs', () => {
  const rule = { apiGroups: ['batch'], resources: ['jobs'], verbs: ['delete', 'list'] };
  expect(synth({ release: '1' }).find('Role', 'fraud-worker').rules).toContainEqual(rule);
  const operated = synth(OPERATOR, { version: FlinkVersion.of('2.2.1') });
  expect(operated.find('Role', 'fraud-worker').rules).not.toContainEqual(rule);
});

test('state without release is refused, and the fix is accepted', () => {
  const [, release] = /^shop\/fraud: release: .*\n {2}fix: release: '(.*)'/.exec(
    complaint(() => declare({ release: undefined })),
  )!;
  expect(jobOf({ release })).toBeDefined();
});

const rollback = { restoreFrom: Savepoint.startOfRelease('1.10.0') };

test.each<[string, Partial<StreamProcessorProps>, string]>([
  ['the hash of a commit', { release: '5c8a1e0' }, "fix: write the pipeline's build number"],
  ['a pre-release', { release: '1.4.2-rc1' }, 'releases must have an order'],
  ['an empty variable', { release: '' }, "fix: write the pipeline's build number"],
  ['the operator', { release: '1', ...OPERATOR }, 'fix: remove release'],
  ['a processor without state', { release: '1', state: undefined }, 'fix: remove release\n  or:  add state'],
  ['a name of the last state', { restoreFrom: Savepoint.named('r8') }, 'fix: remove restoreFrom'],
  ['a rollback without state', { ...rollback, state: undefined }, 'fix: add release, with a number above 1.10.0'],
  ['a rollback with the operator', { ...rollback, ...OPERATOR }, '{ redeploy: true }'],
  ['a rollback under the number of the faulty release', { ...rollback, release: '1.10.0' }, 'fix: raise release above'],
  ['a rollback to a later release', { ...rollback, release: '1.9.3' }, 'fix: raise release above 1.10.0'],
  ['a rollback in upgrade', { release: '2', upgrade: rollback.restoreFrom }, 'fix: move it to restoreFrom'],
])('%s is refused', (_, props, says) => {
  expect(complaint(() => declare(props))).toContain(says);
});

describe('logLevel', () => {
  const FILE = 'log4j-console.properties';
  const DEBUG = { logLevel: FlinkLogLevel.DEBUG };

  test.each(['fraud-leader', 'fraud-worker'])('is in the ConfigMap %s', (name) => {
    expect(synth({}, DEBUG).find('ConfigMap', name).data[FILE]).toContain('rootLogger.level = DEBUG\n');
  });

  test('is in the FlinkDeployment, unless it is the default', () => {
    const version = FlinkVersion.of('2.2.1');
    const specOf = (options: object) => synth(OPERATOR, { version, ...options }).find('FlinkDeployment', 'fraud').spec;
    expect(specOf(DEBUG).logConfiguration[FILE]).toContain('rootLogger.level = DEBUG\n');
    expect(specOf({}).logConfiguration).toBeUndefined();
  });
});

test('the claim mode CLAIM is refused, because it prevents rollbacks', () => {
  const withMode = (mode: string, acceptedRisks?: Risk[]) =>
    declare({ acceptedRisks }, { config: { 'execution.state-recovery.claim-mode': mode } });
  expectAcceptableError((risks) => withMode('CLAIM', risks), /no rollback can go back/);
  expect(() => withMode('NO_CLAIM')).not.toThrow();
});
