// The backends whose servers and Jobs run as processes.
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Backend, DeclaredBackend, Destination, ExistingBackend } from './backend';
import { Address, CLUSTER, DATABASE, declare, Deployment, Program } from './programs';
import { PROVIDED } from '../../../existing/postgresql/provider';
import { UNPRIVILEGED } from '../../../grant-histories/postgresql';
import { LOOPBACK, Outcome, run, Stage } from '../../../grant-histories/stage';
import { KubeObject } from '../../../harness/kubernetes/api';
import { freePort, installDatabases } from '../../../harness/local-servers';
import { poll } from '../../../harness/poll';
import { rcloneProgram } from '../../../images/rclone/recipe';
import { ADMIN, installPostgres, PASSWORD, Provider, succeeded, VERSIONS } from '../processes/provider';
import { PostgresVersion } from 'cdk8s-data';

type Variables = Record<string, string>;

export const BUILT_IN: Deployment = { backend: 'built-in', namespace: 'shop', name: CLUSTER };
export const EXISTING: Deployment = { ...BUILT_IN, backend: 'existing' };
const WITHOUT_WAITING = { TRIES: '0', PAUSE_SECONDS: '0', SOURCE_WAIT_SECONDS: '0', PROGRESS_SECONDS: '1' };

/** Starts the servers of an experiment, and ends them. Each has a separate Kubernetes API with its Secrets. */
export class Servers {
  private readonly stages: Stage[] = [];

  /** `groups`: the built-in roles that the provider lets its administrator pass on. */
  public async existing(version: string, groups: string[] = []): Promise<ExistingBackend & ProcessBackend> {
    const provider = await Provider.start(this.addStage(), version);
    for (const group of groups) {
      await provider.query('postgres', 'postgres', `GRANT ${group} TO ${ADMIN} WITH ADMIN OPTION`);
    }
    return new Existing(provider, await installPostgres(version));
  }

  /** The server starts with the first program. */
  public builtIn(): DeclaredBackend & ProcessBackend {
    return new BuiltIn(this, { ...BUILT_IN, hasBackups: true });
  }

  public async import(source: ExistingBackend, program: Program, version?: PostgresVersion): Promise<Destination> {
    const backend = new BuiltIn(this, { ...BUILT_IN, version, provider: source.address });
    backend.stage.secrets.set(PROVIDED, source.provided);
    return { backend, log: await backend.apply(program) };
  }

  public addStage(): Stage {
    const stage = new Stage();
    this.stages.push(stage);
    return stage;
  }

  public async close(): Promise<void> {
    await Promise.all(this.stages.splice(0).map((stage) => stage.close()));
  }
}

function clientVariables(bin: string, port: number): Variables {
  return { PATH: `${bin}:${process.env.PATH}`, PGHOST: LOOPBACK, PGPORT: String(port), PGGSSENCMODE: 'disable' };
}

export abstract class ProcessBackend extends Backend {
  /** The variables with which a client finds the server and its programs. */
  protected variables: Variables = {};

  protected constructor(
    public readonly stage: Stage,
    private readonly administratorLogin: Variables,
  ) {
    super();
  }

  protected async runJob(objects: KubeObject[], task: string, variables: Variables = {}): Promise<string> {
    const outcome = await this.stage.runJob(objects, task, () => ({
      ...this.variables,
      ...WITHOUT_WAITING,
      ...variables,
    }));
    succeeded(outcome);
    return outcome.out + outcome.err;
  }

  /** Returns the variables with which a client logs in as a user, or else as the administrator. */
  public clientVariables(user?: string): Variables {
    const login = user
      ? { PGUSER: user, PGPASSWORD: this.stage.secrets.get(`${CLUSTER}-${user}-password`)!.password }
      : this.administratorLogin;
    return { ...this.variables, PGSSLMODE: 'require', PGDATABASE: DATABASE, ...login };
  }

  protected psql(args: string[], user?: string): Promise<Outcome> {
    return run(['psql', ...args], this.clientVariables(user));
  }
}

class Existing extends ProcessBackend implements ExistingBackend {
  public readonly address: Address;
  public readonly provided: Variables;

  public constructor({ stage, port }: Provider, bin: string) {
    super(stage, { PGUSER: ADMIN, PGPASSWORD: PASSWORD });
    this.variables = clientVariables(bin, port);
    this.address = { host: LOOPBACK, port };
    this.provided = { 'master.user': ADMIN, 'master.pass': PASSWORD, 'root.pem': stage.pem('ca.crt') };
    stage.secrets.set(PROVIDED, this.provided);
  }

  public apply(program: Program): Promise<string> {
    return this.runJob(declare({ ...EXISTING, provider: this.address }, program), 'setup');
  }
}

/** The generated start script runs the server, and a folder is the store of its backups. */
class BuiltIn extends ProcessBackend implements DeclaredBackend {
  /** The manifests that were applied last. */
  private objects?: KubeObject[];
  private readonly store: string;

  /** `store`: the folder with the backups of another cluster. */
  public constructor(
    private readonly servers: Servers,
    private readonly deployment: Deployment,
    store?: string,
  ) {
    const stage = servers.addStage();
    super(stage, { PGUSER: 'postgres', PGSSLCERT: stage.pki.at('admin.crt'), PGSSLKEY: stage.pki.at('admin.key') });
    this.store = store ?? stage.write('store');
    stage.secrets.set('s3-ca', { 'ca.crt': stage.pem('ca.crt') });
    stage.pki.sign('admin', `/O=${deployment.namespace}/CN=${CLUSTER}-postgres`, 'extendedKeyUsage=clientAuth');
    for (const [secret, file] of Object.entries({ postgres: 'admin', server: 'server' })) {
      stage.secrets.set(`${CLUSTER}-${secret}-tls`, {
        'ca.crt': stage.pem('ca.crt'),
        'tls.crt': stage.pem(`${file}.crt`),
        'tls.key': stage.pem(`${file}.key`),
      });
    }
  }

  public async apply(program: Program): Promise<string> {
    const objects = declare(this.deployment, program);
    const logs = this.objects ? [] : [await this.startServer(objects)];
    this.objects = objects;
    logs.push(await this.runJob(objects, 'setup'));
    if (this.deployment.provider) logs.push(await this.runJob(objects, `import-${DATABASE}`));
    return logs.join('');
  }

  public async restore(program: Program, version?: PostgresVersion): Promise<Destination> {
    // The kubelet replaces `$$` in a command.
    const cronJob = JSON.stringify(this.objects!.find(({ kind }) => kind === 'CronJob')).replaceAll('$$', () => '$');
    await this.runJob([JSON.parse(cronJob), ...this.objects!], 'backup', await this.storeVariables());
    const backend = new BuiltIn(this.servers, { ...BUILT_IN, version, restores: true }, this.store);
    return { backend, log: await backend.apply(program) };
  }

  public upgrade(program: Program): Promise<Destination> {
    return this.restore(program, PostgresVersion.V18);
  }

  private async storeVariables(): Promise<Variables> {
    return { RCLONE: await rcloneProgram(), BACKUPS: this.store, KUBERNETES_CA: this.stage.pki.at('ca.crt') };
  }

  /** Returns the log of the start, which includes that of a restore. */
  private async startServer(objects: KubeObject[]): Promise<string> {
    const { stage, deployment } = this;
    const bin = await (deployment.version?.major === 18 ? installPostgres(VERSIONS[1]) : installDatabases());
    const port = await freePort();
    this.variables = clientVariables(bin, port);

    const statefulSet = objects.find(({ kind }) => kind === 'StatefulSet')!;
    const [{ command, env }] = statefulSet.spec.template.spec.containers;
    const [shell, script, ...settings] = command;
    const root = stage.mount(objects, statefulSet, 'server');
    // This machine has no user postgres. The socket is in a private folder.
    const hostRules = join(root, 'etc/postgresql/files/pg_hba.conf');
    writeFileSync(hostRules, readFileSync(hostRules, 'utf8').replace('postgres peer', 'postgres trust'));
    // It would wait for the Job that looks for earlier backups.
    stage.write('server/etc/postgresql/newest-backup', this.answerWithoutBackups(objects));

    const sockets = stage.write('run');
    const log = join(stage.folder, 'server.log');
    const variables: Variables = {
      ...Object.fromEntries(env.map(({ name, value = '' }: Variables) => [name, value])),
      ...(deployment.restores && (await this.storeVariables())),
      PATH: this.variables.PATH,
      PGDATA: join(stage.folder, 'data'),
      PGHOST: sockets,
      PGUSER: 'postgres',
      RUN_DIR: sockets,
      WATCH_SECONDS: '1',
    };
    await stage.start(
      [
        ...UNPRIVILEGED,
        ...['setpriv', '--pdeathsig', 'TERM', 'env', '--ignore-environment'],
        ...Object.entries(variables).map(([name, value]) => `${name}=${value}`),
        ...[shell, '-c', 'exec "$@" &> >(tee "$0")', log, shell, join(root, script), ...settings],
        ...[`--port=${port}`, `--listen_addresses=${LOOPBACK}`, `--unix_socket_directories=${sockets}`, '--fsync=off'],
      ],
      'listening on IPv4 address',
    );
    const isReady = async () => (await run(['pg_isready'], this.variables)).code === 0;
    await poll('the server accepts connections', isReady, { seconds: 120, pauseMs: 100 });
    return readFileSync(log, 'utf8');
  }

  private answerWithoutBackups(objects: KubeObject[]): Variables {
    const question = objects.find(({ data }) => data?.['backup-question'])?.data['backup-question'];
    return question ? { [question]: 'none' } : {};
  }
}
