// Simulates a rolling restart that starts while a pod is down. No node runs the pods; the test writes their status.
import { Api, KubeObject, Selection } from '../harness/kubernetes/api';
import { namespaceOf } from '../harness/kubernetes/namespace';
import { CLUSTER, declare, KafkaDeclaration } from '../systems/kafka/declaration';

const BROKERS = `${CLUSTER}-broker`;
/** The user that deletes pods during a rolling restart. */
const CONTROLLER = 'system:serviceaccount:kube-system:statefulset-controller';
/** The StatefulSet controller reacts within a second. */
const WATCHED_SECONDS = 5;

export class Rollout {
  private readonly namespace: string;
  private readonly pods: Selection;
  private readonly sets: Selection;

  public constructor(
    private readonly api: Api,
    private readonly declaration: KafkaDeclaration,
  ) {
    this.namespace = declaration.namespace;
    this.pods = {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: 'app.kubernetes.io/component=broker',
    };
    this.sets = { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: this.namespace };
  }

  /** Applies the cluster. Broker 0 is down, and the others are Ready. */
  public async begin(): Promise<void> {
    await this.api.apply(namespaceOf(this.namespace));
    await this.api.applyAll(declare(this.declaration));
    const pods = await this.api.until(
      `${this.namespace}: three brokers exist`,
      this.pods,
      (all) => all.length === 3,
      60,
    );
    for (const { metadata } of pods) {
      await this.setReady(metadata.name, !metadata.name.endsWith('-0'));
    }
    await this.api.until(
      `${this.namespace}: two brokers count as Ready`,
      this.sets,
      (sets) => sets.some(({ metadata, status }) => metadata.name === BROKERS && status?.readyReplicas === 2),
      60,
    );
  }

  /** Does the same without controllers: also writes the status of the StatefulSet and of broker 2. */
  public async beginWithoutControllers(): Promise<void> {
    const objects = declare(this.declaration);
    await this.api.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: this.namespace } });
    await this.api.applyAll(objects);
    const set = objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === BROKERS)!;
    const spec = {
      serviceAccountName: BROKERS,
      automountServiceAccountToken: false,
      containers: [{ name: 'broker', image: 'none' }],
    };
    await this.api.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${BROKERS}-2`, namespace: this.namespace, labels: set.spec.template.metadata.labels },
      spec,
    });
    await this.setReady(`${BROKERS}-2`, true);
    await this.count(2);
  }

  /** Writes the number of Ready brokers, as the StatefulSet controller would. */
  public async count(readyReplicas: number): Promise<void> {
    const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: BROKERS, namespace: this.namespace } };
    await this.api.patch(set, { status: { replicas: 3, readyReplicas } }, '/status');
  }

  /** Changes a setting that requires a restart of all brokers. */
  public async change(): Promise<void> {
    const changed = declare({ ...this.declaration, config: { 'num.io.threads': '4' } });
    await this.api.apply(changed.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === BROKERS)!);
  }

  /** Runs `deed`, and returns the names of pods that are replaced within a few seconds. */
  public async replacedAfter(deed: () => Promise<unknown>): Promise<string[]> {
    const before = await this.api.list(this.pods);
    const isNew =
      (old: KubeObject) =>
      ({ metadata }: KubeObject) =>
        metadata.name === old.metadata.name && metadata.uid !== old.metadata.uid;
    const replaced = (pods: KubeObject[]) =>
      before.filter((old) => pods.some(isNew(old))).map(({ metadata }) => metadata.name);
    await deed();
    return this.api
      .until('a pod is replaced', this.pods, (pods) => replaced(pods).length > 0, WATCHED_SECONDS)
      .then(replaced, () => []);
  }

  /** Writes whether a broker is Ready, as its kubelet would. */
  public async setReady(name: string, ready: boolean): Promise<void> {
    const conditions = [
      { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: '2020-01-01T00:00:00Z' },
    ];
    await this.api.patch(
      { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: this.namespace } },
      { status: { phase: 'Running', conditions } },
      '/status',
    );
  }

  /** Returns the API server's error if the StatefulSet controller deletes this broker (dry run), or an empty text. */
  public refusal(ordinal: number): string {
    const { code, err } = this.api.run(
      'delete',
      'pod',
      `${BROKERS}-${ordinal}`,
      `--namespace=${this.namespace}`,
      `--as=${CONTROLLER}`,
      '--dry-run=server',
    );
    return code === 0 ? '' : err;
  }

  /** Whether broker 0 was created from the current template of the StatefulSet. */
  public async isUpdated(): Promise<boolean> {
    const [sets, pods] = await Promise.all([this.api.list(this.sets), this.api.list(this.pods)]);
    const { status } = sets.find(({ metadata }) => metadata.name === BROKERS)!;
    return (
      pods.find(({ metadata }) => metadata.name === `${BROKERS}-0`)!.metadata.labels!['controller-revision-hash'] ===
      status.updateRevision
    );
  }

  /** Deletes a broker as a normal user. */
  public async delete(ordinal: number): Promise<void> {
    await this.api.delete({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${BROKERS}-${ordinal}`, namespace: this.namespace },
    });
  }
}
