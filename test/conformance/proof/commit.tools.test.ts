import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { changedSince, commitToProve } from '../../../conformance/proof/commit';

let root: string;
const git = (...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
    cwd: root,
    encoding: 'utf8',
  });
const write = (file: string, text: string) => writeFileSync(join(root, file), text);
const readme = (pause: string) =>
  ['Kafka', 'Kafka on Strimzi', 'PostgreSQL on CloudNativePG', 'Valkey', 'Cassandra']
    .map((system) => `| ${system} | ${pause} |\n`)
    .join('');

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'proof-commit-'));
  mkdirSync(join(root, 'docs/reference'), { recursive: true });
  write('guide.md', 'See the [proof](docs/reference/proof.md) *(partly out of date)*.\n');
  write('README.md', readme('1 s'));
  write('docs/reference/proof.json', '{}');
  write('probe.sh', 'true');
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--message=first');
});
afterEach(() => rmSync(root, { recursive: true }));

test('the files, marks and headlines that an earlier proof has written may be uncommitted', () => {
  write('docs/reference/proof.json', '{ "kafka": {} }');
  write('guide.md', 'See the [proof](docs/reference/proof.md).\n');
  write('README.md', readme('2 s'));
  expect(commitToProve(root)).toBe(git('rev-parse', 'HEAD').slice(0, 12));
});

test.each<[string, string, () => void]>([
  ['a changed script', 'probe.sh', () => write('probe.sh', 'false')],
  ['a deleted script', 'probe.sh', () => rmSync(join(root, 'probe.sh'))],
  ['a new file', 'new.ts', () => write('new.ts', '')],
  ['a page with other text', 'guide.md', () => write('guide.md', 'Other commands.\n')],
  ['a README with other text', 'README.md', () => write('README.md', `${readme('1 s')}Other commands.\n`)],
])('%s is refused', (_, file, change) => {
  change();
  expect(() => commitToProve(root)).toThrow(`these files are not committed: ${file}.`);
});

test('a commit during the run is noticed', () => {
  const tested = commitToProve(root);
  write('probe.sh', 'false');
  git('commit', '--quiet', '--all', '--message=second');
  expect(changedSince(tested, root)).toEqual(['probe.sh']);
});
