// A cluster with its store in one namespace, and the Jobs of its CronJobs.
import { readdirSync } from 'fs';
import { join } from 'path';
import { CLUSTER, Declaration, declare, LIVE } from './declaration';
import { command } from '../harness/artifacts/command';
import { LocalCluster } from '../harness/cluster/cluster';
import { Api, KubeObject, Selection } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { installObjectStore } from '../harness/object-store';
import { poll } from '../harness/poll';

export const PATIENCE_SECONDS = 200;

/** The result of a Job. */
interface Outcome {
  /** `Complete`, or the reason of the failure. */
  readonly reason: string;
  readonly log: string;
  readonly job: KubeObject;
}

export class BackupWorld {
  public readonly api: Api;
  public readonly namespace: string;
  private bucket = '';
  private jobs = 0;

  public constructor(
    public readonly cluster: LocalCluster,
    public declaration: Declaration,
  ) {
    this.api = cluster.api;
    this.namespace = declaration.namespace;
  }

  public async install(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    this.bucket = await installObjectStore(this.cluster, this.namespace);
    await this.apply();
  }

  public async apply(changes: Partial<Declaration> = {}): Promise<void> {
    this.declaration = { ...this.declaration, ...changes };
    await this.api.applyAll(declare(this.declaration));
  }

  public of(kind: string, apiVersion = 'v1', labels?: string): Selection {
    return { apiVersion, kind, namespace: this.namespace, labels };
  }

  /** Returns the cluster's folder below a path of the bucket, as a folder of this machine. */
  public folder(path = LIVE): string {
    return join(
      this.bucket,
      path,
      readdirSync(join(this.bucket, path)).find((name) => name.startsWith(CLUSTER))!,
    );
  }

  /** Copies the backups to another path of the bucket, and returns the cluster's folder there. */
  public async copyBackups(path: string, from = LIVE): Promise<string> {
    await command('cp', ['--archive', join(this.bucket, from), join(this.bucket, path)], { seconds: 60 });
    return this.folder(path);
  }

  /** Runs a Job of a CronJob, as a variant of the program declares it. `script` replaces its command. */
  public async run(task: string, variant: Partial<Declaration> = {}, script?: string): Promise<Outcome> {
    const cronJob = declare({ ...this.declaration, ...variant }).find(
      ({ kind, metadata }) => kind === 'CronJob' && metadata.name === `${CLUSTER}-${task}`,
    )!;
    const { metadata, spec } = cronJob.spec.jobTemplate,
      name = `${cronJob.metadata.name}-${++this.jobs}`;
    if (script !== undefined) {
      spec.template.spec.containers[0].command = ['bash', '-c', script];
    }
    const job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { ...metadata, name, namespace: this.namespace },
      spec,
    };
    await this.api.applyAll([job]);
    const reason = await this.eventually(`the Job ${name} has ended`, async () => {
      const { status } = (await this.api.get('batch/v1', 'Job', name, this.namespace))!;
      const end = status.conditions?.find(({ type }: KubeObject) => type === 'Complete' || type === 'Failed');
      return end && (end.type === 'Failed' ? end.reason : end.type);
    });
    return { reason, log: await this.logs(`job-name=${name}`), job };
  }

  /** Makes a backup, and returns its log. */
  public async backUp(): Promise<string> {
    const { reason, log } = await this.run('backup');
    if (reason !== 'Complete') {
      throw new Error(`the backup has failed: ${log}`);
    }
    return log;
  }

  /** Returns the logs of the first containers of some pods. */
  public async logs(labels?: string): Promise<string> {
    const pods = await this.api.list(this.of('Pod', 'v1', labels));
    const logOf = ({ metadata, spec }: KubeObject) =>
      this.api.logs(this.namespace, metadata.name, spec.containers[0].name).catch(String);
    const logs = await Promise.all(pods.map(logOf));
    return logs
      .map((log, at) => `${pods[at].metadata.name} (${pods[at].status.phase}):\n${log.slice(-2500)}`)
      .join('\n');
  }

  /** Runs a program in a pod, and returns its output. */
  public async exec(pod: string, container: string, ...words: string[]): Promise<string> {
    return (await this.api.output(this.namespace, pod, container, words)).trim();
  }

  /** Repeats `attempt` until it returns a true value. The error has the logs of all pods. */
  public eventually<T>(
    what: string,
    attempt: () => Promise<T | false | undefined>,
    seconds = PATIENCE_SECONDS,
  ): Promise<T> {
    return poll<T>(what, async () => (await attempt()) || false, {
      seconds,
      pauseMs: 1500,
      explain: async (message) => {
        // The other systems run at the same time, and Jest reports only when they have ended.
        process.stdout.write(`${this.namespace}: ${message}\n${await this.logs()}\n`);
        return new Error(`${this.namespace}: ${message}`);
      },
    });
  }

  public async remove(): Promise<void> {
    await removeAtOnce(this.api, this.namespace, declare(this.declaration), PATIENCE_SECONDS);
  }
}
