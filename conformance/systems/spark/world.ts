// A namespace with an object store, and the pods of a Spark application in it.
import { labelSpotNodes, scheduleOn, SPOT, STABLE } from './nodes';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Broken } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { installObjectStore } from '../../harness/object-store';
import { poll } from '../../harness/poll';

/** A time limit that is longer than any step takes. */
export const PATIENCE_SECONDS = 720;
const POLL_MS = 3000;

type Component = 'driver' | 'executor';

function isRunning(pod: KubeObject): boolean {
  return !pod.metadata.deletionTimestamp && pod.status.containerStatuses?.[0].state.running !== undefined;
}

export function names(objects: readonly KubeObject[]): string[] {
  return objects.map(({ metadata }) => metadata.name);
}

export abstract class SparkWorld {
  /** The folder with the objects of the bucket. */
  public bucket = '';
  /** The applied objects. */
  public objects: KubeObject[] = [];

  public constructor(
    public readonly cluster: LocalCluster,
    public readonly namespace: string,
  ) {}

  public get api(): Api {
    return this.cluster.api;
  }

  /** The value of the label app.kubernetes.io/instance on Spark's pods. */
  protected abstract get instance(): string;

  /** Creates the namespace and the store. */
  public async create(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    await labelSpotNodes(this.api, true);
    await scheduleOn(this.api, [STABLE]);
    this.bucket = await installObjectStore(this.cluster, this.namespace);
    await scheduleOn(this.api, [STABLE, ...SPOT]);
  }

  public async remove(): Promise<void> {
    await scheduleOn(this.api, [STABLE, ...SPOT]);
    await labelSpotNodes(this.api, false);
    await removeAtOnce(this.api, this.namespace, this.objects, PATIENCE_SECONDS);
  }

  /** Returns the pods in any phase. */
  public async pods(component?: Component): Promise<KubeObject[]> {
    const labels = `app.kubernetes.io/instance=${this.instance}${component ? `,app.kubernetes.io/component=${component}` : ''}`;
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace, labels });
    return pods.map((pod): KubeObject => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  public async running(component: Component): Promise<KubeObject[]> {
    return (await this.pods(component)).filter(isRunning);
  }

  /** Kills the processes of a pod with SIGKILL. */
  public kill(pod: KubeObject): void {
    this.cluster.killContainer(pod, pod.spec.containers[0].name);
  }

  /** Returns the log, which is empty if the pod has not started or its node is lost. */
  public log(pod: KubeObject): Promise<string> {
    return this.api.logs(this.namespace, pod.metadata.name, pod.spec.containers[0].name).catch(() => '');
  }

  /** Returns the events with this name that the program has printed in a pod. */
  public async events<T>(pod: KubeObject, event: string): Promise<T[]> {
    return (await this.log(pod))
      .split('\n')
      .filter((line) => line.startsWith(`{"event": "${event}"`))
      .map((line) => JSON.parse(line));
  }

  /** Waits until none of these pods exists in any phase. */
  public async gone(what: string, pods: readonly KubeObject[], seconds = PATIENCE_SECONDS): Promise<void> {
    const ids = pods.map(({ metadata }) => metadata.uid);
    await this.until(
      `${what} are deleted`,
      async () => !(await this.pods()).some(({ metadata }) => ids.includes(metadata.uid)),
      seconds,
    );
  }

  /** Waits until `find` returns a value. The error describes the pods. */
  public until<T>(what: string, find: () => Promise<T | undefined | false>, seconds = PATIENCE_SECONDS): Promise<T> {
    return poll<T>(what, async () => (await find()) ?? false, {
      seconds,
      pauseMs: POLL_MS,
      isFatal: () => true,
      explain: async (message) => new Broken(`${message}\n${await this.describe()}`),
    });
  }

  /** Describes each pod with the last lines of its log, and the warnings in the namespace. */
  public async describe(): Promise<string> {
    const pods = await Promise.all(
      (await this.pods()).map(async (pod) => {
        const lines = (await this.log(pod))
          .split('\n')
          .filter((line) => !/^\s|^$| INFO /.test(line))
          .slice(-8);
        return [
          `${pod.metadata.name} ${pod.status.phase} on ${pod.spec.nodeName}`,
          ...lines.map((line) => line.slice(0, 400)),
        ].join('\n    ');
      }),
    );
    const events = await this.api.list({ apiVersion: 'v1', kind: 'Event', namespace: this.namespace });
    return [
      ...pods,
      ...new Set(events.filter(({ type }) => type === 'Warning').map(({ message }) => message as string)),
    ].join('\n');
  }
}
