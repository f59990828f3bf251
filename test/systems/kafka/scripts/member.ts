import { execFileSync, spawn } from 'node:child_process';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Sandbox } from '../../../render/builtin/scripts/sandbox';

/** Returns the recorded output of a real Kafka: recorded/<version>-<topic>.txt. */
export function recorded(name: string): string {
  return readFileSync(join(__dirname, 'recorded', `${name}.txt`), 'utf8');
}

/** The exit code of a script that has handled SIGTERM. */
export const TERMINATED = 143;

const findTimeoutProgram = () => execFileSync('sh', ['-c', 'command -v timeout'], { encoding: 'utf8' }).trim();

/** The pod of one member, with stand-ins for Kafka's tools. */
export class Member extends Sandbox {
  public constructor(role: 'broker' | 'controller', ordinal: number, more: Record<string, string> = {}) {
    const broker = role === 'broker';
    super({
      HOSTNAME: `events-${role}-${ordinal}`,
      HEADLESS: `events-${role}.orders.svc`,
      NODE_ID_OFFSET: broker ? '0' : '1000',
      READY_LISTEN_SECONDS: '0',
      ...(broker ? { BROKER_PORT: '9091' } : { CONTROLLER_PORT: '9093' }),
      ...more,
    });
    Object.assign(this.environment, {
      KAFKA_HOME: this.path('kafka'),
      DATA_DIR: this.path('data/log'),
      TLS_DIR: this.path('tls'),
      ...more,
    });
    this.process(4711);
    this.connected(9091, 9093);
    this.listen();
    this.write('proc/1/fd/1', '');
    this.write('member/reached', ''); // an earlier attempt of the task has reached a broker
    // The simulated ports don't exist, so the probes' connections are only recorded. The member's names resolve.
    this.unrecorded(
      'timeout',
      `case "$*" in *'<>/dev/tcp/'*) echo "\${*: -1}" >>'${this.path('connections')}'; exit ;; esac
exec ${findTimeoutProgram()} "$@"`,
    );
    this.unrecorded('getent', '');
    this.unrecorded('sync', '');
    this.unrecorded('df', `cat '${this.path('df-output')}'`);
    this.volume({ sizeMib: 1024, freeMib: 1024 });
  }

  /** Sets what `df -Pk` prints. */
  public volume({ sizeMib, freeMib }: { sizeMib: number; freeMib: number }): void {
    const blocks = [sizeMib, sizeMib - freeMib, freeMib].map((mib) => mib * 1024).join(' ');
    this.write(
      'df-output',
      `Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb ${blocks} 99% /var/lib/kafka/data\n`,
    );
  }

  /** Creates a stand-in that `calls()` does not list. */
  public unrecorded(name: string, script: string): void {
    this.write(`bin/${name}`, `#!/usr/bin/env bash\n${script}\n`);
    chmodSync(this.path(`bin/${name}`), 0o755);
  }

  public hasStarted(): boolean {
    return this.calls().some((call) => call.startsWith('kafka-server-start.sh'));
  }

  public hangVolume(): void {
    this.unrecorded('sync', `echo >>'${this.path('syncs')}'; exec sleep 60`);
  }

  /** Runs an action while another process holds a lock. */
  public locked<T>(name: string, action: () => T): T {
    const file = this.path(`member/${name}`);
    const holder = spawn('flock', [file, 'sh', '-c', `touch '${file}.held'; sleep 30`], {
      detached: true,
      stdio: 'ignore',
    });
    try {
      for (let i = 0; !existsSync(`${file}.held`) && i < 500; i++) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
      }
      return action();
    } finally {
      process.kill(-holder.pid!);
    }
  }

  public script(name: string, more: Record<string, string> = {}, args: readonly string[] = []) {
    return this.runBeside(
      ['render/builtin/scripts', 'workloads/cluster/scripts', 'systems/kafka/scripts'],
      `${name}.sh`,
      more,
      args,
    );
  }
}
