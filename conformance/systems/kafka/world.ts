// A Kafka cluster with its witness, on which the experiments run.
import { CLUSTER, declare, KafkaDeclaration, SINGLE_TOPIC, TOPIC } from './declaration';
import { readAll, Reading } from './reader';
import { Writer } from './writer';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { condition, containerId, isReady } from '../../harness/kubernetes/status';
import { poll } from '../../harness/poll';

export type Component = 'broker' | 'controller';

/** A time limit that no experiment needs. The limits of guarantees are checked in the experiments. */
export const PATIENCE_SECONDS = 900;

/** Options for `admin`. They connect a tool to the broker in the same pod, with administrator permissions. */
export const CONNECTED = '--bootstrap-server "$(own_name):$BROKER_PORT" --command-config "$(admin_configuration 60)"';

/** The active controller writes two records a second. */
const MOST_RECORDS_BEHIND = 10;

export class KafkaWorld {
  public readonly writer: Writer;
  public readonly namespace: string;
  /** The applied objects. */
  public objects: KubeObject[];
  private partition = 0;

  /** `broken` changes the manifests, for negative controls. */
  public constructor(
    public readonly api: Api,
    public declaration: KafkaDeclaration,
    private readonly broken: (object: KubeObject) => KubeObject | undefined = (o) => o,
  ) {
    this.namespace = declaration.namespace;
    this.writer = new Writer(api, this.namespace);
    this.objects = this.synthesized();
  }

  public get bootstrap(): string {
    return `${CLUSTER}.${this.namespace}.svc:9092`;
  }

  public get topic(): string {
    return this.declaration.single ? SINGLE_TOPIC : TOPIC;
  }

  public count(component: Component): number {
    return this.objects.find((o) => o.kind === 'StatefulSet' && o.metadata.name === `${CLUSTER}-${component}`)!.spec
      .replicas;
  }

  /**
   * Applies the namespace and the manifests, deletes Jobs that are no longer declared, like a pipeline with pruning,
   * and follows the witness. Otherwise an old Job would count as done if the same content is declared again.
   */
  public async apply(declaration: KafkaDeclaration = this.declaration): Promise<void> {
    this.declaration = declaration;
    this.objects = this.synthesized();
    await this.applyUnwatched();
    const declared = this.objects.filter((o) => o.kind === 'Job').map((o) => o.metadata.name);
    for (const job of await this.api.list({ apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace })) {
      if (!declared.includes(job.metadata.name)) {
        await this.api.delete({ ...job, apiVersion: 'batch/v1', kind: 'Job' });
      }
    }
    this.writer.follow();
  }

  /** Applies a declaration as kubectl does, which deletes nothing. */
  public async applyWithoutPruning(declaration: KafkaDeclaration): Promise<void> {
    this.declaration = declaration;
    this.objects = this.synthesized();
    await this.applyUnwatched();
  }

  /** Applies the manifests without waiting for the witness, for clusters without processes. */
  public async applyUnwatched(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    await this.api.applyAll(this.objects);
  }

  public async remove(): Promise<void> {
    this.writer.close();
    await removeAtOnce(this.api, this.namespace, this.objects, PATIENCE_SECONDS);
  }

  public pods(component?: Component): Selection {
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `app.kubernetes.io/instance=${CLUSTER}${component ? `,app.kubernetes.io/component=${component}` : ',app.kubernetes.io/component in (broker,controller)'}`,
    };
  }

  /** Returns the name of the container that runs Kafka. */
  public containerOf(pod: KubeObject): string {
    return pod.spec.containers[0].name;
  }

  public podName(component: Component, ordinal: number): string {
    return `${CLUSTER}-${component}-${ordinal}`;
  }

  public claimName(component: Component, ordinal: number): string {
    return `data-${this.podName(component, ordinal)}`;
  }

  /** Begins a rolling restart, like `kubectl rollout restart`. */
  public async restart(component: Component): Promise<void> {
    const metadata = { name: `${CLUSTER}-${component}`, namespace: this.namespace };
    const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() };
    await this.api.patch(
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata },
      { spec: { template: { metadata: { annotations } } } },
    );
  }

  public async members(component?: Component): Promise<KubeObject[]> {
    const pods = await this.api.list(this.pods(component));
    return pods
      .map((p): KubeObject => ({ ...p, apiVersion: 'v1', kind: 'Pod' }))
      .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  }

  public async member(component: Component, ordinal: number): Promise<KubeObject> {
    const name = this.podName(component, ordinal);
    const pod = (await this.members(component)).find((p) => p.metadata.name === name);
    if (!pod) {
      throw new Error(`${this.namespace}: there is no pod ${name}`);
    }
    return pod;
  }

  /**
   * Waits until all members are Ready, with other containers than those in `not` (by container ID), which were killed.
   */
  public async allReady(seconds = PATIENCE_SECONDS, not: readonly KubeObject[] = []): Promise<KubeObject[]> {
    const count = this.count('broker') + this.count('controller');
    const gone = new Set(not.map(containerId));
    return this.api.until(
      `${this.namespace}: all ${count} members Ready`,
      this.pods(),
      (pods) => pods.filter((p) => isReady(p) && !gone.has(containerId(p))).length === count && pods.length === count,
      seconds,
    );
  }

  /** Waits until the members in `before` are Ready in new pods. The pod of this ordinal may be missing. */
  public async othersReady(ordinal: number, before: readonly KubeObject[]): Promise<KubeObject[]> {
    const gone = new Set(before.map(containerId));
    const others = before.map((p) => p.metadata.name).filter((name) => !name.endsWith(`-${ordinal}`));
    return this.api.until(
      `${this.namespace}: ${others} Ready`,
      this.pods(),
      (pods) =>
        others.every((name) => pods.some((p) => p.metadata.name === name && isReady(p) && !gone.has(containerId(p)))),
      PATIENCE_SECONDS,
    );
  }

  public async readyOf(component: Component, count: number, seconds = PATIENCE_SECONDS): Promise<void> {
    await this.api.until(
      `${this.namespace}: ${count} ${component}s Ready`,
      this.pods(component),
      (pods) => pods.filter(isReady).length === count,
      seconds,
    );
  }

  /** Waits until all members have the newest template and are Ready. */
  public async rolled(seconds = PATIENCE_SECONDS + 60 * this.count('broker')): Promise<void> {
    await this.api.until(
      `${this.namespace}: all members are updated`,
      { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: this.namespace },
      (sets) =>
        sets.every(
          ({ metadata, spec, status }) =>
            status?.observedGeneration === metadata.generation &&
            status.currentRevision === status.updateRevision &&
            status.readyReplicas === spec.replicas,
        ),
      seconds,
    );
  }

  /** Waits until Kafka reports all replicas in sync, and all controllers as voters that have caught up. */
  public async allInSync(seconds = PATIENCE_SECONDS): Promise<void> {
    const attempt = async () => {
      const { code, out, err } = await this.admin(
        `kafka_tool 60 kafka-topics.sh ${CONNECTED} --describe --under-replicated-partitions &&
        kafka_tool 60 kafka-metadata-quorum.sh ${CONNECTED} describe --replication`,
      );
      const voters = [...out.matchAll(/^\d+\s+\S+\s+\d+\s+(\d+)\s.*(Leader|Follower)/gm)];
      const caughtUp = voters.filter(([, lag]) => Number(lag) <= MOST_RECORDS_BEHIND);
      if (code !== 0 || out.includes('Partition: ') || caughtUp.length < this.count('controller')) {
        throw new Error(`${out.slice(-1500)}${err.slice(-300)}`);
      }
    };
    await poll(`${this.namespace}: all members are in sync`, attempt, { seconds, pauseMs: 3000 });
  }

  /**
   * Returns the Job that creates topics and users, applies settings, upgrades the metadata version and moves
   * partitions. The first release had a Job for each `task`.
   */
  public jobName(task = 'sync'): string {
    return this.objects.find((o) => o.kind === 'Job' && o.metadata.name.startsWith(`${CLUSTER}-${task}-`))!.metadata
      .name;
  }

  /** Waits until that Job has succeeded or failed, and returns it. */
  public async jobDone(seconds = PATIENCE_SECONDS, task?: string): Promise<KubeObject> {
    const name = this.jobName(task);
    const [job] = (
      await this.api.until(
        `${this.namespace}: Job ${name} has ended`,
        { apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace },
        (jobs) => jobs.some((j) => j.metadata.name === name && (j.status?.succeeded > 0 || condition(j, 'Failed'))),
        seconds,
      )
    ).filter((j) => j.metadata.name === name);
    return job;
  }

  /** Returns the witness's pod. */
  public async witness(): Promise<string> {
    const pods = await this.api.until(
      `${this.namespace}: the witness runs`,
      { apiVersion: 'v1', kind: 'Pod', namespace: this.namespace },
      (all) => all.some(isWitness),
      PATIENCE_SECONDS,
    );
    return pods.find(isWitness)!.metadata.name;
  }

  /** Runs a command in the witness's idle container. */
  public async run(script: string, timeoutSeconds = 90): Promise<{ code: number; out: string; err: string }> {
    return this.api.exec(this.namespace, await this.witness(), 'reader', ['bash', '-c', script], timeoutSeconds);
  }

  /** Runs a command in a broker, with administrator permissions. */
  public async admin(script: string, ordinal = 0): Promise<{ code: number; out: string; err: string }> {
    return this.api.exec(
      this.namespace,
      `${CLUSTER}-broker-${ordinal}`,
      'broker',
      ['bash', '-c', `. /run/member/files/kafka-member.sh; ${script}`],
      120,
    );
  }

  /** Repeats such a command until it succeeds, because the broker may be stopping. Returns its output. */
  public async insist(script: string): Promise<string> {
    for (const end = Date.now() + PATIENCE_SECONDS * 1000; ;) {
      const done = await this.admin(script);
      if (done.code === 0) {
        return done.out;
      }
      if (Date.now() > end) {
        throw new Error(
          `${this.namespace}: not in ${PATIENCE_SECONDS} s: ${script}: ${done.out.slice(-300)}${done.err.slice(-300)}`,
        );
      }
    }
  }

  /** Checks that every acknowledged message still exists. */
  public async read(): Promise<Reading> {
    return readAll(this.api, this.namespace, await this.witness(), CLUSTER, this.bootstrap, this.topic, [
      ...this.writer.acknowledged,
    ]);
  }

  /** Sets the partition of a StatefulSet in the next apply, so that members with lower ordinals keep their template. */
  public holdBack(below: number): void {
    this.partition = below;
  }

  private synthesized(): KubeObject[] {
    const objects = declare(this.declaration)
      .map(this.broken)
      .filter((o): o is KubeObject => o !== undefined);
    if (this.partition > 0) {
      for (const { spec } of objects.filter((o) => o.kind === 'StatefulSet')) {
        spec.updateStrategy.rollingUpdate = { ...spec.updateStrategy.rollingUpdate, partition: this.partition };
      }
    }
    return objects;
  }
}

function isWitness(pod: KubeObject): boolean {
  return pod.metadata.name.startsWith('witness-') && isReady(pod);
}
