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
