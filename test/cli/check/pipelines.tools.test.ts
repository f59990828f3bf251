import { execFileSync, spawnSync } from 'child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { parse } from 'yaml';

/** The pipelines in docs/commands/check.md. The tests run them with stand-ins for the commands that they call. */
const PAGE = readFileSync(join(__dirname, '../../../docs/commands/check.md'), 'utf8');
const [github, gitlab] = [...PAGE.matchAll(/```yaml\n([\s\S]*?)```/g)]
  .map(([, text]) => text)
  .filter((text) => text.includes('npx'));
const LOOP = /```sh\n(for dist [\s\S]*?)```/.exec(PAGE)![1];

const SCRIPTS: [string, string][] = [
  [
    'GitHub Actions',
    parse(github)
      .jobs.changes.steps.flatMap((step: any) => step.run ?? [])
      .join('\n'),
  ],
  ['GitLab CI', parse(gitlab).changes.script.join('\n')],
];

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  mkdirSync(join(home, 'bin'));
  mkdirSync(join(home, 'work/dist/prod'), { recursive: true });
});
afterEach(() => rmSync(home, { recursive: true }));

const git = (...words: string[]) =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], {
    cwd: join(home, 'work'),
    encoding: 'utf8',
    stdio: 'pipe',
  }).trim();

function commit(text: string): string {
  writeFileSync(join(home, 'work/dist/prod/all.yaml'), text);
  git('add', 'dist');
  git('commit', '--quiet', '--message', text);
  return git('rev-parse', 'HEAD');
}

/** Runs a script in a repository with two commits. `canComment`: whether the token may write. */
function run(script: string, comment: string, exitCode: number, canComment = true) {
  git('init', '--quiet');
  const base = commit('before');
  commit('after');
  const check = `#!/bin/sh\n[ "$1" = cdk8s-data ] || exit 0\ncat "$4"/all.yaml "$4"/*/all.yaml > ${home}/compared 2> /dev/null\nprintf %s '${comment}'\nexit ${exitCode}\n`;
  const send = `#!/bin/sh\necho "$*" > ${home}/sent\nexit ${canComment ? 0 : 1}\n`;
  const commands: Record<string, string> = { npx: check, npm: '#!/bin/sh\n', gh: send, curl: send };
  for (const [name, text] of Object.entries(commands)) {
    writeFileSync(join(home, 'bin', name), text);
    chmodSync(join(home, 'bin', name), 0o755);
  }
  const { status, stdout } = spawnSync('bash', ['-e', '-c', script.replaceAll('/tmp/before', join(home, 'before'))], {
    cwd: join(home, 'work'),
    encoding: 'utf8',
    env: { PATH: `${home}/bin:${process.env.PATH}`, NUMBER: '7', CI_MERGE_REQUEST_DIFF_BASE_SHA: base },
  });
  return { status, sent: existsSync(join(home, 'sent')), stdout };
}

describe.each(SCRIPTS)('the example for %s', (_, script) => {
  test.each([
    ['comments on a change that must not be applied, and fails', '### no', 1, { status: 1, sent: true }],
    ['comments on a change that can be applied, and succeeds', '### yes', 0, { status: 0, sent: true }],
    ['sends no comment if nothing changes', '', 0, { status: 0, sent: false }],
  ])('%s', (__, comment, exitCode, expected) => {
    expect(run(script, comment, exitCode)).toMatchObject(expected);
    expect(readFileSync(join(home, 'compared'), 'utf8')).toBe('before');
  });

  test('succeeds with a token that can only read', () => {
    expect(run(script, '### yes', 0, false)).toMatchObject({ status: 0, stdout: expect.stringContaining('### yes') });
  });
});

test('both examples have at most ten lines', () => {
  for (const text of [github, gitlab]) expect(text.trim().split('\n').length).toBeLessThanOrEqual(10);
});

test('the loop over environments keeps the comment and the result of each one, including a removed one', () => {
  mkdirSync(join(home, 'work/dist/dev'));
  mkdirSync(join(home, 'before/dist/test'), { recursive: true });
  const script = `${LOOP}\nexit \${failed:-0}`;
  expect(run(script, '#', 1).status).toBe(1);
  expect(readFileSync(join(home, 'work/changes.md'), 'utf8')).toBe('###');
});

test('the loop passes if no environment fails', () => {
  mkdirSync(join(home, 'before/dist/prod'), { recursive: true });
  expect(run(`${LOOP}\nexit \${failed:-0}`, '', 0).status).toBe(0);
});
