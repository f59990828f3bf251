import { createHash } from 'node:crypto';
import { utimesSync } from 'node:fs';
import { Answer, Outcome, Sandbox } from '../../../render/builtin/scripts/sandbox';

export const ADMIN_PASSWORD = 'a'.repeat(40);

export const host = (ordinal: number) => `s-server-${ordinal}.s-server.shop.svc`;
export const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

/** Answers of the server in this pod. */
export const here = (command: string, ...lines: string[]): Answer => ({
  when: `valkey.sock ${command}`,
  out: lines.map((line) => `${line}\r\n`).join(''),
});

/** Answers of the server or the Sentinel in a pod. */
export const server = (ordinal: number, command: string, ...lines: string[]): Answer => ({
  ...here(command, ...lines),
  when: `${host(ordinal)} -p 6379 ${command}`,
});
export const sentinel = (ordinal: number, command: string, ...lines: string[]): Answer => ({
  ...here(command, ...lines),
  when: `${host(ordinal)} -p 26379 sentinel ${command}`,
});

/** What a Sentinel answers about a replica. `replyAge` is in milliseconds. */
export const known = (ordinal: number, { flags = 'slave', priority = 100, replyAge = 400 } = {}) => [
  'name',
  `${host(ordinal)}:6379`,
  'ip',
  host(ordinal),
  'port',
  '6379',
  'runid',
  'abc',
  'flags',
  flags,
  'link-refcount',
  '1',
  'last-ok-ping-reply',
  String(replyAge),
  'slave-priority',
  String(priority),
];

/** A moment, in seconds since 1970. */
export const MOMENT = 1_800_000_000;

/** The name with which the server behind the name of a pod answers. */
export const identity = (ordinal: number, answering = ordinal) =>
  server(ordinal, 'config get replica-announce-ip', 'replica-announce-ip', host(answering));

/**
 * The answers of a replica whose volume was up to date at that time. By default it has not reached a primary since it
 * started.
 */
export const peer = (ordinal: number, time: number, line = 'master_link_down_since_seconds:-1') => [
  identity(ordinal),
  server(ordinal, 'config get', 'cluster-node-timeout', String(time)),
  server(ordinal, 'info', 'role:slave', line),
];

/** The first of three Valkey pods. Servers and Sentinels without an answer are down. */
export class Pod extends Sandbox {
  public constructor() {
    super({ HOSTNAME: 's-server-0', HEADLESS: 's-server.shop.svc', REPLICAS: '3', REDISCLI_AUTH: ADMIN_PASSWORD });
    Object.assign(this.environment, {
      FILES: this.path('files'),
      TLS: this.path('tls'),
      DATA: this.path('data'),
      RUN: this.path('tmp'),
      KEPT: this.path('kept'),
      PASSWORDS: this.path('passwords'),
      PROXY_STATE: this.path('proxy/state'),
    });
    for (const file of ['files/users', 'files/tls.conf', 'files/sentinel.conf', 'tls/ca.crt', 'data/lost+found']) {
      this.write(file, '');
    }
    this.write('files/valkey.conf', 'appendonly yes\n');
    this.command('bin/valkey-server');
  }

  /** Gives the pod a volume that was up to date at `MOMENT`. */
  public withData(): void {
    this.write('data/appendonlydir/current', '');
    utimesSync(this.path('data/appendonlydir/current'), MOMENT, MOMENT);
  }

  /** A file stands in for the connection to the proxy's port for probes. Without it, the connection is refused. */
  public withProxy(state: string): void {
    this.write('proxy/state', `HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\n\r\n${state}`);
  }

  /** The pods that were made promotable because of their volumes. */
  public nominated(): string[] {
    return this.calls().flatMap((call) => /s-server-\d(?=.*replica-priority 200)/.exec(call) ?? []);
  }

  public start(script: string, answers: Answer[] = [], environment: Record<string, string> = {}): Outcome {
    this.command('bin/valkey-cli', ...answers);
    return this.runBeside(['systems/valkey/scripts'], script, environment);
  }
}
