// The stream processor with the counting job, on which the experiments run.
import * as fs from 'fs';
import * as path from 'path';
import { counted, Counted } from './counted';
import { declare, FlinkDeclaration, OUT, PROCESSOR } from './declaration';
import { PATIENCE_SECONDS, Processor } from './processor';
import { LocalCluster } from '../../harness/cluster/cluster';
import { volumeFolder } from '../../harness/cluster/volumes';
import { Broken } from '../../harness/guarantees/broken';
import { KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeNamespace } from '../../harness/kubernetes/namespace';
import { condition } from '../../harness/kubernetes/status';
import { installObjectStore } from '../../harness/object-store';
import { forPrometheusOperator } from '../../harness/watching/scraped';

/** A time limit for committing the files of a checkpoint. */
const COMMIT_SECONDS = 60;

const nameOf = ({ kind, metadata: { name } }: KubeObject) => `${kind} ${name}`;

export class FlinkWorld extends Processor {
  /** The applied objects. */
  public objects: KubeObject[] = [];
  /** The parallelism of the first start, when the source splits the numbers into ranges. */
  private readonly splits: number;
  /** The folder with the objects of the bucket. */
  private bucket?: string;
  /** The name of the Job with the JobManagers that were applied last. */
  public leaderJob = '';

  /** `broken` changes the manifests, for negative controls. */
  public constructor(
    cluster: LocalCluster,
    public declaration: FlinkDeclaration,
    private readonly broken: (object: KubeObject) => KubeObject = (o) => o,
  ) {
    super(cluster, PROCESSOR, declaration.namespace);
    this.splits = declaration.parallelism;
  }

  protected get run(): string | undefined {
    // Without high availability, a job has a random ID.
    if (!this.objects.some(({ data }) => data?.['config.yaml']?.includes('high-availability.type'))) return undefined;
    return this.leaderJob.slice(`${PROCESSOR}-leader-`.length) || undefined;
  }

  /**
   * Applies the namespace and the manifests, and deletes objects that are no longer declared, like a GitOps tool that
   * prunes. `written`: the manifests, if another release of the library synthesized them.
   */
  public async apply(
    declaration: FlinkDeclaration = this.declaration,
    written: KubeObject[] = declare(declaration),
  ): Promise<void> {
    const before = this.objects;
    await this.applyWithoutPruning(declaration, written);
    const declared = this.objects.map(nameOf);
    for (const object of before.filter((one) => !declared.includes(nameOf(one)))) {
      await this.api.delete(object);
    }
  }

  /** Applies the namespace and the manifests, like `kubectl apply`. */
  public async applyWithoutPruning(
    declaration: FlinkDeclaration,
    written: KubeObject[] = declare(declaration),
  ): Promise<void> {
    this.declaration = declaration;
    await this.api.apply(namespaceOf(this.namespace));
    if (declaration.inBucket) {
      this.bucket ??= await installObjectStore(this.cluster, this.namespace);
    }
    this.objects = written.filter((object) => !forPrometheusOperator(object)).map(this.broken);
    const jobs = this.objects.filter(({ kind }) => kind === 'Job').map(({ metadata }) => metadata.name);
    this.leaderJob = jobs.find((name) => name.startsWith(`${PROCESSOR}-leader`)) ?? '';
    await this.api.applyAll(this.objects);
  }

  public async remove(): Promise<void> {
    await this.withoutProcesses();
    await removeNamespace(this.api, this.namespace, PATIENCE_SECONDS);
  }

  /**
   * Deletes all workloads, and waits until their pods have ended gracefully, because a pod that is deleted by force may
   * keep running. The ConfigMaps of Flink remain.
   */
  public async withoutProcesses(): Promise<void> {
    for (const object of this.objects.filter(({ kind }) => ['Job', 'Deployment', 'StatefulSet'].includes(kind))) {
      await this.api.delete(object);
    }
    const all: Selection = {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `app.kubernetes.io/instance=${this.name}`,
    };
    await this.api.until('no pod is left', all, (pods) => pods.length === 0, PATIENCE_SECONDS);
    this.objects = this.objects.filter(({ kind }) => !['Job', 'Deployment', 'StatefulSet'].includes(kind));
  }

  /** Waits until the leaders and all workers are Ready. */
  public async allReady(leaders = 2): Promise<void> {
    await this.ready('leader', leaders);
    await this.ready('worker', this.declaration.parallelism);
  }

  /** Waits until a Job has ended. `task` is its name, or the beginning of its name. */
  public async through(task: string, seconds = PATIENCE_SECONDS): Promise<'Complete' | 'Failed'> {
    const {
      metadata: { name },
    } = this.objects.find(
      (o) => o.kind === 'Job' && (o.metadata.name === task || o.metadata.name.startsWith(`${task}-`)),
    )!;
    return this.until(
      `Job ${name} has ended`,
      async () => {
        const job = await this.api.get('batch/v1', 'Job', name, this.namespace);
        return job && (['Complete', 'Failed'] as const).find((type) => condition(job, type));
      },
      seconds,
    );
  }

  public async exactlyOnce(): Promise<Counted> {
    const found = await this.counted();
    if (found.records === 0) {
      throw new Broken('the job wrote no records');
    }
    if (found.twice + found.missing + found.miscounted > 0) {
      throw new Broken(
        `counted: got ${found.twice} records twice, ${found.missing} missing records and ${found.miscounted} wrong counts among ${found.records}, expected none`,
      );
    }
    return found;
  }

  /**
   * The tasks commit the files of a checkpoint at different times, so records only count as missing if they stay
   * missing.
   */
  public async counted(): Promise<Counted> {
    const end = Date.now() + COMMIT_SECONDS * 1000;
    return this.until('the files are committed', async () => {
      const found = counted(await this.lines(), this.splits);
      return found.missing === 0 || Date.now() > end ? found : undefined;
    });
  }

  /** Creates an empty file in the volume, or an empty object in the bucket. */
  public async give(file: string): Promise<void> {
    fs.writeFileSync(path.join(await this.volume(), file), '');
  }

  /** Returns the folder with the files of the volume, or with the objects of the bucket. */
  private async volume(): Promise<string> {
    if (this.bucket) {
      return this.bucket;
    }
    const claim = await this.api.get('v1', 'PersistentVolumeClaim', `${PROCESSOR}-state`, this.namespace);
    return volumeFolder(this.cluster.parts.folder, claim!);
  }

  /** Returns the lines of all committed files. */
  private async lines(): Promise<string[]> {
    const folder = path.join(await this.volume(), OUT);
    const files = (fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []).filter(
      (file) => /^part-/.test(path.basename(file)),
    );
    return files.flatMap((file) =>
      fs
        .readFileSync(path.join(folder, file), 'utf8')
        .split('\n')
        .filter((line) => line !== ''),
    );
  }
}
