import { execFileSync, spawnSync } from 'child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

const SCRIPT = 'build/release-version.sh';

let repo: string;
const read = (file: string) => readFileSync(join(repo, file), 'utf8');
const git = (...words: string[]) =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], { cwd: repo, stdio: 'pipe' });
const commit = (subject: string) => git('commit', '--allow-empty', '--message', subject);
const contact = (email: string) =>
  writeFileSync(join(repo, 'package.json'), JSON.stringify({ name: 'a', version: '0.0.0', author: { email } }));
const release = (version: string) =>
  spawnSync(join(repo, SCRIPT), { env: { ...process.env, RELEASE_VERSION: version }, encoding: 'utf8' });

beforeEach(() => {
  repo = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  cpSync(join(__dirname, '../..', SCRIPT), join(repo, SCRIPT));
  contact('owners@cdk8s-data.test');
  git('init');
  commit('kafka: start');
});
afterEach(() => rmSync(repo, { recursive: true }));

test('the first release gets the version that was asked for', () => {
  expect(release('0.1.0').status).toBe(0);
  expect([JSON.parse(read('package.json')).version, read('dist/version.txt'), read('dist/releasetag.txt')]).toEqual([
    '0.1.0',
    '0.1.0',
    'v0.1.0',
  ]);
});

test('the notes list the commits since the highest tag', () => {
  git('tag', 'v0.9.0');
  commit('valkey: wait');
  git('tag', 'v0.10.0');
  commit('flink: stop');
  expect(release('0.10.1').status).toBe(0);
  expect(read('dist/changelog.md')).toBe('- flink: stop\n');
});

test.each([
  ['', 'is no version'],
  ['v1.2.0', 'is no version'],
  ['1.2', 'is no version'],
  ['1.02.0', 'is no version'],
  ['0.10.0', 'is not above 0.10.0'],
  ['0.9.1', 'is not above 0.10.0'],
])("the version '%s' is refused", (version, problem) => {
  git('tag', 'v0.10.0');
  expect(release(version)).toMatchObject({ status: 1, stderr: expect.stringContaining(problem) });
  expect(existsSync(join(repo, 'dist'))).toBe(false);
});

test('the placeholder address is refused', () => {
  contact('maintainers@example.com');
  expect(release('1.0.0')).toMatchObject({ status: 1, stderr: expect.stringContaining('Set authorAddress') });
});
