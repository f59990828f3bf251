import { execFileSync, spawnSync } from 'child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { parse } from 'yaml';

/** The pipeline in docs/commands/check.md. The tests run it with stand-ins for the commands that it calls. */
const PAGE = readFileSync(join(__dirname, '../../../docs/commands/check.md'), 'utf8');
const [, GITLAB] = /```yaml\n(changes:[^]*?)```/.exec(PAGE)!;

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
  const commands: Record<string, string> = { npx: check, npm: '#!/bin/sh\n', curl: send };
  for (const [name, text] of Object.entries(commands)) {
    writeFileSync(join(home, 'bin', name), text);
    chmodSync(join(home, 'bin', name), 0o755);
  }
  const { status, stdout } = spawnSync('bash', ['-e', '-c', script.replaceAll('/tmp/before', join(home, 'before'))], {
    cwd: join(home, 'work'),
    encoding: 'utf8',
    env: { PATH: `${home}/bin:${process.env.PATH}`, CI_MERGE_REQUEST_DIFF_BASE_SHA: base },
  });
  return { status, sent: existsSync(join(home, 'sent')), stdout };
}

describe('the example for GitLab CI', () => {
  const script: string = parse(GITLAB).changes.script.join('\n');

  test.each([
    ['comments on a change that must not be applied, and fails', '### no', 1, { status: 1, sent: true }],
    ['comments on a change that can be applied, and succeeds', '### yes', 0, { status: 0, sent: true }],
    ['sends no comment if nothing changes', '', 0, { status: 0, sent: false }],
  ])('%s', (_, comment, exitCode, expected) => {
    expect(run(script, comment, exitCode)).toMatchObject(expected);
    expect(readFileSync(join(home, 'compared'), 'utf8')).toBe('before');
  });

  test('succeeds with a token that can only read', () => {
    expect(run(script, '### yes', 0, false)).toMatchObject({ status: 0, stdout: expect.stringContaining('### yes') });
  });
});

test('the example has at most ten lines', () => {
  expect(GITLAB.trim().split('\n').length).toBeLessThanOrEqual(10);
});
