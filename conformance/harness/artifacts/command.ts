// Runs a program on this machine with a time limit. Errors contain the end of its output.
import { spawn } from 'child_process';
import { setPriority } from 'os';

interface Options {
  readonly cwd?: string;
  /** Additional environment variables. */
  readonly env?: Record<string, string>;
  /** The time limit in seconds. */
  readonly seconds: number;
}

const TAIL = 30;
const STOPS = ['SIGHUP', 'SIGINT', 'SIGTERM'] as const;

/** Returns the standard output of a program. */
export function command(program: string, args: readonly string[], options: Options): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = '';
    let out = '';
    let late = false;
    const end = (signal: NodeJS.Signals) => {
      try {
        if (child.pid) process.kill(-child.pid, signal);
      } catch {
        // The process has already exited.
      }
    };
    // The program is killed when this process ends, and signals still stop this process.
    const withUs = () => end('SIGKILL');
    const stopped = (signal: NodeJS.Signals) => {
      end('SIGKILL');
      process.kill(process.pid, signal);
    };
    process.once('exit', withUs);
    for (const signal of STOPS) process.once(signal, stopped); // before the start, so that no signal falls in between
    // A separate process group, so that the children of a compiler are also killed.
    const child = spawn(program, args, {
      cwd: options.cwd,
      env: { ...process.env, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    const timer = setTimeout(() => {
      late = true;
      end('SIGKILL');
    }, options.seconds * 1000);
    const done = () => {
      clearTimeout(timer);
      process.off('exit', withUs);
      for (const signal of STOPS) process.off(signal, stopped);
    };
    child.on('spawn', () => lowered(child.pid!));
    child.stdout.on('data', (data) => {
      out += data;
      said += data;
    });
    child.stderr.on('data', (data) => (said += data));
    child.on('error', (error: NodeJS.ErrnoException) => {
      done();
      reject(error.code === 'ENOENT' ? new Error(`${program}: got no such program on the PATH; install it`) : error);
    });
    child.on('close', (code, signal) => {
      done();
      if (code === 0) return resolve(out);
      const how = late ? `took more than ${options.seconds} s` : `ended with ${signal ?? `exit code ${code}`}`;
      const tail = said
        .trimEnd()
        .split('\n')
        .slice(-TAIL)
        .map((line) => `  ${line}`);
      reject(new Error([`${[program, ...args].join(' ')}: ${how}`, ...tail].join('\n')));
    });
  });
}

/** Gives builds a low priority, so that people and clusters on the machine are not affected. */
function lowered(pid: number): void {
  try {
    setPriority(pid, 19);
  } catch {
    // The process has already exited.
  }
}
