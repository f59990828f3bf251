import { Suite } from '../../../conformance/harness/suite';
import { experimentFiles } from '../../../conformance/proof/experiment-files';
import { suiteKey } from '../../../conformance/proof/key';
import { SourceTree } from '../../../conformance/proof/source-tree';
import { SUITES } from '../../../conformance/suites';

const TREE = new SourceTree();
const findSuite = (name: string) => SUITES.find((suite) => suite.name === name)!;
const addCode = (text: string) => `${text}\nfail();\n`;
const changeCommands = (text: string) => text.replaceAll('kubectl ', 'kubectl --wait ');

/** The edits of a tree don't reach the manifests, so their synthesis would only take time. */
const withoutManifests = (suite: Suite): Suite => ({ ...suite, worlds: [], declared: undefined });

function isOutdatedBy(name: string, file: string, edit: (text: string) => string): boolean {
  const suite = withoutManifests(findSuite(name));
  expect(TREE.expand(file)).toEqual([file]);
  return suiteKey(suite, new SourceTree({ [file]: edit })) !== suiteKey(suite, TREE);
}

test.each([
  ['status', true],
  ['postgresql-jobs', false],
])('another version of Kubernetes outdates %s: %s', (name, isOutdated) => {
  const suite = withoutManifests(findSuite(name));
  expect(suiteKey(suite, TREE, '1.99.0') !== suiteKey(suite, TREE)).toBe(isOutdated);
});

test('an emptied test file outdates its suite', () => {
  expect(isOutdatedBy('status', 'conformance/status/tests/status.test.ts', () => '')).toBe(true);
});

test.each([
  ['status', 'src/cli/status/pods.ts'],
  ['status', 'src/cli/preflight/cli.ts'],
  ['status', 'src/systems/postgresql/commands/scripts/health.sh'],
  ['gray-failures-kafka', 'src/systems/kafka/commands/scripts/health.sh'],
  ['gray-failures-cloudnative-pg', 'src/systems/postgresql/commands/scripts/health.sh'],
  ['gitops-deletions', 'src/cli/check/cli.ts'],
  ['reader', 'src/core/manifests/read/yaml.ts'],
  ['cloudnative-pg-cost', 'src/cli/cost/cli.ts'],
  ['kafka', 'conformance/systems/kafka/experiments/crashes.ts'],
  ['kafka', 'conformance/harness/guarantees/broken.ts'],
  ['kafka', 'conformance/harness/cluster/node.ts'],
  ['kafka-hangs', 'conformance/gray-failures/faults.ts'],
  ['kafka-grants', 'conformance/systems/kafka/grants/Access.java'],
  ['existing-postgresql', 'conformance/existing/postgresql/foreign.sh'],
  ['stream-alerts', 'conformance/stream-alerts/recorded/spark-idle.txt'],
  ['postgresql', 'conformance/images/postgresql/prepare.sh'],
])('%s is outdated by a change of %s', (name, file) => {
  expect(isOutdatedBy(name, file, addCode)).toBe(true);
});

test.each([
  ['status', 'src/cli/cost/cli.ts'],
  ['gray-failures-kafka', 'src/cli/preflight/cli.ts'],
  ['cloudnative-pg', 'src/cli/vendor/cli.ts'],
])('%s is not outdated by %s, which it does not test', (name, file) => {
  expect(isOutdatedBy(name, file, addCode)).toBe(false);
});

test.each([
  ['new-ca-kafka', 'docs/tasks/credentials.md'],
  ['shop', 'docs/guide.md'],
  ['upgrades-valkey', 'docs/valkey/README.md'],
])('%s is outdated by the commands of %s, but not by its prose', (name, page) => {
  expect(isOutdatedBy(name, page, changeCommands)).toBe(true);
  expect(isOutdatedBy(name, page, (text) => `${text}\nAnother sentence.\n`)).toBe(false);
});

test('comments outdate nothing', () => {
  expect(isOutdatedBy('status', 'src/cli/status/cli.ts', (text) => text.replace(';\n', '; // why\n\n'))).toBe(false);
  expect(isOutdatedBy('status', 'src/systems/postgresql/commands/scripts/health.sh', (text) => `${text}# why\n`)).toBe(
    false,
  );
});

test('no suite depends on a list that all systems share', () => {
  const files = SUITES.flatMap((suite) => experimentFiles(suite, TREE));
  expect(files.filter((file) => /^conformance\/(.*\/)?(suites|claims|labels|targets)\.ts$/.test(file))).toEqual([]);
});

test('a command that does not exist is refused', () => {
  expect(() => experimentFiles({ ...findSuite('status'), commands: ['state'] }, TREE)).toThrow('src/cli/state/cli.ts');
});

describe.each([
  ['postgresql', 'kafka'],
  ['postgresql', 'cassandra'],
  ['kafka', 'postgresql'],
])('a change to all scripts, images and experiments of %s', (changed, other) => {
  const files = [...TREE.expand('conformance'), ...TREE.expand('src')].filter((file) => file.includes(changed));
  const edited = new SourceTree(Object.fromEntries(files.map((file) => [file, addCode])));
  // Kafka Connect captures tables of PostgreSQL.
  const suitesOf = (system: string) => SUITES.filter(({ name }) => name.includes(system) && !name.includes('connect'));
  const outdated = (suites: Suite[]) =>
    suites
      .map(withoutManifests)
      .filter((suite) => suiteKey(suite, edited) !== suiteKey(suite, TREE))
      .map(({ name }) => name);

  test('outdates its suites', () => {
    expect(outdated(suitesOf(changed))).toEqual(suitesOf(changed).map(({ name }) => name));
  });

  test(`leaves the suites of ${other} alone`, () => {
    expect(outdated(suitesOf(other))).toEqual([]);
  });
});

test("the manifests of Kafka's suites have no script of PostgreSQL", () => {
  const hasScript = ({ declared }: Suite) => JSON.stringify(declared?.() ?? []).includes('psql');
  expect(hasScript(findSuite('upgrades-postgresql'))).toBe(true);
  expect(SUITES.filter(({ name }) => name.endsWith('-kafka')).filter(hasScript)).toEqual([]);
});

test('other manifests outdate a suite', () => {
  const suite = findSuite('upgrades-postgresql');
  const objects = JSON.stringify(suite.declared!());
  const keyWith = (text: string) => suiteKey({ ...suite, declared: () => JSON.parse(text) }, TREE);
  expect(keyWith(objects)).toBe(suiteKey(suite, TREE));
  expect(keyWith(objects.replace('initdb', 'false'))).not.toBe(keyWith(objects));
});
