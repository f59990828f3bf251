// A training job, on which the experiments run.
import * as fs from 'fs';
import * as path from 'path';
import { declare, JOB, LOSS, STEPS, TrainingDeclaration } from './declared';
import { LocalCluster } from '../../harness/cluster/cluster';
import { volumeFolder } from '../../harness/cluster/volumes';
import { Broken, expected } from '../../harness/guarantees/broken';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeNamespace } from '../../harness/kubernetes/namespace';
import { condition } from '../../harness/kubernetes/status';
import { installObjectStore } from '../../harness/object-store';
import { poll } from '../../harness/poll';
import { TrainingJobProps } from 'cdk8s-data';

/** A time limit that is longer than any experiment takes. */
export const PATIENCE_SECONDS = 600;
const WEBHOOK_TRIES = 30;
/**
 * For some seconds after an operator has restarted, the Service of its webhook may lead to the old pod. A webhook's
 * cache may lack a new runtime.
 */
const PASSING_REFUSAL = /failed calling webhook|runtime.* not found/i;

/** The conditions of finished and failed jobs, by kind. */
const DONE: Record<string, string> = {
  Job: 'Complete',
  TFJob: 'Succeeded',
  PyTorchJob: 'Succeeded',
  JobSet: 'Completed',
  TrainJob: 'Complete',
};
const FAILED = 'Failed';

/** A line in the log of a trainer; see trainers/checkpoints.py. */
interface Said {
  readonly pod: string;
  readonly event: string;
  readonly at: number;
  readonly start?: number;
  readonly step?: number;
}

/** The result file of a finished run. */
export interface Result {
  readonly loss: number;
  readonly steps: number;
  readonly begun: number;
  readonly world: number;
}

export class TrainingWorld {
  private run = 'r1';
  private applied: KubeObject[] = [];
  /** The folder of the run in the volume or the bucket. */
  private place?: string;
  /** The folder with the objects of the bucket. */
  public bucket?: string;

  /** `broken` changes the manifests, for negative controls. */
  constructor(
    public readonly api: Api,
    public readonly local: LocalCluster,
    public readonly declaration: TrainingDeclaration,
    private readonly broken: (objects: KubeObject[]) => KubeObject[] = (objects) => objects,
  ) {}

  public get namespace(): string {
    return this.declaration.namespace;
  }

  /** Applies the manifests of a run. */
  public async apply(run: string, changes: Partial<TrainingJobProps> = {}): Promise<void> {
    this.run = run;
    this.applied = this.broken(declare(this.declaration, run, changes));
    await this.deliver(run);
  }

  /**
   * Applies the same manifests again, and returns their number. Throws if that is rejected, or changes an object or
   * replaces a pod.
   */
  public async applyAgain(): Promise<number> {
    const before = await this.states();
    await this.deliverAgain();
    const after = await this.states();
    const changed = Object.keys(before).filter((name) => before[name] !== after[name]);
    expected(
      changed.length === 0,
      `a second apply changed ${changed.map((name) => `${name}: ${before[name]} to ${after[name]}`)}`,
    );
    return this.applied.length;
  }

  protected async deliver(_run: string): Promise<void> {
    const { name, ...place } = namespaceOf(this.namespace).metadata;
    await this.api.apply({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: this.declaration.unrestricted ? { name } : { name, ...place },
    });
    if (this.declaration.inBucket) {
      this.bucket ??= await installObjectStore(this.local, this.namespace);
    }
    for (let tries = 1; ; tries++) {
      try {
        return await this.api.applyAll(this.applied);
      } catch (failed) {
        if (tries === WEBHOOK_TRIES || !PASSING_REFUSAL.test(String(failed))) {
          throw failed;
        }
        await new Promise((go) => setTimeout(go, 1000));
      }
    }
  }

  /** Without force, a field that a controller has changed is a conflict. */
  protected async deliverAgain(): Promise<void> {
    for (const object of this.applied) {
      await this.api.apply(object, { force: false }).catch((refused: Error) => {
        throw new Broken(`a second apply was rejected: ${refused.message}`);
      });
    }
  }

  /**
   * Returns the identity and the generation of the job, of its other objects and of its active pods. Each change of a
   * spec raises the generation.
   */
  private async states(): Promise<Record<string, string>> {
    const states: Record<string, string> = {};
    for (const { apiVersion, kind, metadata } of this.applied) {
      const { uid, generation } = (await this.api.get(apiVersion, kind, metadata.name, this.namespace))!.metadata;
      states[`${kind} ${metadata.name}`] = `${uid}/${generation}`;
    }
    for (const { metadata } of await this.pods()) {
      if (!metadata.deletionTimestamp) states[`Pod ${metadata.name}`] = metadata.uid!;
    }
    return states;
  }

  public async remove(): Promise<void> {
    await removeNamespace(this.api, this.namespace, PATIENCE_SECONDS);
  }

  /** The Job, or the custom resource of an operator. */
  public get job(): KubeObject {
    return this.applied.find(({ kind }) => DONE[kind])!;
  }

  public async jobNow(): Promise<KubeObject> {
    const {
      apiVersion,
      kind,
      metadata: { name },
    } = this.job;
    return (await this.api.get(apiVersion, kind, name, this.namespace))!;
  }

  /** The pods of this run. */
  public get selection(): Selection {
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `app.kubernetes.io/instance=${JOB}-${this.run}`,
    };
  }

  public async pods(): Promise<KubeObject[]> {
    return (await this.api.list(this.selection)).map((pod): KubeObject => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  /** Returns the running pod with this name. Kubernetes adds a suffix to the names of pods. */
  public async running(name: string): Promise<KubeObject> {
    const found = (await this.pods()).find(
      (pod) =>
        pod.metadata.name.startsWith(`${JOB}-${this.run}-${name}`) &&
        pod.status.phase === 'Running' &&
        !pod.metadata.deletionTimestamp,
    );
    if (!found) {
      throw new Error(
        `no pod ${name} runs: ${(await this.pods()).map((pod) => `${pod.metadata.name} ${pod.status.phase}`)}`,
      );
    }
    return found;
  }

  /** Kills the processes of a pod with SIGKILL. */
  public async kill(name: string): Promise<void> {
    const pod = await this.running(name);
    this.local.killContainer(pod, containerOf(pod));
  }

  /** Returns the events of all trainers whose logs still exist. */
  public async said(): Promise<Said[]> {
    const logs = await Promise.all(
      (await this.pods()).map(async (pod) => ({ pod: pod.metadata.name, log: await this.log(pod) })),
    );
    return logs.flatMap(({ pod, log }) =>
      log
        .split('\n')
        .filter(isSaid)
        .map((line) => ({ pod, ...JSON.parse(line) })),
    );
  }

  private log(pod: KubeObject): Promise<string> {
    // not started yet, or its node is lost
    return this.api.logs(this.namespace, pod.metadata.name, containerOf(pod)).catch(() => '');
  }

  /** Waits until the job trains, and returns its first step. Events before `since` (in milliseconds) don't count. */
  public async trains(since: number, seconds = PATIENCE_SECONDS): Promise<number> {
    return this.until(
      'the job trains',
      async () => (await this.said()).find(({ event, at }) => event === 'training' && at * 1000 >= since)?.start,
      seconds,
    );
  }

  /** Waits until the last lines of a pod or a warning match. */
  public async shows(symptom: RegExp): Promise<void> {
    await this.until('the job shows the symptom', async () => symptom.test(await this.doing()) || undefined);
  }

  /** Waits until a kubelet logs this about a pod of the namespace. Some causes of a pending pod appear in no event. */
  public async kubeletLogs(symptom: RegExp): Promise<void> {
    const { processes } = this.local;
    const kubelets = processes.names().filter((name) => name.startsWith('kubelet-'));
    await this.until(`a kubelet logs ${symptom}`, async () => {
      const lines = kubelets.flatMap((name) => processes.tail(name, Infinity).split('\n'));
      return lines.find((line) => line.includes(`pod="${this.namespace}/`) && symptom.test(line));
    });
  }

  /** Waits for a checkpoint, and returns its step. */
  public async checkpoint(): Promise<number> {
    return this.until('there is a checkpoint', async () => this.checkpoints().at(-1));
  }

  /** Returns the steps of all checkpoints in ascending order. */
  public checkpoints(): number[] {
    if (!this.place || !fs.existsSync(this.place)) {
      return [];
    }
    const complete = fs
      .readdirSync(this.place)
      .filter((name) => /^step-\d+$/.test(name) && fs.readdirSync(path.join(this.place!, name)).length > 0);
    return complete.map((name) => Number(name.slice('step-'.length))).sort((a, b) => a - b);
  }

  private async found(): Promise<void> {
    if (this.bucket) {
      this.place = path.join(this.bucket, JOB, this.run);
      return;
    }
    const claim = this.applied.find(({ kind }) => kind === 'PersistentVolumeClaim')!;
    const now = await this.api.get('v1', claim.kind, claim.metadata.name, this.namespace);
    this.place = path.join(volumeFolder(this.local.parts.folder, now!), JOB, this.run);
  }

  /** Waits until the job is done, and returns its result. The loss must be the same as without failures. */
  public async done(): Promise<Result> {
    const {
      apiVersion,
      kind,
      metadata: { name },
    } = this.job;
    const hasEnded = (job: KubeObject) =>
      job.metadata.name === name && (condition(job, DONE[kind]) || condition(job, FAILED));
    const jobs = await this.api.until(
      `${kind} ${name} is done`,
      { apiVersion, kind, namespace: this.namespace },
      (all) => all.some(hasEnded),
      PATIENCE_SECONDS,
      (all) => JSON.stringify(all.map((job) => job.status)),
    );
    const ended = jobs.find(hasEnded)!;
    if (condition(ended, FAILED)) {
      throw new Broken(`failed: ${JSON.stringify(ended.status.conditions)}`);
    }
    await this.found();
    const file = path.join(this.place!, 'result.json');
    if (!fs.existsSync(file)) {
      throw new Broken(`the job is done, but <claim>/${JOB}/${this.run} contains no result`);
    }
    const result = JSON.parse(fs.readFileSync(file, 'utf8')) as Result;
    if (result.steps !== STEPS || !(Math.abs(result.loss - LOSS) < 1e-12)) {
      throw new Broken(`got loss ${result.loss} after ${result.steps} steps, expected ${LOSS} after ${STEPS}`);
    }
    return result;
  }

  /** Waits for a state that can't be watched. The error describes the state of the pods. */
  private async until<T>(what: string, holds: () => Promise<T | undefined>, seconds = PATIENCE_SECONDS): Promise<T> {
    const attempt = async () => {
      await this.found();
      return (await holds()) ?? false;
    };
    return poll<T>(what, attempt, {
      seconds,
      isFatal: () => true,
      explain: async (message) => new Broken(`${message}; ${await this.doing()}`),
    });
  }

  /**
   * Describes each pod, with the last event and the last other line of its trainer, and the warnings in the namespace.
   */
  private async doing(): Promise<string> {
    const pods = await Promise.all(
      (await this.pods()).map(async (pod) => {
        const lines = (await this.log(pod)).split('\n').filter((line) => line.trim() !== '');
        return [
          `${pod.metadata.name} ${pod.status.phase}`,
          lines.filter(isSaid).at(-1),
          lines
            .filter((line) => !isSaid(line))
            .at(-1)
            ?.slice(-300),
        ]
          .filter(Boolean)
          .join(': ');
      }),
    );
    const events = await this.api.list({ apiVersion: 'v1', kind: 'Event', namespace: this.namespace });
    return [
      ...pods.sort(),
      ...new Set(events.filter(({ type }) => type === 'Warning').map(({ message }) => message as string)),
    ].join('; ');
  }
}

function isSaid(line: string): boolean {
  return line.startsWith('{"event"');
}

function containerOf(pod: KubeObject): string {
  return pod.spec.containers[0].name;
}
