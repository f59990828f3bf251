import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { strippedScriptReader } from '../../../../src/core/script/script-folder';

const SOURCES = resolve(__dirname, '../../../../src');

/** The answer of a stand-in for a command, if its arguments contain `when`. */
export interface Answer {
  readonly when?: string;
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
  /** A shell script that runs instead of the other fields. */
  readonly run?: string;
}

export interface Outcome {
  readonly code: number | null;
  readonly out: string;
  readonly seconds: number;
}

/**
 * A folder in which a script runs as in a pod: writable directories, a separate /proc, and stand-ins for the commands
 * that connect to other systems. Every call of a stand-in is recorded.
 */
export class Sandbox {
  public readonly root = mkdtempSync(join(tmpdir(), 'sandbox-'));
  public readonly environment: Record<string, string>;

  public constructor(environment: Record<string, string> = {}) {
    this.environment = {
      PATH: `${this.path('bin')}:${process.env.PATH}`,
      TMPDIR: this.path('tmp'),
      MEMBER_DIR: this.path('member'),
      PROC: this.path('proc'),
      ...environment,
    };
    for (const folder of ['bin', 'tmp', 'member', 'kafka/bin', 'proc/net', 'proc/1/fd']) {
      mkdirSync(this.path(folder), { recursive: true });
    }
  }

  public path(name: string): string {
    return join(this.root, name);
  }

  public write(name: string, text: string): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text);
  }

  public has(name: string): boolean {
    return existsSync(this.path(name));
  }

  public read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  /** Simulates the process with PID 1. A different start time means a restart. */
  public process(start: number): void {
    const name = 'java (old) 1'; // proc(5) allows spaces and brackets in it
    this.write(
      'proc/1/stat',
      `1 (${name}) S 0 1 1 0 -1 4194560 45082 0 2 0 443 39 191 33 20 0 23 0 ${start} 2812518400 38660\n`,
    );
  }

  /** Simulates sockets that listen on the ports. */
  public listen(...ports: number[]): void {
    const any = '0'.repeat(32);
    this.write('proc/net/tcp6', socketTable(ports.map((port) => `${any}:${hex(port)} ${any}:0000 0A`)));
  }

  /** Simulates connections that wait in the queue of each listening socket. */
  public freeze(): void {
    this.write('proc/net/tcp6', this.read('proc/net/tcp6').replaceAll('0A 00000000:00000000', '0A 00000000:0000001F'));
  }

  /** Simulates established connections from and to the ports. They must not count as listening sockets. */
  public connected(...ports: number[]): void {
    this.write(
      'proc/net/tcp',
      socketTable(
        ports.flatMap((port) => [`0100007F:C350 0100007F:${hex(port)} 01`, `0100007F:${hex(port)} 0100007F:C350 01`]),
      ),
    );
  }

  /** Creates a stand-in at `name`. It gives the first answer that matches, and otherwise succeeds without output. */
  public command(name: string, ...answers: Answer[]): void {
    const cases = answers.map((answer, i) => {
      if (answer.out !== undefined) this.write(`answers/${name}.${i}.out`, answer.out);
      const text =
        answer.run ??
        [
          answer.out === undefined ? ':' : `cat '${this.path(`answers/${name}.${i}.out`)}'`,
          answer.err === undefined ? ':' : `printf '%s\\n' ${quote(answer.err)} >&2`,
          `exit ${answer.code ?? 0}`,
        ].join('; ');
      return `case "$*" in *${answer.when === undefined ? '' : quote(answer.when)}*) ${text} ;; esac`;
    });
    this.write(
      name,
      ['#!/usr/bin/env bash', `printf '%s\\n' "\${0##*/} $*" >>'${this.path('calls')}'`, ...cases, ''].join('\n'),
    );
    chmodSync(this.path(name), 0o755);
  }

  /** Returns the calls of stand-ins so far. */
  public calls(): string[] {
    return this.has('calls') ? this.read('calls').trim().split('\n') : [];
  }

  /** Runs a script of src/. */
  public run(script: string, environment: Record<string, string> = {}, args: readonly string[] = []): Outcome {
    return this.bash(join(SOURCES, script), environment, args);
  }

  /** Runs a script as in a pod: without comments, and in one folder with the scripts of all `folders` of src/. */
  public runBeside(
    folders: readonly string[],
    script: string,
    environment: Record<string, string> = {},
    args: readonly string[] = [],
  ): Outcome {
    for (const folder of folders) {
      const read = strippedScriptReader(join(SOURCES, folder));
      for (const name of readdirSync(join(SOURCES, folder))) this.write(`files/${name}`, read(name));
    }
    return this.bash(this.path(`files/${script}`), environment, args);
  }

  /** Runs a script that the test has written into the sandbox. */
  public runFile(file: string, environment: Record<string, string> = {}): Outcome {
    return this.bash(this.path(file), environment, []);
  }

  /**
   * The output goes to files, because a child that holds a pipe open would block the test. Such children end with the
   * script, as in a container.
   */
  private bash(script: string, environment: Record<string, string>, args: readonly string[]): Outcome {
    const start = Date.now();
    const files = ['stdout', 'stderr'].map((name) => {
      this.write(name, '');
      return openSync(this.path(name), 'a');
    });
    const { status, pid, error } = spawnSync('setsid', ['bash', script, ...args], {
      env: { ...this.environment, ...environment },
      stdio: ['ignore', ...files],
      timeout: 120_000,
    });
    files.forEach((file) => closeSync(file));
    if (!pid) throw error;
    killGroup(pid);
    return { code: status, out: this.read('stdout') + this.read('stderr'), seconds: (Date.now() - start) / 1000 };
  }

  public remove(): void {
    rmSync(this.root, { recursive: true, force: true });
  }
}

function killGroup(leader: number): void {
  try {
    process.kill(-leader, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function hex(port: number): string {
  return port.toString(16).toUpperCase().padStart(4, '0');
}

function socketTable(sockets: string[]): string {
  const rows = sockets.map(
    (socket, i) => `   ${i}: ${socket} 00000000:00000000 00:00000000 00000000     0        0 99126 1 0 100 0 0 10 0\n`,
  );
  return `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n${rows.join('')}`;
}

function quote(text: string): string {
  return `'${text.replace(/'/g, "'\\''")}'`;
}
