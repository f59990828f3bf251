// The restricted namespace, as its team sees it: all objects are applied with the rights of the role `admin`.
import * as path from 'path';
import { declare, DOMAIN, NAMESPACE, STORE_NAMESPACE } from './declaration';
import { PodWebhook } from './pod-webhook';
import { CERTIFICATE_RIGHTS, RESTRICTIONS, TEAM } from './restrictions';
import { LocalCluster } from '../harness/cluster/cluster';
import { DEFAULT_DOMAIN } from '../harness/cluster/control-plane';
import { useDomain } from '../harness/cluster/domain';
import { Broken } from '../harness/guarantees/broken';
import { Api, KubeObject } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { condition } from '../harness/kubernetes/status';
import { installObjectStore } from '../harness/object-store';
import { PATIENCE_SECONDS, World } from '../shop/world';

/** The Secrets of the store that its clients need. */
const STORE_SECRETS = ['store-keys', 's3-ca'];

const WITH_JVM = ['events', 'sales', 'users'];

const constructOf = (name: string) => name.split('-')[0];

export class StrictWorld extends World {
  /** Restricts the cluster, and installs the store in another namespace. */
  public static async prepare(cluster: LocalCluster): Promise<StrictWorld> {
    const { api, pki, parts } = cluster;
    await useDomain(cluster, DOMAIN);
    await api.applyAll([...RESTRICTIONS, namespaceOf(STORE_NAMESPACE)]);
    const webhook = await PodWebhook.start(cluster, NAMESPACE);
    const bucket = await installObjectStore(cluster, STORE_NAMESPACE);
    for (const name of STORE_SECRETS) {
      const { data } = (await api.get('v1', 'Secret', name, STORE_NAMESPACE))!;
      await api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: NAMESPACE }, data });
    }
    const team = await Api.open(
      cluster.kubectl,
      pki.kubeconfig(TEAM, `/CN=${TEAM}`),
      path.join(parts.folder, `${TEAM}.sock`),
    );
    return new StrictWorld(team, cluster, webhook, bucket);
  }

  /** `bucket`: the folder with the objects of the store. */
  private constructor(
    team: Api,
    public readonly cluster: LocalCluster,
    private readonly webhook: PodWebhook,
    public readonly bucket: string,
  ) {
    super(team, NAMESPACE, declare());
  }

  /** Applies all objects, except the workloads that need a JVM. Two cores can't start all of these at once. */
  public apply(): Promise<void> {
    return this.api.applyAll(this.objects.filter((object) => !this.workloadsOf(WITH_JVM).includes(object)));
  }

  /** Applies the workloads of constructs. */
  public start(...constructs: string[]): Promise<void> {
    return this.api.applyAll(this.workloadsOf(constructs));
  }

  /** Deletes the workloads of constructs, and ends their pods at once. */
  public async end(...constructs: string[]): Promise<void> {
    for (const workload of this.workloadsOf(constructs)) {
      await this.api.delete(workload);
    }
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE });
    for (const pod of pods.filter(({ metadata }) => constructs.includes(constructOf(metadata.name)))) {
      await this.api.delete({ ...pod, apiVersion: 'v1', kind: 'Pod' }, { gracePeriodSeconds: 0 });
    }
  }

  /** All pods that the namespace has admitted, also those that no longer exist. */
  public get admitted(): readonly KubeObject[] {
    return this.webhook.admitted;
  }

  public async remove(): Promise<void> {
    this.api.close();
    await this.webhook.stop();
    await Promise.all(
      [NAMESPACE, STORE_NAMESPACE].map((name) =>
        removeAtOnce(this.cluster.api, name, [CERTIFICATE_RIGHTS], PATIENCE_SECONDS),
      ),
    );
    await useDomain(this.cluster, DEFAULT_DOMAIN);
  }

  /**
   * Starts a run of the CronJob whose name begins with a word, and returns its log. It fails with the first failed pod.
   */
  public async runNow(name: string): Promise<string> {
    const { jobTemplate } = this.objects.find(
      ({ kind, metadata }) => kind === 'CronJob' && metadata.name.startsWith(name),
    )!.spec;
    const job = `${name}-now`;
    await this.api.apply({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { ...jobTemplate.metadata, name: job, namespace: NAMESPACE },
      spec: jobTemplate.spec,
    });
    const { status } = await this.eventually(`${job} ends`, async () => {
      const found = (await this.api.get('batch/v1', 'Job', job, NAMESPACE))!;
      return (condition(found, 'Complete') || found.status.failed > 0) && found;
    });
    const [pod] = await this.pods(job),
      log = await this.api.logs(NAMESPACE, pod.metadata.name, pod.spec.containers[0].name).catch(String);
    if (status.failed > 0) {
      throw new Broken(`${job} has failed:\n${log.slice(-4000)}`);
    }
    return log;
  }

  /** Returns the reasons for which controllers could not create pods. */
  public async refusedPods(): Promise<string[]> {
    const events = await this.api.list({ apiVersion: 'v1', kind: 'Event', namespace: NAMESPACE });
    return events.filter(({ reason }: KubeObject) => reason === 'FailedCreate').map(({ message }) => message);
  }

  private workloadsOf(constructs: string[]): KubeObject[] {
    return this.objects.filter(
      ({ kind, metadata }) =>
        ['Deployment', 'Job', 'StatefulSet'].includes(kind) && constructs.includes(constructOf(metadata.name)),
    );
  }
}
