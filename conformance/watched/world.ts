// One system in its own namespace, with a store and a Prometheus server.
import { Variant, WatchedSystem } from './declaration';
import { LocalCluster } from '../harness/cluster/cluster';
import { useDisks } from '../harness/cluster/disks';
import { volumeFolder } from '../harness/cluster/volumes';
import { Broken, expected } from '../harness/guarantees/broken';
import { Api, KubeObject, Selection } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { condition, isReady } from '../harness/kubernetes/status';
import { installObjectStore } from '../harness/object-store';
import { poll } from '../harness/poll';
import { Prometheus } from '../harness/watching/prometheus';
import { ActiveAlert } from '../harness/watching/prometheus-api';
import { forPrometheusOperator } from '../harness/watching/scraped';

/** Longer than the kubelet needs to measure a volume again, and than a rolling restart. */
export const PATIENCE_SECONDS = 180;

export class WatchedWorld {
  public readonly api: Api;
  public readonly namespace: string;
  public readonly prometheus: Prometheus;
  /** The names of the alerts that have fired for their fault. */
  public readonly fired = new Set<string>();
  /** The folder of the first server's volume. */
  public disk = '';
  private applied: KubeObject[] = [];

  public constructor(
    public readonly cluster: LocalCluster,
    public readonly system: WatchedSystem,
    prometheusPort: number,
  ) {
    this.api = cluster.api;
    this.namespace = system.namespace;
    this.prometheus = new Prometheus(cluster, system.namespace, prometheusPort);
  }

  /**
   * Installs the system without metrics. Each server gets a small file system, because other volumes share that of the
   * machine, which may be nearly full.
   */
  public async install(): Promise<void> {
    const { api, cluster, namespace, system } = this;
    await api.apply(namespaceOf(namespace));
    await installObjectStore(cluster, namespace);
    useDisks(cluster.parts.folder, namespace);
    await this.apply({});
    await this.settled();
    const claim = await api.get('v1', 'PersistentVolumeClaim', `data-${system.name}-server-0`, namespace);
    this.disk = volumeFolder(cluster.parts.folder, claim!);
  }

  public async remove(): Promise<void> {
    await this.prometheus.stop();
    await removeAtOnce(this.api, this.namespace, [], PATIENCE_SECONDS);
  }

  /** The cluster has no Prometheus operator, so its objects are omitted. */
  public async apply(variant: Variant): Promise<void> {
    this.applied = this.system.declare(variant).filter((object) => !forPrometheusOperator(object));
    await this.api.applyAll(this.applied);
  }

  /** Returns the applied object whose name begins with the cluster's name and `part`. */
  public declared(kind: string, part: string): KubeObject {
    return this.applied.find(
      (object) => object.kind === kind && object.metadata.name.startsWith(`${this.system.name}-${part}`),
    )!;
  }

  /** Waits until the applied Jobs have succeeded, and all other pods are Ready with the newest template. */
  public async settled(): Promise<void> {
    const isDone = ({ kind, metadata, spec, status }: KubeObject) =>
      kind === 'Job'
        ? status.succeeded > 0
        : status.observedGeneration === metadata.generation &&
          [status.replicas, status.updatedReplicas, status.readyReplicas].every((count) => count === spec.replicas);
    for (const {
      apiVersion,
      kind,
      metadata: { name },
    } of this.applied.filter((object) => /^(Job|StatefulSet|Deployment)$/.test(object.kind))) {
      await this.eventually(`${kind} ${name} is done`, async () =>
        isDone((await this.api.get(apiVersion, kind, name, this.namespace))!),
      );
    }
  }

  public of(kind: string, apiVersion = 'v1', labels?: string): Selection {
    return { apiVersion, kind, namespace: this.namespace, labels };
  }

  public async pods(prefix: string): Promise<KubeObject[]> {
    return (await this.api.list(this.of('Pod')))
      .filter(({ metadata }) => metadata.name.startsWith(prefix))
      .map((pod) => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  public secret(name: string, key = 'password'): Promise<string> {
    return this.api.secretValue(this.namespace, name, key);
  }

  /** Ends the servers from an ordinal on without their shutdown, and keeps them down until `apply`. */
  public async loseServers(remaining: number): Promise<void> {
    await this.api.patch(this.declared('StatefulSet', 'server'), { spec: { replicas: remaining } });
    for (const pod of (await this.pods(`${this.system.name}-server-`)).slice(remaining)) {
      await this.api.delete(pod, { gracePeriodSeconds: 0 });
    }
  }

  /**
   * Takes the remaining attempts from a Job as soon as a pod has logged an error. They would need ten minutes or more.
   */
  public async giveUp(job: string, error: RegExp): Promise<void> {
    await this.eventually(`a pod of ${job} logs ${error}`, async () => {
      const logs = await Promise.all(
        (await this.pods(job)).map(({ metadata }) => this.api.logs(this.namespace, metadata.name).catch(() => '')),
      );
      return logs.some((log) => error.test(log));
    });
    await this.api.patch(
      { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: job, namespace: this.namespace } },
      { spec: { activeDeadlineSeconds: 1 } },
    );
    await this.api.until(
      `${job} has failed`,
      this.of('Job', 'batch/v1'),
      (jobs) => jobs.some((each) => named(job)(each) && condition(each, 'Failed')),
      PATIENCE_SECONDS,
    );
  }

  /** Returns the pending and firing alerts with a name, which is given without the system's prefix. */
  public async active(alert: string): Promise<ActiveAlert[]> {
    return (await this.prometheus.alerts()).filter(({ labels }) => labels.alertname === this.system.prefix + alert);
  }

  public async isSilent(alert: string): Promise<void> {
    const active = await this.active(alert);
    expected(active.length === 0, `${alert} is active before its fault: ${JSON.stringify(active)}`);
  }

  /** Waits until an alert fires with a summary. */
  public async fires(alert: string, summary: RegExp, seconds = PATIENCE_SECONDS): Promise<ActiveAlert> {
    const firing = await this.eventually(
      `${alert} fires with ${summary}`,
      async () =>
        (await this.active(alert)).find(
          ({ state, annotations }) => state === 'firing' && summary.test(annotations.summary),
        ),
      seconds,
    );
    this.fired.add(firing.labels.alertname);
    return firing;
  }

  public async ends(alert: string): Promise<void> {
    await this.eventually(`${alert} ends`, async () => (await this.active(alert)).length === 0);
  }

  /**
   * Repeats `attempt` until its result is truthy. The error has the active alerts, and the logs of the pods that are
   * not Ready and of the exporters.
   */
  public eventually<T>(
    what: string,
    attempt: () => Promise<T | undefined | false>,
    seconds = PATIENCE_SECONDS,
  ): Promise<T> {
    return poll<T>(what, async () => (await attempt()) || false, {
      seconds,
      isFatal: (error) => error instanceof Broken,
      explain: async (message) => {
        const alerts = (await this.prometheus.alerts().catch(() => [])).map(
          ({ labels, annotations }) => `${labels.alertname}: ${annotations.summary}`,
        );
        return new Error([message, ...alerts, ...(await this.logs())].join('\n'));
      },
    });
  }

  private async logs(): Promise<string[]> {
    const containers = (await this.pods(this.system.name)).flatMap((pod) =>
      (pod.spec.containers as { name: string }[])
        .filter(({ name }) => name === 'metrics' || !isReady(pod))
        .map(({ name }) => [pod.metadata.name, name]),
    );
    return Promise.all(
      containers.map(
        async ([pod, name]) =>
          `${pod} ${name}:\n${(await this.api.logs(this.namespace, pod, name).catch(String)).split('\n').slice(-8).join('\n')}`,
      ),
    );
  }
}

function named(name: string): (object: KubeObject) => boolean {
  return ({ metadata }) => metadata.name === name;
}
