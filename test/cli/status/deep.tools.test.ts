import { spawnSync } from 'child_process';
import { healthCheckScript } from '../../../src/cli/model/live';
import { Folders } from '../check/folders';

describe('the check of a volume', () => {
  const folders = new Folders();
  afterAll(() => folders.remove());

  /** `tick` stands for the passing of a second. */
  function check(state: string, tick: string = ':'): string {
    const status = folders.write('proc/7/task/7/status', `State:\t${state}\nvoluntary_ctxt_switches:\t5\n`);
    const script = `sleep() { ${tick}; }\n${healthCheckScript('pooler.sh')}\nreport_volume "$PROC"`;
    return spawnSync('bash', ['-c', script], {
      env: { PATH: process.env.PATH, PROC: `${folders.home}/proc`, CGROUP: folders.home, status },
      encoding: 'utf8',
    }).stdout;
  }

  test('reports a thread that stays in one uninterruptible wait', () => {
    expect(check('D (disk sleep)')).toBe('stalled-seconds 10\n');
  });

  test('reports the free space if threads are idle, or run between their waits', () => {
    expect(check('S (sleeping)')).toMatch(/^free-kib \d+\n$/);
    expect(check('D (disk sleep)', 'sed -i s/5/6/ "$status"')).toMatch(/^free-kib \d+\n$/);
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
