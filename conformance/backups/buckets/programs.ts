// The programs of the suite `buckets`, which run as processes of this machine.
import { spawn, spawnSync } from 'child_process';
import { once } from 'events';
import { closeSync, openSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { versitygw, VERSITYGW_VERSION } from '../../harness/artifacts';
import { DATABASE_VERSIONS, installDatabases } from '../../harness/local-servers';
import { poll } from '../../harness/poll';
import { RCLONE, rcloneProgram } from '../../images/rclone/recipe';

const TIMEOUT_MS = 600_000;
/** PostgreSQL refuses to run as root. In a user namespace, the same user has another ID. */
const UNPRIVILEGED = ['--user', '--map-user=nobody'];

export const VERSIONS = [`versitygw ${VERSITYGW_VERSION}`, RCLONE.said, DATABASE_VERSIONS].join(', ');

export type Environment = Record<string, string>;

export interface Outcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Returns a PATH with all programs. */
export async function installPrograms(): Promise<string> {
  const built = [(await versitygw()).program, await rcloneProgram()].map((program) => dirname(program));
  return [await installDatabases(), ...built, '/usr/bin', '/bin'].join(':');
}

/** Runs programs without the variables of this process, so that they find no credentials of a real cloud. */
export class Programs {
  private readonly stops: (() => Promise<unknown>)[] = [];

  public constructor(
    private readonly path: string,
    public readonly folder: string,
  ) {}

  public attempt(command: string[], environment: Environment = {}): Outcome {
    const options = { ...this.options(environment), encoding: 'utf8', timeout: TIMEOUT_MS } as const;
    const { status, stdout, stderr } = spawnSync('unshare', [...UNPRIVILEGED, ...command], options);
    return { code: status, out: stdout, err: stderr };
  }

  /** Returns the output of a command that must succeed. */
  public run(command: string[], environment?: Environment): string {
    const { code, out, err } = this.attempt(command, environment);
    if (code !== 0) {
      throw new Error(`${command.join(' ')}: ${out}${err}`);
    }
    return out.trim();
  }

  /** Starts a server, and repeats `firstRequest` until it succeeds. */
  public async startServer(
    command: string[],
    firstRequest: () => string,
    environment: Environment = {},
  ): Promise<void> {
    const logFile = join(this.folder, `${command[0]}.log`);
    const log = openSync(logFile, 'w');
    const server = spawn('unshare', [...UNPRIVILEGED, ...command], {
      ...this.options(environment),
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    const ended = once(server, 'exit');
    this.stops.push(() => {
      server.kill('SIGINT');
      return ended;
    });
    await poll(`${command[0]} answers`, async () => firstRequest(), {
      seconds: 60,
      explain: async (message) => new Error(`${message}\n${readFileSync(logFile, 'utf8').slice(-2000)}`),
    });
  }

  public async stopServers(): Promise<void> {
    await Promise.all(this.stops.map((stop) => stop()));
  }

  private options(environment: Environment): { cwd: string; env: Environment } {
    const { path, folder } = this;
    return { cwd: folder, env: { PATH: path, HOME: folder, AWS_EC2_METADATA_DISABLED: 'true', ...environment } };
  }
}
