// The operator, a cluster and its clients, on which the experiments run.
import { Client, CLUSTER, NAMESPACE } from './declaration';
import { operatorManifests } from './operator';
import { OPERATOR_NAMESPACE } from './release';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { condition, isReady } from '../../../harness/kubernetes/status';

export const PATIENCE_SECONDS = 600;
export const API_VERSION = 'kafka.strimzi.io/v1';

export class StrimziWorld {
  public readonly api: Api;
  private operator: KubeObject[] = [];
  private applied: KubeObject[] = [];

  public constructor(public readonly cluster: LocalCluster) {
    this.api = cluster.api;
  }

  public async installOperator(): Promise<void> {
    this.operator = await operatorManifests([NAMESPACE]);
    await this.api.applyAll([namespaceOf(OPERATOR_NAMESPACE), namespaceOf(NAMESPACE), ...this.operator]);
  }

  /** Applies the manifests, prunes by the annotation of each live object as Flux does, and waits for the operator. */
  public async sync(objects: KubeObject[]): Promise<void> {
    await this.api.applyAll(objects);
    for (const { apiVersion, kind, metadata } of this.applied) {
      if (objects.some((one) => one.kind === kind && one.metadata.name === metadata.name)) continue;
      const live = await this.api.get(apiVersion, kind, metadata.name, NAMESPACE);
      if (live && live.metadata.annotations?.['kustomize.toolkit.fluxcd.io/prune'] !== 'disabled') {
        await this.api.delete(live);
      }
    }
    this.applied = objects;
    for (const kind of ['Kafka', 'KafkaTopic', 'KafkaUser']) {
      const selection = { apiVersion: API_VERSION, kind, namespace: NAMESPACE };
      await this.api.until(`each ${kind} is reconciled`, selection, (all) => all.every(isReconciled), PATIENCE_SECONDS);
    }
  }

  public broker(): Promise<KubeObject> {
    return this.readyPod(`strimzi.io/name=${CLUSTER}-kafka,strimzi.io/broker-role=true`);
  }

  /** Runs a script in a client's pod, with Kafka's tools on its path. */
  public async run(client: Client, script: string): Promise<{ code: number; out: string; err: string }> {
    const { metadata } = await this.readyPod(`client=${client}`);
    return this.api.exec(NAMESPACE, metadata.name, 'main', ['bash', '-c', `PATH=/opt/kafka/bin:$PATH\n${script}`], 120);
  }

  /** Also removes the CRDs, because another suite has CRDs with the same names. */
  public async remove(): Promise<void> {
    await removeAtOnce(this.api, OPERATOR_NAMESPACE, [], PATIENCE_SECONDS);
    // The topic operator must end first, because it would add its finalizers again.
    this.api.run('delete', 'deployments', '--all', '--cascade=foreground', '-n', NAMESPACE);
    for (const topic of await this.api.list({ apiVersion: API_VERSION, kind: 'KafkaTopic', namespace: NAMESPACE })) {
      await this.api.patch(topic, { metadata: { finalizers: null } });
    }
    await removeAtOnce(this.api, NAMESPACE, [], PATIENCE_SECONDS);
    for (const object of this.operator.filter(({ metadata }) => metadata.namespace === undefined)) {
      await this.api.delete(object);
    }
  }

  private async readyPod(labels: string): Promise<KubeObject> {
    const selection = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE, labels };
    const pods = await this.api.until(`${labels} is Ready`, selection, (all) => all.some(isReady), PATIENCE_SECONDS);
    return pods.find(isReady)!;
  }
}

function isReconciled(resource: KubeObject): boolean {
  return resource.status?.observedGeneration === resource.metadata.generation && condition(resource, 'Ready');
}
