import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { stringify } from 'yaml';
import { ours } from './check/objects';
import { COMMAND_NAMES, run } from '../../src/cli/main';
import { STRIMZI } from '../../src/systems/kafka/strimzi/release';
import { loadedSources } from '../build/loaded-sources';

const REPOSITORY = join(__dirname, '..', '..');
const LAUNCHER = join(REPOSITORY, 'bin/cdk8s-data');

test.each([
  [[], 'cdk8s-data <command> [<argument>...]'],
  [['diff'], "got 'diff', expected survives, check, cost, decide,"],
  [['toString'], 'or types. See cdk8s-data --help'],
  [['survive'], '. Write survives\n'],
  [['stauts'], '. Write status\n'],
  [['--verison'], '. Write --version\n'],
  [['check', '--alow'], 'got --alow, expected an option of check. Write --allow\n'],
  [['check', '-previous', 'a'], '. Write --previous\n'],
  [['survives', '--requires=zone'], '. Write --require\n'],
  [['status', '-o', 'json'], '. Write --json\n'],
  [['status', '-ojson'], '. Write --json\n'],
  [['cost', '--format=markdown'], '. Write --markdown\n'],
  [['status', '-o', 'yaml'], '. See cdk8s-data status --help\n'],
  [['check', '--previous', 'a', '--', '-b', '-c'], 'got 2 folders with new manifests: -b, -c'],
  [['types', '--to='], 'got --to without a value'],
  [['vendor', '--alow'], 'got --alow, expected an option of vendor. See cdk8s-data vendor --help'],
])('%j is an error', async (words, error) => {
  const { exitCode, out, err } = await run(words);
  expect([exitCode, out]).toEqual([2, '']);
  expect(err).toContain(error);
});

test.each(['--help', '-h', 'help'])(
  '%s lists the commands on one screen, and prints the usage of each',
  async (word) => {
    const { exitCode, out } = await run([word]);
    const lines = out.split('\n');
    expect(exitCode).toBe(0);
    expect(lines.length).toBeLessThanOrEqual(24);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    for (const name of COMMAND_NAMES) {
      expect(out).toContain(`\n  ${name} `);
      const usage = await run([word, name]);
      expect(usage.out).toMatch(new RegExp(`^cdk8s-data ${name} [^]*\nExamples:\n  cdk8s-data ${name}`));
      expect(await run([name, '--unknown', '-h'])).toEqual(usage);
    }
  },
);

test('the help of vendor has the newest checked release of each operator', async () => {
  expect((await run(['vendor', '--help'])).out).toContain(`Operators: strimzi@${STRIMZI.checkedVersions.at(-1)}, `);
});

test('--version prints the version of the package', async () => {
  const { version } = jest.requireActual('../../package.json');
  expect(await run(['--version'])).toEqual({ exitCode: 0, out: `${version}\n`, err: '' });
});

describe('bin/cdk8s-data as a process', () => {
  let home: string;
  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  });
  afterEach(() => rmSync(home, { recursive: true }));

  function write(file: string, content: string): string {
    const path = join(home, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return path;
  }

  const launchWithInput = (input: string, ...words: string[]) =>
    spawnSync(process.execPath, [LAUNCHER, ...words], { cwd: REPOSITORY, encoding: 'utf8', input });
  const launch = (...words: string[]) => launchWithInput('', ...words);

  /** Returns the sources that a call loads, and the files of dependencies. */
  function loadedBy(...words: string[]): string[] {
    const list = write(
      'list.js',
      "process.on('exit', () => console.log(`\\n${JSON.stringify(Object.keys(require.cache))}`));",
    );
    const { stdout } = spawnSync(process.execPath, ['--require', list, LAUNCHER, ...words], { encoding: 'utf8' });
    return loadedSources(JSON.parse(stdout.trimEnd().split('\n').at(-1)!));
  }

  test.each(['--help', '--version', ...COMMAND_NAMES.map((name) => `${name} --help`)])(
    '%s loads no command',
    (line) => {
      const files = loadedBy(...line.split(' '));
      const isForHelp =
        /^cli\/(main|command\/[-\w]+|\w+\/usage)\.ts$|\/(usage-error|message|warning-log|user-calls|user-frames|python|nearest|operators|release|value|lookups|json-text|secret-names|hide-secrets|library-version)\.ts$/;
      expect(files).toContain('cli/main.ts');
      expect(files.filter((file) => !isForHelp.test(file))).toEqual([]);
    },
  );

  test.each(COMMAND_NAMES)('%s loads neither another command nor the rules of check', (name) => {
    const files = loadedBy(name, '--unknown');
    expect(files.filter((file) => /^cli\/\w+\/cli\.ts$/.test(file))).toEqual([`cli/${name}/cli.ts`]);
    expect(files.includes('cli/check/rules/index.ts')).toBe(name === 'check');
  });

  test.each(COMMAND_NAMES)('%s loads neither cdk8s nor a renderer', (name) => {
    const isForSynthesis =
      /(^|\/)(cdk8s|cdk8s-plus-\d+|constructs)\/|^systems\/.*\/render(\/|er\.ts|\.ts)|^render\/builtin\/manifest\.ts/;
    const files = loadedBy(name, '--unknown');
    expect(files).toContain(`cli/${name}/cli.ts`);
    expect(files.filter((file) => isForSynthesis.test(file))).toEqual([]);
  });

  test.each(['survives', 'check'])('%s loads the slower parser of YAML only for a document that needs it', (name) => {
    const loadsIt = (text: string) => {
      const previous = name === 'check' ? ['--previous', write('old.yaml', stringify(ours({ name: 'old' })))] : [];
      const files = loadedBy(name, ...previous, write('store.yaml', text));
      return files.some((one) => one.startsWith('node_modules/yaml/'));
    };
    const common = stringify(ours());
    expect([loadsIt(common), loadsIt(common.replace('name: store', 'name: &name store'))]).toEqual([false, true]);
  });

  test('survives reads YAML with one file of js-yaml, and loads no module for hashes, archives or processes', () => {
    const list = write(
      'modules.js',
      "process.on('exit', () => console.error([...Object.keys(require.cache), ...process.moduleLoadList].join('\\n')));",
    );
    const words = ['--require', list, LAUNCHER, 'survives', write('store.yaml', stringify(ours()))];
    const { stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
    expect(stderr.match(/js-yaml.*|^NativeModule (fs|crypto|zlib|child_process)$/gm)).toEqual([
      'js-yaml.js',
      'NativeModule fs',
    ]);
  });

  test('reads standard input to its end, such as the output of kubectl or helm', () => {
    const old = write('old.yaml', stringify(ours()));
    const piped = (input: string, ...words: string[]) => launchWithInput(input, 'check', ...words);
    const long = `# ${'a comment '.repeat(20_000)}\n`;
    expect(piped(`${long}---\n${stringify(ours({ spec: { replicas: 2 } }))}`, '--previous', old, '-')).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('change/scale-in'),
    });
    expect(piped(stringify(ours()), '--previous', '-', '-')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('got the previous manifests'),
    });
  });

  test('exits with the code of the command, and writes errors to stderr', () => {
    const [old, now] = [
      write('old.yaml', stringify(ours())),
      write('new.yaml', stringify(ours({ spec: { replicas: 2 } }))),
    ];
    expect(launch('check', '--previous', old, write('same.yaml', stringify(ours())))).toMatchObject({
      status: 0,
      stdout: 'nothing changes\n',
      stderr: '',
    });
    expect(launch('check', '--previous', old, now)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('destroys data (change/scale-in)'),
      stderr: '',
    });
    expect(launch('check')).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('got no --previous'),
    });
    expect(launch('vendor', 'strimzi@1.2.0', '--from', old, '--to', home)).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining('strimzi@1.2.0: definitions: got none'),
    });
  }, 60_000);
});
