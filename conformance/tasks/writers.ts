// Follows the logs of the client's pods, which outlive the pods here.
import { CLIENT, PSQL, System, VALKEY_CLI } from './shop';
import { Api, KubeObject } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';

export const PATIENCE_SECONDS = 600;

const READ_WRITES: Record<System, string> = {
  postgresql: `${PSQL} -c 'TABLE writes'`,
  valkey: `${VALKEY_CLI} SMEMBERS writes`,
};

interface Write {
  readonly system: System;
  readonly pod: string;
  readonly id: string;
  /** The log line of a write that has failed. */
  readonly failure?: string;
}

export class Writers {
  /** The writes since the last `forget()`. */
  private writes: Write[] = [];
  private readonly followed = new Set<string>();

  public constructor(
    private readonly api: Api,
    private readonly namespace: string,
  ) {}

  public get failures(): string[] {
    return this.writes.flatMap(({ failure }) => failure ?? []);
  }

  public forget(): void {
    this.writes = [];
  }

  /** Waits until the client has so many pods, all Ready, and follows their logs. The newest pod comes first. */
  public async pods(count = 1): Promise<KubeObject[]> {
    const pods = await this.api.until(
      `${this.namespace}: the client has ${count} Ready pod(s)`,
      { apiVersion: 'v1', kind: 'Pod', namespace: this.namespace, labels: `app=${CLIENT}` },
      (all) => all.length === count && all.every((pod) => isReady(pod) && !pod.metadata.deletionTimestamp),
      PATIENCE_SECONDS,
    );
    for (const pod of pods) this.follow(pod);
    const created = ({ metadata }: KubeObject) => Date.parse(metadata.creationTimestamp as string);
    return pods.sort((a, b) => created(b) - created(a));
  }

  /** Waits until each container of the client's pods has had two more writes acknowledged. */
  public async goOn(podCount = 1): Promise<void> {
    const pods = await this.pods(podCount);
    const start = this.writes.length;
    const hasWritten = ({ metadata, spec }: KubeObject) =>
      spec.containers.every(({ name }: { name: System }) => {
        const own = this.writes.slice(start).filter(({ pod, system }) => pod === metadata.name && system === name);
        return own.length >= 2 && own.slice(-2).every(({ failure }) => failure === undefined);
      });
    await poll(`${this.namespace}: the client writes`, async () => pods.every(hasWritten), {
      seconds: PATIENCE_SECONDS,
      explain: async (message) => new Error([message, ...this.failures.slice(-4)].join('\n')),
    });
  }

  /** Runs a script with the variables of the grants, in the newest of so many pods. */
  public async run(system: System, script: string, podCount = 1): Promise<string> {
    const [pod] = await this.pods(podCount);
    return (await this.api.output(this.namespace, pod.metadata.name, system, ['bash', '-c', script])).trim();
  }

  /** Returns the IDs that the client reads from a system. */
  public async stored(system: System): Promise<string[]> {
    return (await this.run(system, READ_WRITES[system])).split('\n');
  }

  public acknowledged(system: System): string[] {
    return this.writes.filter((write) => write.system === system && !write.failure).map(({ id }) => id);
  }

  /** Checks that the client writes, and that the systems have each acknowledged write. */
  public async checkKept(...systems: System[]): Promise<{ acknowledged: number; lost: number }> {
    await this.goOn();
    let acknowledged = 0;
    for (const system of systems) {
      const ids = this.acknowledged(system);
      expect(await this.stored(system)).toEqual(expect.arrayContaining(ids));
      acknowledged += ids.length;
    }
    return { acknowledged, lost: 0 };
  }

  private follow({ metadata: { name: pod }, spec }: KubeObject): void {
    if (this.followed.has(pod)) return;
    this.followed.add(pod);
    for (const { name: system } of spec.containers) {
      const url = `/api/v1/namespaces/${this.namespace}/pods/${pod}/log?follow=true&container=${system}`;
      void this.api.lines(url, (line) => {
        const [result, id] = line.split(' ');
        this.writes.push({ system, pod, id, failure: result === 'ok' ? undefined : `${system}: ${line}` });
        return false;
      });
    }
  }
}
