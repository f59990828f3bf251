import { spawnSync } from 'child_process';
import { median } from './median';

/**
 * Returns the user and system time of a command with its children, which bash's `times` prints in its second line. The
 * exit code 1 is accepted, because `check` reports findings with it.
 */
export function cpuSeconds(cwd: string, ...command: string[]): number {
  const script = '"$@" > /dev/null; (($? < 2)) && times';
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], {
    cwd,
    encoding: 'utf8',
    // npx sets the NODE_OPTIONS of this repository, which users don't have
    env: { ...process.env, NODE_OPTIONS: '', LC_ALL: 'C', CDK8S_CHECK_UPGRADE: 'false' },
  });
  if (status !== 0 || /^\w*Error\b/m.test(stderr)) throw new Error(`${command.join(' ')} failed: ${stderr}`);
  const times = [...stdout.split('\n')[1].matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

/** Returns the median of each measurement. They take turns, so that the machine's load affects all alike. */
export function mediansByTurns(runs: number, measurements: readonly (() => number)[]): number[] {
  const rounds = Array.from({ length: runs }, () => measurements.map((measure) => measure()));
  return measurements.map((_, i) => median(rounds, (round) => round[i]));
}
