import { events } from './events';
import { fraud, synthesized } from './fraud';
import { Metrics, Savepoint } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';

/** Returns the exit code of each change and its findings inside of systems. */
function found(...states: any[][]): [number, string[]][] {
  return states.slice(1).map((state, i) => {
    const { exitCode, findings } = decideVerdict(compareManifests(states[i], state), []);
    return [
      exitCode,
      findings.filter(({ object }) => object.apiVersion === 'cdk8s-data').map(({ rule, path }) => `${rule} ${path}`),
    ];
  });
}

test('a stream is released twice, each time with a savepoint, and only its pauses are reported', () => {
  const { to, named } = Savepoint;
  expect(
    found(
      fraud(),
      fraud({ upgrade: to('r2') }),
      fraud({ image: '2.0', restoreFrom: named('r2') }),
      fraud({ image: '2.0', restoreFrom: named('r2'), upgrade: to('r3') }),
      fraud({ image: '3.0', restoreFrom: named('r3') }),
    ),
  ).toEqual([
    [0, ['change/contents upgrade']],
    [0, []],
    [0, ['change/contents upgrade']],
    [0, []],
  ]);
});

test('a stream gets metrics in one commit, if the commit names a new run', () => {
  const metrics = Metrics.ofSystem();
  expect(found(synthesized(), synthesized({ metrics, restoreFrom: Savepoint.named('r2') }))).toEqual([
    [0, ['change/contents restoreFrom']],
  ]);
  expect(found(synthesized(), synthesized({ metrics }))).toEqual([[1, []]]);
});

test('a Kafka cluster gets a topic, partitions, a user and a longer retention, and only the partitions are reported', () => {
  const config = { 'retention.ms': '1209600000' };
  expect(
    found(
      events(),
      events({ topics: { orders: {}, clicks: {} } }),
      events({ topics: { orders: { partitions: 24 }, clicks: {} } }),
      events({ topics: { orders: { partitions: 24, config }, clicks: {} }, report: true }),
    ),
  ).toEqual([
    [0, []],
    [0, ['change/contents partitions']],
    [0, []],
  ]);
});

test.each([
  ['the first release', undefined, Savepoint.named('r2')],
  ['a later release', Savepoint.named('r2'), Savepoint.named('r3')],
])('%s of a stream in one commit passes with --strict', (_, was, is) => {
  const findings = compareManifests(synthesized({ restoreFrom: was }), synthesized({ image: '2.0', restoreFrom: is }));
  expect(decideVerdict(findings, [], { strict: true }).exitCode).toBe(0);
});

test('a rollback of a stream in one commit passes with --strict only when it is accepted', () => {
  const findings = compareManifests(
    synthesized({ restoreFrom: Savepoint.named('r3') }),
    synthesized({ image: '2.0', restoreFrom: Savepoint.named('r3', 'r4') }),
  );
  expect(decideVerdict(findings, [], { strict: true }).exitCode).toBe(1);
  expect(decideVerdict(findings, ['change/stream-state'], { strict: true }).exitCode).toBe(0);
});

test('a changed stream needs a new run even if Flux replaces its Job', () => {
  const forced = (image: string) =>
    synthesized({ image }).map((object) => {
      object.metadata.annotations = { ...object.metadata.annotations, 'kustomize.toolkit.fluxcd.io/force': 'enabled' };
      return object;
    });
  expect(compareManifests(forced('1.0'), forced('2.0'))).toContainEqual(
    expect.objectContaining({ rule: 'change/job', remedy: expect.stringContaining('with a new name') }),
  );
});
