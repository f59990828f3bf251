// A server of Valkey or Redis, which loads the ACL file that the generated script prints.
import { hash } from 'crypto';
import { join } from 'path';
import { declareValkey, generatedSecret } from './declaration';
import { Access, Login, Subject } from './follow';
import { RESOURCES, Step } from './history';
import { LOOPBACK, Outcome, run, Stage } from './stage';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { condaPrefix, freePort } from '../harness/local-servers';
import { Figures } from '../harness/record';
import { Connection, Refused } from '../systems/valkey/connection';

const ADMIN = { user: 'default', password: 'a'.repeat(40) };
export const derivedPassword = (user: string) => hash('sha256', `${user}:${ADMIN.password}`);

export const REDIS_VERSION = '7.2.11';

/** Returns the folder with the programs of Redis. */
export async function installRedis(): Promise<string> {
  return join(await condaPrefix('redis', [`redis-server=${REDIS_VERSION}`]), 'bin');
}

export class Valkey implements Subject {
  /** @param settingsFile a valkey.conf, whose address is replaced */
  public static async start(stage: Stage, server: string, settingsFile?: string): Promise<Valkey> {
    const port = await freePort();
    const data = stage.write('data', { acl: `user default on >${ADMIN.password} +@all\n` });
    const settings = Object.entries({
      'bind': LOOPBACK,
      'port': 0,
      'tls-port': port,
      'tls-auth-clients': 'no',
      'tls-cert-file': stage.pki.at('server.crt'),
      'tls-key-file': stage.pki.at('server.key'),
      'aclfile': join(data, 'acl'),
    }).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const pid = await stage.start([server, ...(settingsFile ? [settingsFile] : []), ...settings], 'Ready to accept');
    stage.secrets.set('db-server-tls', {});
    return new Valkey(stage, port, pid);
  }

  public readonly hasSetupJob = false;
  public readonly actions = { allowRead: ['GET'], allowReadWrite: ['GET', 'INCR', 'DEL'] };
  public readonly listedActions = { read: ['GET'], write: ['INCR', 'DEL'] };
  public readonly declare = declareValkey;

  private constructor(
    public readonly stage: Stage,
    public readonly port: number,
    public readonly pid: number,
  ) {}

  public apply(step: Step): Promise<Outcome> {
    const { secrets } = this.stage;
    for (const { name } of step.users) secrets.set(generatedSecret(name), { password: derivedPassword(name) });
    return this.load(declareValkey(step));
  }

  /** Loads the users of a cluster. */
  public async load(objects: KubeObject[]): Promise<Outcome> {
    const { stage } = this;
    const root = stage.mount(
      objects,
      objects.find(({ kind }) => kind === 'StatefulSet')!,
    );
    const outcome = await run(['bash', '-c', '. "$FILES/common.sh"; acl ""'], {
      FILES: `${root}/etc/valkey`,
      PASSWORDS: `${root}/etc/passwords`,
      REDISCLI_AUTH: ADMIN.password,
    });
    stage.write('data', { acl: outcome.out });
    expected(await this.permits(ADMIN, 'ACL', 'LOAD'), 'the administrator is locked out');
    return outcome;
  }

  public probe(logins: Login[]): Promise<Access[]> {
    return Promise.all(logins.map((login) => this.access(login)));
  }

  public connect(
    user: string,
    password = user === ADMIN.user ? ADMIN.password : derivedPassword(user),
  ): Promise<Connection> {
    const ca = this.stage.pem('ca.crt');
    return Connection.open({ address: LOOPBACK, port: this.port, host: 'localhost', ca, user, password });
  }

  public async permits(login: Login, ...command: string[]): Promise<boolean> {
    let connection: Connection | undefined;
    try {
      connection = await this.connect(login.user, login.password);
      await connection.send(...command);
      return true;
    } catch (error) {
      if (error instanceof Refused && /NOPERM|WRONGPASS|ACL failure/.test(error.message)) return false;
      throw error;
    } finally {
      connection?.close();
    }
  }

  private async access(login: Login): Promise<Access> {
    if (!(await this.permits(login, 'PING'))) return [];
    const access = ['login'];
    for (const resource of RESOURCES) {
      for (const command of this.actions.allowReadWrite) {
        if (await this.permits(login, command, `${resource}:1`)) access.push(`${command} ${resource}`);
      }
    }
    return access;
  }
}

/** A user with full access publishes to all channels but the Sentinels', also from scripts. */
export async function sentinelChannel(server: Valkey): Promise<Figures> {
  await server.apply({ users: [] });
  const login = { user: 'queue', password: derivedPassword('queue') };
  const hello = '__sentinel__:hello';
  const similar = [...hello].flatMap((_, at) => [hello.slice(0, at), `${hello.slice(0, at)}x${hello.slice(at + 1)}`]);
  const commands = [['PUBLISH'], ['EVAL', "return redis.call('PUBLISH', ARGV[1], ARGV[2])", '0']];
  for (const channel of [hello, `${hello}2`, hello.toUpperCase(), 'news', ...similar]) {
    for (const command of commands) {
      const isPermitted = await server.permits(login, ...command, channel, 'text');
      expected(isPermitted === (channel !== hello), `${command[0]} to '${channel}' is permitted: ${isPermitted}`);
    }
  }
  expected(await server.permits(login, 'PSUBSCRIBE', 'celery*'), 'the user lost the subscription to patterns');
  return { rejected: commands.length };
}
