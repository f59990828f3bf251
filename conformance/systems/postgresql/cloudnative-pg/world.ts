// A cluster of CloudNativePG in its namespace, with the witness that writes to it.
import { CLUSTER, Declaration, declare } from './declaration';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Api, KubeObject, Selection } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { condition, isReady } from '../../../harness/kubernetes/status';
import { installObjectStore } from '../../../harness/object-store';
import { forPrometheusOperator } from '../../../harness/watching/scraped';
import { Client } from '../client';
import { Writer } from '../writer';

export const API_VERSION = 'postgresql.cnpg.io/v1',
  CONTAINER = 'postgres',
  POOLER_CONTAINER = 'pgbouncer';
/** The time in which a cluster is created or healed, also on a busy machine. */
export const HEALING_SECONDS = 600;

/** An intentional defect in the spec of the Cluster. */
export type Defect = (spec: KubeObject['spec']) => void;

export class CloudNativePgWorld {
  public readonly api: Api;
  public readonly namespace: string;
  public readonly writer: Writer;
  /** The folder with the objects of the store. */
  public bucket = '';

  public constructor(
    public readonly local: LocalCluster,
    public declaration: Declaration,
  ) {
    this.api = local.api;
    this.namespace = declaration.namespace;
    this.writer = new Writer(this.api, this.namespace);
  }

  public async install(...defects: Defect[]): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    if (this.declaration.backup) {
      this.bucket = await installObjectStore(this.local, this.namespace, this.declaration.store);
    }
    await this.apply(this.declaration, ...defects);
    await this.healthy();
    await this.setUp();
    if (!this.declaration.single) {
      await this.writer.goesOn();
    }
  }

  /** Applies a declaration without pruning. */
  public async apply(declaration: Declaration, ...defects: Defect[]): Promise<void> {
    this.declaration = declaration;
    const objects = this.objects();
    for (const defect of defects) {
      defect(objects.find(({ kind }) => kind === 'Cluster')!.spec);
    }
    await this.api.applyAll(objects);
  }

  /** Returns the declared objects. The cluster has no Prometheus operator, so those for it are omitted. */
  public objects(): KubeObject[] {
    return declare(this.declaration).filter((object) => !forPrometheusOperator(object));
  }

  public of(kind: string, apiVersion = 'v1', labels?: string): Selection {
    return { apiVersion, kind, namespace: this.namespace, labels };
  }

  public client(name: string): Client {
    return new Client(this.api, this.namespace, name);
  }

  /** Waits until a Cluster satisfies a condition, and returns it. */
  public async until(
    what: string,
    holds: (cluster: KubeObject) => boolean,
    name = CLUSTER,
    seconds = HEALING_SECONDS,
  ): Promise<KubeObject> {
    const named = (all: KubeObject[]) => all.find(({ metadata, status }) => metadata.name === name && status);
    return named(
      await this.api.until(
        `${name}: ${what}`,
        this.of('Cluster', API_VERSION),
        (all) => named(all) !== undefined && holds(named(all)!),
        seconds,
        (all) => `${named(all)?.status.phase}: ${named(all)?.status.phaseReason ?? ''}`,
      ),
    )!;
  }

  /** Waits until all instances are Ready, and all standbys receive the log. */
  public async healthy(name = CLUSTER): Promise<void> {
    const {
      spec: { instances },
    } = await this.until(
      'it is healthy',
      (cluster) =>
        condition(cluster, 'Ready') &&
        cluster.status.readyInstances === cluster.spec.instances &&
        cluster.status.currentPrimary === cluster.status.targetPrimary,
      name,
    );
    await this.api.until(
      'its instances are Ready',
      this.instancesOf(name),
      (pods) => pods.length === instances && pods.every(isReady),
      HEALING_SECONDS,
    );
    for (const end = Date.now() + HEALING_SECONDS * 1000; ; await new Promise((go) => setTimeout(go, 2000))) {
      const streaming = await this.primary(name)
        .then((pod) =>
          this.sql(
            pod,
            "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND usename = 'streaming_replica'",
          ),
        )
        .catch(String);
      if (streaming === String(instances - 1)) {
        return;
      }
      if (Date.now() > end) {
        throw new Error(`not in ${HEALING_SECONDS} s: all standbys of ${name} are streaming; seen last: ${streaming}`);
      }
    }
  }

  /** Waits until the library's Jobs have ended, except scheduled ones. */
  public async setUp(): Promise<void> {
    await this.api.until(
      'the setup Jobs are complete',
      this.of('Job', 'batch/v1', 'app.kubernetes.io/managed-by=cdk8s-data'),
      (jobs) => jobs.length > 0 && jobs.every((job) => job.metadata.ownerReferences || condition(job, 'Complete')),
      HEALING_SECONDS,
    );
  }

  /** Takes a base backup with this name, and waits until it is completed. */
  public async backUp(name: string): Promise<void> {
    const spec = {
      cluster: { name: CLUSTER },
      method: 'plugin',
      pluginConfiguration: { name: 'barman-cloud.cloudnative-pg.io' },
    };
    await this.api.applyAll([
      { apiVersion: API_VERSION, kind: 'Backup', metadata: { name, namespace: this.namespace }, spec },
    ]);
    await this.api.until(
      `the backup ${name} is completed`,
      this.of('Backup', API_VERSION),
      (all) => all.some(({ metadata, status }) => metadata.name === name && status?.phase === 'completed'),
      HEALING_SECONDS,
    );
  }

  public instancesOf(name = CLUSTER): Selection {
    return this.of('Pod', 'v1', `cnpg.io/cluster=${name},cnpg.io/podRole=instance`);
  }

  public async instances(name = CLUSTER): Promise<KubeObject[]> {
    return (await this.api.list(this.instancesOf(name))).map((pod) => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  /** Waits until both pods of the pooler are Ready, and satisfy a condition. */
  public poolers(holds: (pod: KubeObject) => boolean = () => true, seconds = HEALING_SECONDS): Promise<KubeObject[]> {
    return this.api.until(
      'the poolers are Ready',
      this.of('Pod', 'v1', 'cnpg.io/poolerName'),
      (pods) => pods.length === 2 && pods.every((pod) => isReady(pod) && holds(pod)),
      seconds,
    );
  }

  public async primary(name = CLUSTER): Promise<KubeObject> {
    const { status } = (await this.api.get(API_VERSION, 'Cluster', name, this.namespace))!;
    return (await this.instances(name)).find(({ metadata }) => metadata.name === status.currentPrimary)!;
  }

  /** Waits until another instance is the primary. */
  public async replaced({ metadata: { name } }: KubeObject, seconds?: number): Promise<void> {
    await this.until(
      `another instance than ${name} is the primary`,
      ({ status }) => status.currentPrimary !== name && status.currentPrimary === status.targetPrimary,
      CLUSTER,
      seconds,
    );
  }

  /** Runs a command in an instance, and returns its output. */
  public async run({ metadata: { name } }: KubeObject, ...command: string[]): Promise<string> {
    return (await this.api.output(this.namespace, name, CONTAINER, command)).trim();
  }

  /** Runs SQL in an instance as the superuser. */
  public sql(pod: KubeObject, sql: string, database = 'postgres'): Promise<string> {
    return this.run(
      pod,
      'psql',
      '--no-psqlrc',
      '--quiet',
      '--no-align',
      '--tuples-only',
      `--dbname=${database}`,
      `--command=${sql}`,
    );
  }

  /** The Clusters are deleted first, because the operator would replace their pods. */
  public async remove(): Promise<void> {
    this.writer.close();
    for (const { metadata } of await this.api.list(this.of('Cluster', API_VERSION))) {
      await this.api.delete({ apiVersion: API_VERSION, kind: 'Cluster', metadata });
    }
    await removeAtOnce(this.api, this.namespace, [], HEALING_SECONDS);
  }
}
