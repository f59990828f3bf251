import { spawnSync } from 'child_process';
import { once } from 'events';
import { chmodSync } from 'fs';
import { AddressInfo, createServer } from 'net';
import { join } from 'path';
import { scriptReader } from '../../../src/core/script/script-folder';
import { healthCheckScript } from '../../../src/support/model/live';
import { Folders } from '../check/folders';

const readScript = scriptReader(join(__dirname, '../../../src/systems'));

describe('the check of a volume', () => {
  const folders = new Folders();
  afterAll(() => folders.remove());

  /** `tick` stands for the passing of a second. */
  function check(state: string, tick: string = ':', args: string = ''): string {
    const status = folders.write('proc/7/task/7/status', `State:\t${state}\nvoluntary_ctxt_switches:\t5\n`);
    const script = `sleep() { ${tick}; }\n${healthCheckScript(readScript('postgresql/commands/scripts/pooler.sh'))}\nreport_volume "$PROC" ${args}`;
    return spawnSync('bash', ['-c', script], {
      env: { PATH: process.env.PATH, PROC: `${folders.home}/proc`, CGROUP: folders.home, status },
      encoding: 'utf8',
    }).stdout;
  }

  test('reports a thread that stays in one uninterruptible wait', () => {
    expect(check('D (disk sleep)')).toBe('stalled-seconds 10\n');
  });

  test('reports a missing file, and the space of a second folder', () => {
    expect(check('S', ':', '7/task "$CGROUP"')).toMatch(/^(free-kib \d+\nsize-kib \d+\n){2}$/);
    expect(check('S', ':', 'gone')).toMatch(/^missing-file \S+\/proc\/gone\nfree-kib/);
  });

  test('reports the free space if threads are idle, or run between their waits', () => {
    expect(check('S (sleeping)')).toMatch(/^free-kib \d+\nsize-kib \d+\n$/);
    expect(check('D (disk sleep)', 'sed -i s/5/6/ "$status"')).toMatch(/^free-kib \d+\nsize-kib \d+\n$/);
  });
});

describe("the check of Cassandra's ring", () => {
  const folders = new Folders();
  const listener = createServer((socket) => socket.destroy());
  beforeAll(() => once(listener.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => {
    listener.close();
    folders.remove();
  });

  test('reports the members that are up in the ring, but accept no connection', () => {
    const ring = ['UN  127.0.0.1  1 MiB', 'UN  127.0.0.2  1 MiB', 'DN  127.0.0.3  1 MiB'];
    chmodSync(folders.write('bin/nodetool', `#!/bin/sh\necho '${ring.join('\n')}'\n`), 0o755);
    const { port } = listener.address() as AddressInfo;
    const { stdout } = spawnSync(
      'bash',
      ['-c', healthCheckScript(readScript('cassandra/commands/scripts/health.sh')), 'status', String(port)],
      {
        env: { PATH: `${folders.home}/bin:${process.env.PATH}`, PROC: folders.home, CGROUP: folders.home },
        encoding: 'utf8',
      },
    );
    expect(stdout.match(/^(ring|unreachable) .*/gm)).toEqual([
      'ring UN 127.0.0.1',
      'ring UN 127.0.0.2',
      'ring DN 127.0.0.3',
      'unreachable 127.0.0.2',
    ]);
  });
});

describe('the count of kills for memory', () => {
  const folders = new Folders();
  afterAll(() => folders.remove());

  test.each([
    ['v2', 'memory.events', 'max 9\noom 4\noom_kill 3\noom_group_kill 1\n', 'oom-kills 3\n'],
    ['v1', 'memory/memory.oom_control', 'oom_kill_disable 0\nunder_oom 0\noom_kill 2\n', 'oom-kills 2\n'],
    ['neither', 'cpu.stat', '', ''],
  ])('with the files of %s', (version, file, counters, expected) => {
    folders.write(`${version}/${file}`, counters);
    const env = { PATH: process.env.PATH, CGROUP: `${folders.home}/${version}` };
    const result = spawnSync('bash', ['-c', healthCheckScript()], { env, encoding: 'utf8' });
    expect(result).toMatchObject({ status: 0, stdout: expected });
  });
});

describe('the guard of the checks on Strimzi', () => {
  const folders = new Folders();
  afterAll(() => folders.remove());
  const MIB = 2 ** 20;
  const version2 = (limit: string, used: number) => ({
    'memory.max': `${limit}\n`,
    'memory.stat': `anon ${used * MIB}\nfile ${900 * MIB}\nanon_thp 0\n`,
  });
  const version1 = (used: number) => ({
    'memory/memory.limit_in_bytes': `${1024 * MIB}\n`,
    'memory/memory.stat': `rss 1\ntotal_rss ${used * MIB}\ntotal_rss_huge 0\n`,
  });

  test.each([
    ['has room', 'broker', 'partitions', version2(`${1024 * MIB}`, 824), /^asked/],
    ['has none', 'broker', 'partitions', version2(`${1024 * MIB}`, 825), /^unasked they lack 200 MiB/],
    ['needs none for its volume', 'broker', 'volume', version2(`${512 * MIB}`, 500), /^asked/],
    ['has no limit', 'broker', 'partitions', version2('max', 825), /^asked/],
    ['has two roles', 'broker,controller', 'quorum', version2(`${1024 * MIB}`, 700), /^unasked they lack 400 MiB/],
    ['has room with version 1 of cgroups', 'controller', 'quorum', version1(700), /^asked/],
    ['has none with version 1', 'controller', 'quorum', version1(900), /^unasked they lack/],
    ['lacks the functions', 'broker', 'volume', { functions: undefined }, /^unasked their manifests lack/],
  ])('a member that %s', (name, roles, subject, files, expected) => {
    const home = `${folders.home}/${name}`;
    for (const [file, text] of Object.entries({ functions: '', properties: `process.roles=${roles}\n`, ...files })) {
      if (text !== undefined) folders.write(`${name}/${file}`, text);
    }
    const script = `${readScript('kafka/commands/scripts/strimzi-guard.sh')}echo asked`;
    const { stdout } = spawnSync('bash', ['-c', script, 'status', subject], {
      env: {
        PATH: process.env.PATH,
        CGROUP: home,
        FUNCTIONS: `${home}/functions`,
        SERVER_PROPERTIES: `${home}/properties`,
      },
      encoding: 'utf8',
    });
    expect(stdout).toMatch(expected);
  });
});
