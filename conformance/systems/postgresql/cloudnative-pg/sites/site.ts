// One of the two sites: a namespace with a store, a cluster and a witness.
import { OTHER_CA } from './declaration';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { namespaceOf } from '../../../../harness/kubernetes/namespace';
import { condition, isReady } from '../../../../harness/kubernetes/status';
import { installObjectStore } from '../../../../harness/object-store';
import { poll } from '../../../../harness/poll';
import { Prometheus } from '../../../../harness/watching/prometheus';
import { ActiveAlert } from '../../../../harness/watching/prometheus-api';
import { forPrometheusOperator } from '../../../../harness/watching/scraped';
import { CLUSTER, DATABASE } from '../declaration';
import { API_VERSION, CloudNativePgWorld } from '../world';

/** The time for one step, such as a clone or a promotion. */
export const STEP_SECONDS = 300;
const LOGGED_LINES = 25;

export class Site extends CloudNativePgWorld {
  public readonly prometheus: Prometheus;
  private applied: KubeObject[] = [];
  /** The objects for the Prometheus operator, which the cluster lacks. */
  private monitoring: KubeObject[] = [];

  public constructor(local: LocalCluster, name: string, prometheusPort: number) {
    super(local, { namespace: name });
    this.prometheus = new Prometheus(local, name, prometheusPort);
  }

  public async installStore(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    await installObjectStore(this.local, this.namespace);
  }

  public async trustStoreOf(other: Site): Promise<void> {
    const { data } = (await this.api.get('v1', 'Secret', 's3-ca', other.namespace))!;
    await this.api.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: OTHER_CA, namespace: this.namespace },
      data,
    });
  }

  /** Applies the manifests of the site, and prunes all but the Jobs, which replace each other. */
  public async deliver(objects: KubeObject[]): Promise<void> {
    const next = objects.filter((object) => !forPrometheusOperator(object));
    await this.api.applyAll(next);
    const stays = (old: KubeObject) =>
      old.kind === 'Job' || next.some(({ kind, metadata }) => kind === old.kind && metadata.name === old.metadata.name);
    for (const object of this.applied.filter((old) => !stays(old))) {
      await this.api.delete(object);
    }
    this.applied = next;
    this.monitoring = objects.filter(forPrometheusOperator);
  }

  public objects(): KubeObject[] {
    return this.applied;
  }

  /** Waits for the setup Job of the manifests that were applied last. */
  public async isSetUp(): Promise<void> {
    const { name } = this.applied.find(
      ({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(`${CLUSTER}-setup-`),
    )!.metadata;
    await this.api.until(
      `${this.namespace}: ${name} is complete`,
      this.of('Job', 'batch/v1'),
      (jobs) => jobs.some((job) => job.metadata.name === name && condition(job, 'Complete')),
      STEP_SECONDS,
    );
  }

  public async hasBackup(): Promise<void> {
    await this.api.until(
      `${this.namespace}: a backup is completed`,
      this.of('Backup', API_VERSION),
      (backups) => backups.some(({ status }) => status?.phase === 'completed'),
      STEP_SECONDS,
      (backups) => JSON.stringify(backups.map(({ status }) => status)),
    );
  }

  /** Waits until the operator has stopped the writes, and returns the token. */
  public async demotionToken(): Promise<string> {
    const isDemoted = ({ status }: KubeObject) =>
      status.demotionToken && !status.switchReplicaClusterStatus?.inProgress;
    return (await this.until('it has a token', isDemoted, CLUSTER, STEP_SECONDS)).status.demotionToken;
  }

  /** Runs SQL as the superuser in the database of the witness. */
  public async ask(sql: string): Promise<string> {
    return this.sql(await this.primary(), sql, DATABASE);
  }

  /** Waits until a query returns true. The instance may not exist yet, or restart. */
  public async answers(what: string, sql: string): Promise<void> {
    await this.eventually(what, async () => (await this.ask(sql)) === 't');
  }

  /** Waits until a row that another site has acknowledged last is stored here. */
  public async follows(primary: Site): Promise<void> {
    const { id } = primary.writer.acknowledged.at(-1)!;
    await this.answers(`it has the row ${id}`, `SELECT EXISTS (SELECT FROM witness WHERE id = '${id}')`);
  }

  /** The rows of the witnesses. */
  public async rows(): Promise<string[]> {
    let rows = '';
    await this.eventually('it answers', async () => Boolean((rows = await this.ask('SELECT id FROM witness'))));
    return rows.split('\n');
  }

  /** Starts Prometheus with the alerts of the manifests that were applied last. */
  public async watch(): Promise<void> {
    await this.prometheus.start(this.monitoring);
  }

  /** The delay of the site, as Prometheus has scraped it. */
  public async behindSeconds(): Promise<number> {
    const [series] = await this.prometheus.query('cnpg_site_behind_seconds');
    return Number(series.value[1]);
  }

  public async stateOf(alert: string): Promise<ActiveAlert['state'] | undefined> {
    return (await this.prometheus.alerts()).find(({ labels }) => labels.alertname === alert)?.state;
  }

  public async eventually(what: string, holds: () => Promise<boolean>): Promise<void> {
    await poll(`${this.namespace}: ${what}`, holds, { seconds: STEP_SECONDS, pauseMs: 2000 });
  }

  /** Sets the number of pods of the store or of the witness, and waits for them. */
  public async scale(name: string, replicas: number): Promise<void> {
    await this.api.patch(
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, namespace: this.namespace } },
      { spec: { replicas } },
    );
    await this.api.until(
      `${name} has ${replicas} pods`,
      this.of('Pod'),
      (all) => {
        const pods = all.filter(({ metadata }) => metadata.name.startsWith(`${name}-`));
        return pods.length === replicas && pods.every(isReady);
      },
      STEP_SECONDS,
    );
  }

  /** The commands of the manual. */
  public async deleteCluster(): Promise<void> {
    for (const kind of ['Cluster', 'ScheduledBackup']) {
      await this.api.delete({ apiVersion: API_VERSION, kind, metadata: { name: CLUSTER, namespace: this.namespace } });
    }
    this.api.run('delete', '-n', this.namespace, 'pvc', '-l', `cnpg.io/cluster=${CLUSTER}`);
    for (const claims of [
      this.of('PersistentVolumeClaim', 'v1', `cnpg.io/cluster=${CLUSTER}`),
      this.of('Backup', API_VERSION),
    ]) {
      await this.api.until(
        `${this.namespace}: each ${claims.kind} is gone`,
        claims,
        (all) => all.length === 0,
        STEP_SECONDS,
      );
    }
  }

  /** The state of the cluster and the ends of all logs, for a failed experiment. */
  public async describe(): Promise<string> {
    const status = (await this.api.get(API_VERSION, 'Cluster', CLUSTER, this.namespace))?.status ?? {};
    const lines = [
      `${this.namespace}: ${JSON.stringify([status.phase, status.phaseReason, status.conditions, status.managedRolesStatus])}`,
    ];
    for (const {
      metadata,
      spec,
      status: { phase, containerStatuses = [] },
    } of await this.api.list(this.of('Pod'))) {
      lines.push(
        `${metadata.name}: ${phase} ${JSON.stringify(containerStatuses.map(({ state }: KubeObject['status']) => state))}`,
      );
      for (const { name } of [...(spec.initContainers ?? []), ...spec.containers]) {
        const log = await this.api.logs(this.namespace, metadata.name, name).catch(String);
        lines.push(
          ...log
            .trim()
            .split('\n')
            .slice(-LOGGED_LINES)
            .map((line) => `  ${name}: ${line.slice(0, 600)}`),
        );
      }
    }
    return lines.join('\n');
  }
}
