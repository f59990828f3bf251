import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { stringify } from 'yaml';
import { configMap, deployment, object, ours, statefulSet } from './objects';
import * as command from '../../../src/cli/check/cli';
import * as comparison from '../../../src/cli/check/environments';
import { errorResult } from '../../../src/cli/command/result';

let home: string;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
});
afterEach(() => rmSync(home, { recursive: true }));

function write(file: string, ...objects: any[]): string {
  const path = join(home, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, objects.map((one) => (typeof one === 'string' ? one : stringify(one))).join('---\n'));
  return path;
}

function run(words: string[]) {
  try {
    return command.run(words);
  } catch (error) {
    return errorResult(error);
  }
}

function check(...words: string[]) {
  return run(['--previous', join(home, 'old'), join(home, 'new'), ...words]);
}

describe('the exit code', () => {
  test.each([
    ['is 0 if nothing changes', [statefulSet()], [statefulSet()], 0],
    ['is 0 if something changes in place', [configMap({ a: '1' })], [configMap({ a: '2' })], 0],
    ['is 0 if pods restart', [deployment()], [deployment({ template: { metadata: { labels: { app: 'store' } } } })], 0],
    ['is 0 if data moves', [ours()], [ours({ spec: { replicas: 4 } })], 0],
    ['is 1 if two steps are needed', [statefulSet()], [statefulSet({ spec: { replicas: 2 } })], 1],
    ['is 1 if Kubernetes forbids the change', [statefulSet()], [statefulSet({ spec: { serviceName: 'shop' } })], 1],
    ['is 1 if data is destroyed', [statefulSet(), configMap({})], [configMap({})], 1],
  ])('%s', (_, before, after, code) => {
    write('old/a.yaml', ...before);
    write('new/a.yaml', ...after);
    expect(check().exitCode).toBe(code);
    expect(JSON.parse(check('--json').out).exitCode).toBe(code);
  });
});

describe('--allow', () => {
  beforeEach(() => {
    write('old/a.yaml', statefulSet(), configMap({}));
    write('new/a.yaml', configMap({}));
  });

  test('lets the findings of a rule through, and the output reports that', () => {
    const { exitCode, out } = check('--allow', 'change/removed-state');
    expect(exitCode).toBe(0);
    expect(out).toContain('destroys data, let through: removed (change/removed-state)');
    expect(out).toMatch(/^can be applied\n[^]*\n1 destroys data \(let through\)\n$/);
  });

  test('lets only that rule through', () => {
    write('new/a.yaml', configMap({}));
    write('old/b.yaml', ours({ name: 'other' }));
    write('new/b.yaml', ours({ name: 'other', spec: { replicas: 1 } }));
    expect(check('--allow=change/removed-state').exitCode).toBe(1);
    expect(check('--allow=change/removed-state', '--allow=change/scale-in').exitCode).toBe(0);
  });

  test('causes a warning if the rule has no finding', () => {
    expect(check('--allow', 'change/removed-state', '--allow', 'change/job').out).toContain(
      '--allow change/job: nothing to let through',
    );
  });

  test.each([
    ['change/scale-ni', 'Write change/scale-in'],
    ['claim-templates', 'Write change/claim-templates'],
    ['change/everything', 'Copy the id from the finding'],
  ])('with the unknown rule %s is an error', (id, hint) => {
    const err = `--allow: rule: got '${id}', expected the id of a rule. ${hint}\n`;
    expect(check('--allow', id)).toEqual({ exitCode: 2, out: '', err });
  });
});

test('the JSON output has the format in docs/commands/check.md', () => {
  write('old/a.yaml', ours(), 'replicas: 1\n');
  write('new/a.yaml', ours({ spec: { replicas: 2 } }));
  expect(JSON.parse(check('--json').out)).toEqual({
    format: 1,
    previous: join(home, 'old'),
    next: join(home, 'new'),
    exitCode: 1,
    worst: 'destroys data',
    changes: [],
    access: { gained: [], lost: [], unknown: [] },
    findings: [
      {
        object: { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: 'shop', name: 'store' },
        path: 'spec.replicas',
        class: 'destroys data',
        rule: 'change/scale-in',
        was: 3,
        is: 2,
        todo: expect.stringContaining('draining: [2]'),
        allowed: false,
        judged: true,
        data: 'likely',
        file: join(home, 'new/a.yaml'),
        line: expect.any(Number),
      },
      expect.objectContaining({
        object: { apiVersion: 'cdk8s-data', kind: 'File', name: join(home, 'old/a.yaml') },
        rule: 'change/skipped-file',
        judged: false,
      }),
    ],
    notes: [
      {
        file: join(home, 'old/a.yaml'),
        line: expect.any(Number),
        text: 'no Kubernetes object: it has no apiVersion and kind',
      },
    ],
    warnings: [],
  });
});

describe('folders', () => {
  test('are read with their subfolders, and the names of the files do not matter', () => {
    write('old/a.yaml', configMap({ a: '1' }));
    write('old/deep/er/b.yml', deployment());
    write('old/deep/c.json', JSON.stringify(object('v1', 'Service', 's')));
    write('old/README.md', 'no: [manifest');
    write('old/.git/d.yaml', 'no: [manifest');
    write('old/node_modules/x/e.yaml', 'no: [manifest');
    write('new/everything.yaml', object('v1', 'Service', 's'), deployment(), configMap({ a: '1' }));
    symlinkSync(join(home, 'old'), join(home, 'old/deep/again'));
    expect(check()).toEqual({ exitCode: 0, out: 'nothing changes\n', err: '' });
  });

  test('can be replaced by files', () => {
    const [old, now] = [write('old.yaml', configMap({ a: '1' })), write('new.yaml', configMap({ a: '1' }))];
    expect(run([now, '--previous', old]).out).toBe('nothing changes\n');
  });

  test('with previous manifests may be empty, so that every object is new', () => {
    mkdirSync(join(home, 'old'));
    write('new/a.yaml', configMap({}));
    expect(check().out).toMatch(
      /^can be applied\n\nConfigMap shop\/settings \(.*new\/a\.yaml:1\)\n {2}in place: added \(change\/added\)/,
    );
  });
});

describe('the content of files', () => {
  const claim = (size: string) =>
    stringify(object('v1', 'PersistentVolumeClaim', 'data', { spec: { resources: { requests: { storage: size } } } }));

  test('can be in UTF-16, which PowerShell writes', () => {
    const [old, now] = ['2Gi', '1Gi'].map((size, i) => {
      const path = join(home, `${i}.yaml`);
      writeFileSync(path, `\ufeff${claim(size)}`, 'utf16le');
      return path;
    });
    expect(run(['--previous', old, now]).out).toContain('spec.resources.requests.storage: 2Gi -> 1Gi');
  });

  test('in an encoding that kubectl refuses is an error', () => {
    const path = join(home, 'a.yaml');
    writeFileSync(path, claim('1Gi'), 'utf16le');
    expect(run(['--previous', write('old.yaml', claim('1Gi')), path])).toMatchObject({
      exitCode: 2,
      err: `${path}: encoding: got UTF-16 without a byte order mark, expected UTF-8, or UTF-16 with a byte order mark. Save the file as UTF-8\n`,
    });
  });

  test('with characters that are not UTF-8 causes a message', () => {
    const path = write('old/a.yaml', configMap({ a: '1' }));
    write('new/a.yaml', configMap({ a: '1' }));
    writeFileSync(path, Buffer.from('# caf\xe9\n', 'latin1'), { flag: 'a' });
    expect(check().out).toContain(`${path}:`);
    expect(check().out).toContain('not UTF-8');
  });

  test('may have numbers above 2^53, and every digit is compared', () => {
    write('old/a.yaml', configMap({ a: 9007199254740993n }));
    write('new/a.yaml', configMap({ a: 9007199254740992n }));
    expect(check().out).toContain('data.a: 9007199254740993 -> 9007199254740992');
    expect(check('--json').out).toContain('"was": 9007199254740993,\n');
  });
});

describe('wrong usage', () => {
  test.each([
    [
      [],
      'got no --previous, expected the folder with the previous manifests. Write cdk8s-data check --previous <folder>',
    ],
    [['--previous'], 'got --previous without a value'],
    [['--previous', '--json'], 'got --previous without a value'],
    [['--previous', 'a', '--previous', 'b'], 'got --previous twice'],
    [['--previous', 'a', 'b', 'c'], 'got 2 folders with new manifests: b, c, expected one'],
    [['--previous', 'a', '--alow', 'x'], 'got --alow, expected an option of check. Write --allow'],
    [['--previous', 'a', '--json=no'], 'got --json=no, expected --json without a value. Remove the value'],
    [['--previous', 'a', '--allow'], 'got --allow without a value, expected one. Write --allow <rule-id>'],
    [['--previous', 'a', '--accepted'], 'got --accepted without a value, expected one. Write --accepted <file>'],
    [
      ['--previous', 'a', '--json', '--markdown'],
      'got --json and --markdown, expected one of them. Run the command once for each',
    ],
    [['--previous', 'a', '--base', 'main'], 'got --previous and --base, expected one of them'],
    [
      ['--previous=/nowhere'],
      '/nowhere: --previous: got no file or folder with that name, expected a folder with manifests. Use an existing folder',
    ],
  ])('%j is an error', (words, error) => {
    const { exitCode, out, err } = run(words);
    expect([exitCode, out]).toEqual([2, '']);
    expect(err).toContain(error);
    expect(err.split('\n')).toHaveLength(2);
  });

  test('an empty folder is an error', () => {
    write('old/a.yaml', configMap({}));
    mkdirSync(join(home, 'new'));
    expect(check()).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining(
        'got no Kubernetes object, expected the synthesized manifests. Run cdk8s synth first',
      ),
    });
  });

  test('a folder with YAML files that are not manifests is an error', () => {
    write('old/a.yaml', configMap({}));
    write('new/values.yaml', 'replicas: 1\n');
    expect(check().err).toContain(
      'values.yaml: no Kubernetes object: it has no apiVersion and kind, expected the synthesized manifests',
    );
  });

  test('the same folder for both sets of manifests is an error, also through a symbolic link', () => {
    write('old/a.yaml', configMap({}));
    symlinkSync(join(home, 'old'), join(home, 'new'));
    expect(check()).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining(
        'new: new manifests: got the previous manifests, expected two sets of manifests. Use a copy',
      ),
    });
  });

  test("a file that can't be parsed is an error", () => {
    write('old/a.yaml', configMap({}));
    const broken = write('new/a.yaml', 'a: [1\n');
    expect(check()).toMatchObject({ exitCode: 2, out: '', err: expect.stringContaining(`${broken}:`) });
  });
});

jest.mock('../../../src/cli/check/environments', () => {
  const actual = jest.requireActual('../../../src/cli/check/environments');
  return { ...actual, compareSides: jest.fn(actual.compareSides) };
});

test('a bug in the command has the exit code 2', () => {
  jest.mocked(comparison.compareSides).mockImplementationOnce(() => {
    throw new RangeError('too deep');
  });
  write('old/a.yaml', configMap({}));
  write('new/a.yaml', configMap({}));
  expect(check()).toMatchObject({
    exitCode: 2,
    out: '',
    err: expect.stringMatching(/^an error in cdk8s-data itself, please report it: RangeError: too deep\n/),
  });
});
