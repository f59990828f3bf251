// A Kafka broker and a Kafka Streams program, on which the experiments run.
import { declare, NAMESPACE, PARTITIONS, PORT, PROCESSOR, StreamsDeclaration } from './declaration';
import { faultsOf, Totals } from './totals';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { condition, isReady } from '../../harness/kubernetes/status';
import { Writer } from '../kafka/writer';

export const PATIENCE_SECONDS = 600;
export const WORKER = 'worker';
const STATEFUL_SET = `${PROCESSOR}-${WORKER}`;
export const PODS = {
  apiVersion: 'v1',
  kind: 'Pod',
  namespace: NAMESPACE,
  labels: `app.kubernetes.io/instance=${PROCESSOR}`,
};

/** A pod with the partitions of its tasks that have the store. */
export interface Member {
  readonly pod: KubeObject;
  readonly zone: string;
  readonly active: number[];
  readonly standby: number[];
  /** The records that its process read from the changelog for active tasks. */
  readonly restored: number;
}

export class StreamsWorld {
  public readonly api: Api;
  public readonly writer: Writer;
  public totals: Totals;
  /** The applied objects. */
  public objects: KubeObject[] = [];
  private pods = 0;

  public constructor(public readonly cluster: LocalCluster) {
    this.api = cluster.api;
    this.writer = new Writer(this.api, NAMESPACE);
    this.totals = new Totals(this.api);
  }

  /**
   * Applies all objects but the pods of the clients, and waits for topics and rights. Clients that restart until then
   * would slow down the Job.
   */
  public async installKafka(declaration: StreamsDeclaration): Promise<void> {
    this.objects = declare(declaration);
    await this.api.apply(namespaceOf(NAMESPACE));
    await this.api.applyAll(
      this.objects.filter(
        ({ kind, metadata: { name } }) => kind !== 'Deployment' && !(kind === 'StatefulSet' && name === STATEFUL_SET),
      ),
    );
    await this.api.until(
      'topics and rights are set',
      { apiVersion: 'batch/v1', kind: 'Job', namespace: NAMESPACE },
      (jobs) => jobs.some((job) => condition(job, 'Complete')),
      2 * PATIENCE_SECONDS,
    );
  }

  /** Applies all objects at once, like a GitOps tool. */
  public async apply(declaration: StreamsDeclaration): Promise<void> {
    this.objects = declare(declaration);
    this.pods = declaration.parallelism;
    await this.api.applyAll(this.objects);
  }

  public async remove(): Promise<void> {
    this.writer.close();
    this.totals.close();
    await removeAtOnce(this.api, NAMESPACE, this.objects, PATIENCE_SECONDS);
  }

  /** Starts to record the acknowledged orders and the output. */
  public async watch(): Promise<void> {
    this.writer.follow();
    await this.readFromBeginning();
  }

  /** Waits until the witness writes, and reads the whole output in its pod. */
  public async readFromBeginning(): Promise<void> {
    this.totals.close();
    this.totals = new Totals(this.api);
    await this.writer.goesOn(PATIENCE_SECONDS);
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE });
    this.totals.follow(pods.find((pod) => pod.metadata.name.startsWith('witness-'))!.metadata.name);
  }

  /** Waits until all pods have the current template and are Ready. */
  public async rolledOut(): Promise<void> {
    await this.api.until(
      `${STATEFUL_SET} is rolled out`,
      { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: NAMESPACE },
      (all) => {
        const { metadata, status = {} } = all.find((one) => one.metadata.name === STATEFUL_SET)!;
        return (
          status.observedGeneration === metadata.generation &&
          status.currentRevision === status.updateRevision &&
          [status.replicas, status.updatedReplicas, status.readyReplicas].every((pods) => pods === this.pods)
        );
      },
      PATIENCE_SECONDS,
    );
  }

  /** Waits until a pod's container was restarted and is Ready. */
  public async restarted({ metadata: { name, uid }, status }: KubeObject): Promise<void> {
    const restarts = status.containerStatuses[0].restartCount;
    await this.api.until(
      `${name} is Ready again`,
      PODS,
      (pods) =>
        pods.some(
          (pod) =>
            pod.metadata.name === name &&
            isReady(pod) &&
            (pod.metadata.uid !== uid || pod.status.containerStatuses[0].restartCount > restarts),
        ),
      PATIENCE_SECONDS,
    );
  }

  /** Waits until so many pods are Ready and share all tasks, each with so many standby replicas. */
  public async settled(standbys: number, pods = this.pods): Promise<Member[]> {
    let members: Member[] = [];
    const count = (role: 'active' | 'standby') => members.flatMap((member) => member[role]).length;
    for (const end = Date.now() + PATIENCE_SECONDS * 1000; ; await new Promise((go) => setTimeout(go, 2000))) {
      members = await this.members();
      const busy = members.every(({ active }) => active.length > 0);
      if (
        members.length === pods &&
        busy &&
        count('active') === PARTITIONS &&
        count('standby') === standbys * PARTITIONS
      ) {
        return members;
      }
      if (Date.now() > end) {
        throw new Error(
          `the tasks did not settle on ${pods} pods: ${JSON.stringify(members.map((one) => ({ ...one, pod: one.pod.metadata.name })))}`,
        );
      }
    }
  }

  /** Returns the newest generation of the consumer group that a pod has joined. Each rebalance begins a new one. */
  public async generation(): Promise<number> {
    const logs = await Promise.all(
      (await this.api.list(PODS)).map((pod) => this.api.logs(NAMESPACE, pod.metadata.name, WORKER)),
    );
    const joined = [
      ...logs.join().matchAll(/Successfully joined group with generation Generation\{generationId=(\d+)/g),
    ];
    if (joined.length === 0) {
      throw new Error('no pod has logged a generation');
    }
    return Math.max(...joined.map(([, generation]) => Number(generation)));
  }

  /** Waits until each order that was acknowledged before this call is in the output. */
  public async caughtUp(): Promise<number> {
    await this.writer.goesOn(PATIENCE_SECONDS);
    const missing = new Set(this.writer.acknowledged.map(({ value }) => value)),
      records = missing.size;
    for (
      let read = 0, end = Date.now() + PATIENCE_SECONDS * 1000;
      missing.size > 0;
      await new Promise((go) => setTimeout(go, 200))
    ) {
      if (this.totals.ended !== undefined) {
        throw new Error(`the reader has ended: ${this.totals.ended.slice(-600)}`);
      }
      expected(Date.now() < end, `counted: ${missing.size} of ${records} orders are lost`);
      for (; read < this.totals.all.length; read++) {
        missing.delete(this.totals.all[read].order);
      }
    }
    return records;
  }

  /**
   * Checks that no acknowledged order is missing, and that from an index of the output on, none is repeated and each
   * count follows the previous one.
   */
  public async exactlyOnce(from = 0): Promise<{ readonly records: number }> {
    const records = await this.caughtUp();
    const { twice, wrong } = faultsOf(this.totals.all, from);
    expected(
      twice + wrong === 0,
      `counted: got ${twice} orders twice and ${wrong} wrong counts among ${records}, expected none`,
    );
    return { records };
  }

  private async members(): Promise<Member[]> {
    const members: Member[] = [];
    for (const pod of (await this.api.list(PODS)).filter(isReady)) {
      const status = await fetch(`http://${pod.status.podIP}:${PORT}/status`, {
        signal: AbortSignal.timeout(10_000),
      }).then(
        (response) => response.text(),
        () => undefined,
      ); // the pod has just stopped
      if (status) {
        members.push({
          pod: { ...pod, apiVersion: 'v1', kind: 'Pod' },
          zone: this.cluster.zoneOfNode(pod.spec.nodeName),
          ...JSON.parse(status),
        });
      }
    }
    return members;
  }
}
