import { spawnSync } from 'child_process';
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';

const SCRIPT = path.join(__dirname, '../../build/conda-install.sh');

/** Leaves a file in the folder and in the cache, and then ends as the next word of OUTCOMES says. */
const MICROMAMBA = `#!/usr/bin/env bash
set -eu
echo "$*" >> calls
mkdir programs "$CONDA_PKGS_DIRS"
touch programs/helm "$CONDA_PKGS_DIRS/index"
case $(cut -d ' ' -f $(wc -l < calls) <<< "$OUTCOMES") in
  abort)
    ulimit -c 0
    kill -ABRT $$
    ;;
  refuse)
    [[ $* == *--quiet* ]] || echo 'helm does not exist' >&2
    exit 1
    ;;
esac
`;

let folder: string;
const inFolder = (name: string) => path.join(folder, name);
const calls = () => fs.readFileSync(inFolder('calls'), 'utf8').trimEnd().split('\n');

function install(...outcomes: string[]) {
  const env = { PATH: `${folder}:${process.env.PATH}`, TMPDIR: inFolder('tmp'), OUTCOMES: outcomes.join(' ') };
  return spawnSync(SCRIPT, ['programs', '--no-deps', 'helm'], { cwd: folder, env, encoding: 'utf8' });
}

beforeEach(() => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'conda-install-'));
  fs.mkdirSync(inFolder('tmp'));
  fs.writeFileSync(inFolder('micromamba'), MICROMAMBA, { mode: 0o755 });
});

afterEach(() => fs.rmSync(folder, { recursive: true }));

test('a successful installation runs once and leaves no cache', () => {
  expect(install('succeed').status).toBe(0);
  expect(calls()).toEqual(['create --yes --prefix programs --channel conda-forge --no-deps helm']);
  expect(fs.readdirSync(inFolder('tmp'))).toEqual([]);
});

test('an aborted installation is repeated without its files and its cache', () => {
  expect(install('abort', 'succeed')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('aborted in attempt 1 of 3'),
  });
  expect(fs.readdirSync(inFolder('programs'))).toEqual(['helm']);
});

test('the third abort is final', () => {
  expect(install('abort', 'abort', 'abort', 'succeed').status).toBe(134);
  expect(calls()).toHaveLength(3);
});

test('a missing package fails at once, with the reason', () => {
  expect(install('refuse', 'succeed')).toMatchObject({ status: 1, stderr: 'helm does not exist\n' });
  expect(calls()).toHaveLength(1);
});

test('an existing folder is refused and keeps its files', () => {
  fs.mkdirSync(inFolder('programs'));
  fs.writeFileSync(inFolder('programs/notes'), '');
  expect(install('abort')).toMatchObject({ status: 2, stderr: expect.stringContaining('programs already exists') });
  expect(fs.readdirSync(inFolder('programs'))).toEqual(['notes']);
});
