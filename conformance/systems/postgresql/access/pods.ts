// The backends whose servers and Jobs run in Kubernetes.
import { Backend, DeclaredBackend, Destination, ExistingBackend } from './backend';
import { Address, CLUSTER, DATABASE, declare, Deployment, Program } from './programs';
import { NEW_VERSION, OLD_VERSION } from './upgrade-images';
import { hostIn, PORT, PROVIDED, Provider } from '../../../existing/postgresql/provider';
import { LOOPBACK, Outcome } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { condition, isReady } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { archiveAll, firstBackup } from '../cloudnative-pg/experiments/backups';
import { API_VERSION, CloudNativePgWorld, CONTAINER, HEALING_SECONDS } from '../cloudnative-pg/world';
import { PSQL } from '../witness';
import { PostgresVersion } from 'cdk8s-data';

export const NAMESPACE = 'cnpg-access';
export const SOURCE_NAMESPACE = 'cnpg-access-source';

export const OPERATED: Deployment = {
  backend: 'cloudnative-pg',
  namespace: NAMESPACE,
  name: CLUSTER,
  hasBackups: true,
};
export const RESTORED: Deployment = { ...OPERATED, name: 'restored', hasBackups: false, restores: true };
export const UPGRADED: Deployment = {
  ...OPERATED,
  name: 'upgraded',
  hasBackups: false,
  version: PostgresVersion.of(OLD_VERSION),
};
export const SOURCE: Deployment = {
  backend: 'existing',
  namespace: SOURCE_NAMESPACE,
  name: CLUSTER,
  provider: { host: hostIn(SOURCE_NAMESPACE), port: PORT },
};

abstract class PodBackend extends Backend {
  protected constructor(
    protected readonly api: Api,
    protected deployment: Deployment,
  ) {
    super();
  }

  public async apply(program: Program): Promise<string> {
    const objects = declare(this.deployment, program);
    const jobs = objects.filter(({ kind }) => kind === 'Job');
    for (const job of jobs) await this.api.delete(job);
    await this.api.applyAll(objects);
    const logs: string[] = [];
    for (const job of jobs) logs.push(await this.waitForJob(job));
    return logs.join('');
  }

  /** Runs psql in the server's pod. Users connect through TCP, so the generated pg_hba.conf applies to them. */
  protected async runPsql(pod: string, container: string, args: string[], login?: string[]): Promise<Outcome> {
    const tcp = login ? [`PGHOST=${LOOPBACK}`, 'PGSSLMODE=require', ...login] : [];
    const command = ['env', `PGDATABASE=${DATABASE}`, ...tcp, ...this.psqlProgram, ...args];
    return this.api.exec(this.deployment.namespace, pod, container, command);
  }

  protected get psqlProgram(): string[] {
    return ['psql'];
  }

  protected async loginOf(user: string): Promise<string[]> {
    const { namespace, name } = this.deployment;
    const password = await this.api.secretValue(namespace, `${name}-${user}-password`, 'password');
    return [`PGUSER=${user}`, `PGPASSWORD=${password}`];
  }

  /** Returns the logs of the Job's pods. */
  private async waitForJob({ metadata: { name } }: KubeObject): Promise<string> {
    const { api } = this;
    const { namespace } = this.deployment;
    const hasEnded = (job: KubeObject) =>
      job.metadata.name === name && (condition(job, 'Complete') || condition(job, 'Failed'));
    const selection = { apiVersion: 'batch/v1', kind: 'Job', namespace };
    const job = await api
      .until(`the Job ${name} has ended`, selection, (jobs) => jobs.some(hasEnded), HEALING_SECONDS)
      .then(
        (jobs) => jobs.find(hasEnded),
        () => api.get('batch/v1', 'Job', name, namespace),
      );
    const labels = `batch.kubernetes.io/controller-uid=${job?.metadata.uid}`;
    const pods = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace, labels });
    const logs = await Promise.all(pods.map(({ metadata }) => api.logs(namespace, metadata.name).catch(String)));
    expected(job !== undefined && condition(job, 'Complete'), `the Job ${name} is not complete: ${logs.join('')}`);
    return logs.join('');
  }
}

/** An existing server in a pod, as the source of an import. */
export class ProvidedPod extends PodBackend implements ExistingBackend {
  public static async of(provider: Provider): Promise<ProvidedPod> {
    const secret = provider.secretFor(SOURCE_NAMESPACE);
    await provider.api.apply(secret);
    return new ProvidedPod(provider.api, secret.stringData);
  }

  public readonly address: Address = SOURCE.provider!;

  private constructor(
    api: Api,
    public readonly provided: Record<string, string>,
  ) {
    super(api, SOURCE);
  }

  protected override get psqlProgram(): string[] {
    return [PSQL];
  }

  protected async psql(args: string[], user?: string): Promise<Outcome> {
    const administrator = [`PGUSER=${this.provided['master.user']}`, `PGPASSWORD=${this.provided['master.pass']}`];
    return this.runPsql('postgres', 'postgres', args, user ? await this.loginOf(user) : administrator);
  }
}

/** One instance on CloudNativePG. The experiments share it, because a new one takes longer than most of them. */
export class Operated extends PodBackend implements DeclaredBackend {
  public override readonly hasOperator = true;

  public constructor(
    private readonly world: CloudNativePgWorld,
    deployment = OPERATED,
  ) {
    super(world.api, deployment);
  }

  /** Drops the database and the users of earlier programs, so that the next program finds an empty server. */
  public async reset(): Promise<void> {
    const { api, world } = this;
    this.deployment = { ...this.deployment, provider: undefined };
    const cluster = await api.get(API_VERSION, 'Cluster', CLUSTER, NAMESPACE);
    if (!cluster) return;

    const objects = declare(this.deployment, { users: {} });
    for (const job of await api.list(world.of('Job', 'batch/v1', 'app.kubernetes.io/managed-by=cdk8s-data'))) {
      await api.delete({ ...job, apiVersion: 'batch/v1', kind: 'Job' });
    }
    await api.delete(objects.find(({ kind }) => kind === 'Database')!);
    await api.until(
      'the Database is gone',
      world.of('Database', API_VERSION),
      (all) => !all.some(isOwn),
      HEALING_SECONDS,
    );
    // The operator would create the declared roles again, and leaves those alone that are no longer declared.
    const withoutUsers = objects.find(({ kind }) => kind === 'Cluster')!;
    const kept: string[] = withoutUsers.spec.managed.roles.map(({ name }: { name: string }) => name);
    await api.apply(withoutUsers);
    await world.until(
      'no user is managed',
      ({ status }) => status.managedRolesStatus.byStatus.reconciled?.every((role: string) => kept.includes(role)),
      CLUSTER,
    );
    await this.waitForRestart();

    const primary = await world.primary(CLUSTER);
    await world.sql(primary, `DROP DATABASE IF EXISTS ${DATABASE} WITH (FORCE)`);
    const roles = await world.sql(
      primary,
      `SELECT string_agg(quote_ident(rolname), ', ') FROM pg_roles
        WHERE rolname <> ALL ('{${kept},postgres,streaming_replica}') AND rolname !~ '^(pg|cnpg)_'`,
    );
    if (roles) await world.sql(primary, `DROP ROLE ${roles}`);
    // The setup Job records its changes there.
    await world.sql(primary, 'COMMENT ON DATABASE cdk8s_data_setup IS NULL');
  }

  public override async apply(program: Program): Promise<string> {
    const log = await super.apply(program);
    await this.waitForRestart();
    // The operator sets passwords and reloads pg_hba.conf independently of the Job.
    for (const user of Object.keys(program.users)) {
      // A user without a grant is refused after its login.
      const logsIn = async () => /^$|permission denied for database/.test((await this.attempt(user, 'SELECT')).err);
      await poll(`${user} logs in`, logsIn, { seconds: HEALING_SECONDS });
    }
    return log;
  }

  public async restore(program: Program): Promise<Destination> {
    await firstBackup(this.world);
    await archiveAll(this.world);
    const backend = new Operated(this.world, RESTORED);
    return { backend, log: await backend.apply(program) };
  }

  public async upgrade(program: Program): Promise<Destination> {
    this.deployment = { ...this.deployment, version: PostgresVersion.of(NEW_VERSION) };
    await this.api.applyAll(declare(this.deployment, program).filter(({ kind }) => kind !== 'Job'));
    const isUpgraded = async () => (await this.asAdministrator('SHOW server_version_num')).startsWith('18');
    await poll('the server runs version 18', isUpgraded, { seconds: HEALING_SECONDS });
    return { backend: this, log: await this.apply(program) };
  }

  public async import(source: ExistingBackend, program: Program): Promise<Destination> {
    const metadata = { name: PROVIDED, namespace: NAMESPACE };
    await this.api.apply({ apiVersion: 'v1', kind: 'Secret', metadata, stringData: source.provided });
    this.deployment = { ...this.deployment, provider: source.address };
    return { backend: this, log: await this.apply(program) };
  }

  protected async psql(args: string[], user?: string): Promise<Outcome> {
    const { metadata } = await this.world.primary(this.deployment.name);
    return this.runPsql(metadata.name, CONTAINER, args, user ? await this.loginOf(user) : undefined);
  }

  /** 57dafa72 has no `fsGroupChangePolicy`, so the operator replaces the pod after a change from or to its manifests. */
  private async waitForRestart(): Promise<void> {
    const { name } = this.deployment;
    const cluster = await this.api.get(API_VERSION, 'Cluster', name, NAMESPACE);
    const policy = cluster!.spec.podSecurityContext?.fsGroupChangePolicy;
    await this.api.until(
      'the instance is Ready with the declared fsGroupChangePolicy',
      this.world.instancesOf(name),
      (pods) => pods.some((pod) => isReady(pod) && pod.spec.securityContext.fsGroupChangePolicy === policy),
      HEALING_SECONDS,
    );
  }
}

function isOwn({ spec }: KubeObject): boolean {
  return spec.cluster.name === CLUSTER;
}
