// One instance of PostgreSQL with its clients, on which the experiments run.
import * as path from 'path';
import { Client, PATIENCE_SECONDS } from './client';
import { DATABASE, declare, OWN_SECRET, PostgresDeclaration } from './declaration';
import { Writer } from './writer';
import { LocalCluster } from '../../harness/cluster/cluster';
import { volumeFolder } from '../../harness/cluster/volumes';
import { Defect, withDefects } from '../../harness/guarantees/defect';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { condition, containerId, isReady } from '../../harness/kubernetes/status';

/** The container of the instance. */
export const SERVER = 'server';

export const nameOf = ({ kind, metadata: { name } }: KubeObject) => `${kind} ${name}`;

export class PostgresWorld {
  /** The applied objects. */
  public objects: KubeObject[] = [];
  public readonly api: Api;
  public readonly namespace: string;
  public readonly podName: string;
  public readonly claimName: string;
  private following?: Writer;

  public constructor(
    public readonly cluster: LocalCluster,
    public declaration: PostgresDeclaration,
    private readonly defects: readonly Defect[] = [],
  ) {
    this.api = cluster.api;
    this.namespace = declaration.namespace;
    this.podName = `${declaration.name}-${SERVER}-0`;
    this.claimName = `data-${this.podName}`;
  }

  public get writer(): Writer {
    return (this.following ??= new Writer(this.api, this.namespace));
  }

  public client(name: string): Client {
    return new Client(this.api, this.namespace, name);
  }

  /** Applies the manifests, and deletes objects that are no longer declared, like a GitOps tool that prunes. */
  public async apply(declaration = this.declaration): Promise<void> {
    const before = this.objects;
    await this.applyWithoutPruning(declaration);
    const declared = this.objects.map(nameOf);
    for (const object of before.filter((one) => !declared.includes(nameOf(one)))) {
      await this.api.delete(object);
    }
  }

  /** Applies the manifests like `kubectl apply`. */
  public async applyWithoutPruning(declaration: PostgresDeclaration): Promise<void> {
    this.declaration = declaration;
    this.objects = withDefects(declare(declaration), this.defects);
    await this.api.applyAll([namespaceOf(this.namespace), ...this.objects]);
  }

  /** Applies the manifests, and waits until the setup Job is complete. */
  public async settle(declaration = this.declaration): Promise<void> {
    await this.apply(declaration);
    await this.completed(this.setupJob.metadata.name);
  }

  public get setupJob(): KubeObject {
    return this.objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.includes('-setup-'))!;
  }

  /** Deletes the setup Job, and applies the manifests again. */
  public async repeatSetup(): Promise<void> {
    await this.api.delete(this.setupJob);
    await this.settle();
  }

  public get jobs(): Selection {
    return { apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace };
  }

  /** Waits until a Job has ended. Throws an error with the logs unless it is complete. */
  public async completed(name: string): Promise<void> {
    const ended = (type: string) => (job: KubeObject) => job.metadata.name === name && condition(job, type);
    const jobs = await this.api
      .until(
        `Job ${name} has ended`,
        this.jobs,
        (all) => all.some(ended('Complete')) || all.some(ended('Failed')),
        PATIENCE_SECONDS,
      )
      .catch(() => []);
    if (!jobs.some(ended('Complete'))) {
      const logs = this.api.run('logs', '-n', this.namespace, '--selector', `job-name=${name}`, '--all-containers');
      throw new Error(
        `Job ${name} is not complete: ${logs.out}${logs.err}\n${this.api.run('get', 'pods', '-n', this.namespace).out}${await this.log().catch(String)}`,
      );
    }
  }

  /** Makes a backup at once, in a Job with this name. */
  public async backUp(name: string): Promise<void> {
    const { code, err } = this.api.run(
      'create',
      'job',
      '-n',
      this.namespace,
      name,
      `--from=cronjob/${this.declaration.name}-backup`,
    );
    if (code !== 0) {
      throw new Error(`the backup ${name} did not start: ${err}`);
    }
    await this.completed(name);
  }

  public async setOwnPassword(password: string): Promise<void> {
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: OWN_SECRET, namespace: this.namespace },
      stringData: { password },
    };
    await this.api.applyAll([namespaceOf(this.namespace), secret]);
  }

  /** Returns a value of a Secret. */
  public secret(name: string, key: string): Promise<string> {
    return this.api.secretValue(this.namespace, name, key);
  }

  /** Waits until the pod of the instance meets a condition, and returns it. */
  public async server(what = 'is Ready', holds: (pod: KubeObject) => boolean = isReady): Promise<KubeObject> {
    const selection = {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `statefulset.kubernetes.io/pod-name=${this.podName}`,
    };
    const [pod] = await this.api.until(
      `${this.podName} ${what}`,
      selection,
      (pods) => pods.some(holds),
      PATIENCE_SECONDS,
    );
    return { ...pod, apiVersion: 'v1', kind: 'Pod' };
  }

  /** Waits until the instance is Ready in another container than that of this pod. */
  public restarted(before: KubeObject): Promise<KubeObject> {
    return this.server('is Ready again', (pod) => isReady(pod) && containerId(pod) !== containerId(before));
  }

  /** Deletes the pod of the instance with its grace period, and returns it. */
  public async deletePod(): Promise<KubeObject> {
    const pod = await this.server('exists', () => true);
    await this.api.delete(pod);
    return pod;
  }

  public log(): Promise<string> {
    return this.api.logs(this.namespace, this.podName, SERVER);
  }

  /** Runs SQL as the superuser in the pod of the instance, and returns the rows. */
  public async asSuperuser(sql: string): Promise<string[]> {
    const psql = ['psql', '--no-align', '--tuples-only', '--command', sql, DATABASE];
    return (await this.api.output(this.namespace, this.podName, SERVER, psql)).split('\n').filter(Boolean);
  }

  /** Returns the data folder as a path of this machine. */
  public async dataFolder(): Promise<string> {
    return path.join(
      volumeFolder(
        this.cluster.parts.folder,
        (await this.api.get('v1', 'PersistentVolumeClaim', this.claimName, this.namespace))!,
      ),
      'pgdata',
    );
  }

  /** Waits for a condition that needs a command in a pod, and therefore checks it only once a second. */
  public async eventually(holds: () => Promise<boolean>, seconds = PATIENCE_SECONDS): Promise<boolean> {
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await new Promise((go) => setTimeout(go, 1000))) {
      if (await holds()) {
        return true;
      }
    }
    return false;
  }

  public async remove(): Promise<void> {
    this.following?.close();
    await removeAtOnce(this.api, this.namespace, this.objects, PATIENCE_SECONDS);
  }
}
