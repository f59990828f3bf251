import { spawn } from 'child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'fs';
import { homedir, tmpdir } from 'os';
import { basename, dirname, join } from 'path';
import { artifact, cacheFolder, Recipe } from '../../../../conformance/harness/artifacts/cache';
import { command } from '../../../../conformance/harness/artifacts/command';
import { atLeast, lacking } from '../../../../conformance/harness/artifacts/machine';

const DAY = 24 * 3600;
let scratch: string;
let log: jest.SpyInstance;
const before = { ...process.env };

beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'cache-test-'));
  process.env.CDK8S_DATA_CACHE = join(scratch, 'cache');
  log = jest.spyOn(console, 'log').mockImplementation();
});

afterEach(() => {
  log.mockRestore();
  process.env = { ...before };
  rmSync(scratch, { recursive: true, force: true });
});

/** Returns an artifact with one file, and a counter of its builds. */
function counted(inputs: Recipe['inputs'], name = 'thing') {
  const counter = { made: 0 };
  const get = () =>
    artifact({
      name,
      inputs,
      make: async (folder) => {
        counter.made++;
        mkdirSync(join(folder, 'sub'));
        writeFileSync(join(folder, 'sub', 'made'), `${counter.made}`);
      },
    });
  return { counter, get };
}

const aged = (path: string, days: number) =>
  utimesSync(path, Date.now() / 1000 - days * DAY, Date.now() / 1000 - days * DAY);
const kept = (name = 'thing') => readdirSync(join(cacheFolder(), name)).sort();

async function until(holds: () => boolean): Promise<void> {
  const end = Date.now() + 120_000;
  while (!holds()) {
    if (Date.now() > end) throw new Error(`not within 120 s: ${holds}`);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

describe('the folder of the cache', () => {
  test('is CDK8S_DATA_CACHE, or a folder in the cache of the user', () => {
    expect(cacheFolder()).toBe(join(scratch, 'cache'));
    delete process.env.CDK8S_DATA_CACHE;
    process.env.XDG_CACHE_HOME = '/elsewhere';
    expect(cacheFolder()).toBe('/elsewhere/cdk8s-data/conformance');
    delete process.env.XDG_CACHE_HOME;
    expect(cacheFolder()).toBe(join(homedir(), '.cache/cdk8s-data/conformance'));
  });
});

describe('an artifact', () => {
  test('is built once, and prints one line when the build begins and one when it ends', async () => {
    const { counter, get } = counted(['go1.26']);
    const first = await get();
    const second = await get();
    expect(second).toBe(first);
    expect(counter.made).toBe(1);
    expect(readFileSync(join(first, 'sub/made'), 'utf8')).toBe('1');
    expect(log.mock.calls.map(([line]) => line)).toEqual([
      'building thing ...',
      expect.stringMatching(/^built thing in \d+\.\d s$/),
    ]);
  });

  test('is built once for simultaneous requests', async () => {
    const { counter, get } = counted(['go1.26']);
    await Promise.all([get(), get(), get()]);
    expect(counter.made).toBe(1);
  });

  test('is built again for another text, and for a file with other content, another name or another mode', async () => {
    const source = join(scratch, 'source');
    mkdirSync(join(source, 'deep'), { recursive: true });
    writeFileSync(join(source, 'deep', 'main.go'), 'package main');
    const get = (word = 'go1.26') =>
      artifact({ name: 'thing', inputs: [word, { path: source }], make: async () => undefined });
    const folders = [await get(), await get('go1.27')];
    writeFileSync(join(source, 'deep', 'main.go'), 'package other');
    folders.push(await get());
    rmSync(join(source, 'deep', 'main.go'));
    writeFileSync(join(source, 'deep', 'other.go'), 'package other');
    folders.push(await get());
    rmSync(join(source, 'deep', 'other.go'));
    writeFileSync(join(source, 'deep', 'other.go'), 'package other', { mode: 0o755 });
    folders.push(await get());
    expect(new Set(folders).size).toBe(5);
    aged(join(source, 'deep', 'other.go'), 3);
    expect(await get()).toBe(folders[4]);
  });

  test.each([
    [
      'main.ts',
      '// old\ncode(); // kept\n/* two\n   lines */\n',
      '/** new */\ncode(); // kept\n',
      'code(); // other\n',
    ],
    [
      'main.go',
      '//go:build linux\n// old\nfunc main() {}\n',
      '//go:build linux\nfunc main() {}\n',
      '//go:build darwin\nfunc main() {}\n',
    ],
    ['start', '#!/bin/sh\n# old\nrun #kept\n', '#!/bin/sh\n  # new\nrun #kept\n', '#!/bin/bash\nrun #kept\n'],
    ['notes.txt', '# a\n', '# a\n', '# b\n'],
  ])('is not built again if only a comment in %s changes', async (name, first, reworded, changed) => {
    const source = join(scratch, name);
    const { counter, get } = counted([{ path: source }]);
    for (const [text, made] of [
      [first, 1],
      [reworded, 1],
      [changed, 2],
    ] as const) {
      writeFileSync(source, text);
      await get();
      expect(counter.made).toBe(made);
    }
  });

  test('is different for inputs that are only equal when they are joined', async () => {
    const file = join(scratch, 'a');
    writeFileSync(file, 'b');
    const alike = [
      ['a', 'b'],
      ['ab'],
      ['astringb'],
      ['a:string:b'],
      ['a', { path: file }],
      [{ path: file }, 'a'],
      [{ path: file }],
    ];
    const folders = await Promise.all(alike.map((inputs) => counted(inputs).get()));
    expect(new Set(folders).size).toBe(alike.length);
  });

  test('that can not be built leaves no files, reports the reason, and is built at the next request', async () => {
    const get = (fails: boolean) =>
      artifact({
        name: 'thing',
        title: 'thing 1.2.3',
        inputs: [],
        make: async (folder) => {
          writeFileSync(join(folder, 'half'), '');
          if (fails) throw new Error('go: not found');
        },
      });
    await expect(get(true)).rejects.toThrow(/^thing 1\.2\.3 was not built, after \d+\.\d s: go: not found$/);
    expect(kept()).toEqual([]);
    expect(existsSync(join(await get(false), 'half'))).toBe(true);
  });

  test('of another process that was faster is used', async () => {
    const folder = await artifact({
      name: 'thing',
      inputs: [],
      make: async (part) => {
        writeFileSync(join(part, 'whose'), 'ours');
        const { get } = counted([], 'key');
        const theirs = join(dirname(part), basename(await get()));
        mkdirSync(theirs);
        writeFileSync(join(theirs, 'whose'), 'theirs');
      },
    });
    expect(readFileSync(join(folder, 'whose'), 'utf8')).toBe('theirs');
    expect(kept()).toEqual([basename(folder)]);
  });

  test('is complete in each of several processes that build it at the same time', async () => {
    const program = join(scratch, 'program.ts');
    writeFileSync(
      program,
      `
      import { readFileSync, writeFileSync } from 'fs';
      import { join } from 'path';
      import { artifact } from ${JSON.stringify(join(__dirname, '../../../../conformance/harness/artifacts/cache'))};
      const make = async (folder: string) => {
        for (let i = 0; i < 20; i++) {
          writeFileSync(join(folder, 'file-' + i), 'whole');
          await new Promise((go) => setTimeout(go, 10));
        }
      };
      artifact({ name: 'thing', inputs: [], make }).then((folder) => {
        for (let i = 0; i < 20; i++) if (readFileSync(join(folder, 'file-' + i), 'utf8') !== 'whole') process.exitCode = 1;
      });
    `,
    );
    const codes = await Promise.all(
      [1, 2, 3].map(
        () =>
          new Promise((resolve) => {
            spawn(process.execPath, ['--import', 'tsx', program], {
              cwd: join(__dirname, '../../../..'),
              env: process.env,
              stdio: 'ignore',
            }).on('close', resolve);
          }),
      ),
    );
    expect(codes).toEqual([0, 0, 0]);
    expect(kept()).toHaveLength(1);
  }, 60_000);

  test('with other inputs is kept for 14 days after its last use, and an incomplete one for a day', async () => {
    const [old, recent, now] = [counted(['old']), counted(['recent']), counted(['now'])];
    const [oldFolder, recentFolder] = [await old.get(), await recent.get()];
    const other = await counted(['old'], 'other').get();
    const [dead, alive] = ['.part-1-dead00', '.part-2-alive0'].map((name) => join(dirname(oldFolder), name));
    for (const part of [dead, alive]) mkdirSync(part);
    aged(dead, 1.1);
    aged(alive, 0.9);
    for (const folder of [oldFolder, other]) aged(folder, 14.1);
    aged(recentFolder, 13.9);
    const nowFolder = await now.get();
    expect(kept()).toEqual([alive, nowFolder, recentFolder].map((path) => basename(path)).sort());
    expect(kept('other')).toHaveLength(1);

    aged(nowFolder, 14.1);
    await now.get();
    expect(now.counter.made).toBe(1);
    expect(Date.now() - statSync(nowFolder).mtimeMs).toBeLessThan(DAY * 1000);
  });

  test('is refused if its name is not valid for a folder', () => {
    expect(() => artifact({ name: '../thing', inputs: [], make: async () => undefined })).toThrow(
      "artifact: name: got '../thing', expected lower-case letters, digits, dots and dashes; write it so",
    );
  });
});

describe('a command', () => {
  test('returns its standard output', async () => {
    expect(
      await command('sh', ['-c', 'echo out; echo err >&2; echo "$WORD"'], { seconds: 10, env: { WORD: 'word' } }),
    ).toBe('out\nword\n');
  });

  test('that fails reports the end of its output', async () => {
    const failed = command('sh', ['-c', 'seq 100; echo bad >&2; exit 3'], { seconds: 10 });
    await expect(failed).rejects.toThrow(/^sh -c .*: ended with exit code 3\n {2}72\n[^]* {2}100\n {2}bad$/);
  });

  test('that takes too long is stopped with its child processes', async () => {
    const began = Date.now();
    await expect(command('sh', ['-c', 'sleep 600 & sleep 600'], { seconds: 0.2 })).rejects.toThrow(
      'took more than 0.2 s',
    );
    expect(Date.now() - began).toBeLessThan(100_000);
  });

  test('is stopped together with the process that started it', async () => {
    const program = join(scratch, 'program.ts');
    const pids = join(scratch, 'pids');
    writeFileSync(
      program,
      `
      import { command } from ${JSON.stringify(join(__dirname, '../../../../conformance/harness/artifacts/command'))};
      command('sh', ['-c', ${JSON.stringify(`sleep 600 & echo $$ $! > ${pids}.part; mv ${pids}.part ${pids}; wait`)}], { seconds: 60 });
    `,
    );
    const child = spawn(process.execPath, ['--import', 'tsx', program], {
      cwd: join(__dirname, '../../../..'),
      stdio: 'ignore',
    });
    const ended = new Promise((resolve) => child.on('exit', (_, signal) => resolve(signal)));
    await until(() => existsSync(pids));
    child.kill('SIGTERM');
    expect(await ended).toBe('SIGTERM');
    const runs = (pid: string) =>
      /^State:\s+[^XZ]/m.test(existsSync(`/proc/${pid}/status`) ? readFileSync(`/proc/${pid}/status`, 'utf8') : '');
    await until(() => !readFileSync(pids, 'utf8').trim().split(' ').some(runs));
  }, 300_000);

  test('that does not exist is reported with its name', async () => {
    await expect(command('no-such-program', [], { seconds: 1 })).rejects.toThrow(
      'no-such-program: got no such program on the PATH; install it',
    );
  });
});

describe('missing programs', () => {
  test('are found by comparing the numbers of versions', () => {
    expect(atLeast('1.26.8', '1.26.0')).toBe(true);
    expect(atLeast('1.26', '1.26.0')).toBe(true);
    expect(atLeast('1.9.9', '1.26.0')).toBe(false);
    expect(atLeast('1.26', '1.26.1')).toBe(false);
    expect(atLeast('2.0', '1.26.1')).toBe(true);
  });

  test('are reported together', () => {
    process.env.PATH = scratch;
    expect(lacking({ go: '1.26.0', debian: true }).join('\n')).toMatch(
      /got no Go on the PATH, expected 1\.26\.0 or later; .*\n(.*\n)*got no apt-get on the PATH/,
    );
    expect(lacking({})).toEqual([]);
  });
});
