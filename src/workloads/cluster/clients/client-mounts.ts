import { AbstractPod, ConfigMap, Secret, Volume } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { ClientSecrets } from './secret-copies';
import { refuse, sentences } from '../../../core/guarantees/message';
import { keepVolumes, runningContainers } from '../../../core/props/cdk8s-plus';

/** Mounts the files of one cluster into cdk8s-plus workloads. */
export class ClientMounts {
  /** The folder in which clients find their files. */
  public readonly path: string;
  private readonly volumeName: string;
  private readonly containersAtGrant = new Map<AbstractPod, number>();

  constructor(private readonly scope: Construct, system: string, clusterName: string) {
    this.path = `/etc/${system}/${clusterName}`;
    this.volumeName = `${system}-${clusterName}`;
    scope.node.addValidation({ validate: () => this.lateContainers() });
  }

  /** @throws if the workload has no containers yet */
  public checkContainers(workload: AbstractPod): void {
    if (workload.containers.length > 0) return;
    refuse({
      path: this.scope.node.path,
      what: `connect(${workload.node.path})`,
      got: 'a workload without containers',
      expected: 'at least one to mount the credentials into',
      change: 'call addContainer() before the grant',
    });
  }

  /** Mounts `config/`, `user/` and `trust/` into all containers that run as long as the pod, unless they are mounted already. */
  public mount(workload: AbstractPod, configMapName: string, { secretName, trustSecretName }: ClientSecrets): void {
    if (this.containersAtGrant.has(workload)) return;
    const { path, volumeName } = this;
    const scope = new Construct(this.scope, `mounts-${this.containersAtGrant.size + 1}`);
    const config = ConfigMap.fromConfigMapName(scope, 'config', configMapName);
    const volumes: [string, Volume][] = [
      ['config', Volume.fromConfigMap(scope, 'config-volume', config, { name: `${volumeName}-config` })],
      ['user', Volume.fromSecret(scope, 'user-volume', Secret.fromSecretName(scope, 'user', secretName), { name: `${volumeName}-user` })],
    ];
    if (trustSecretName !== undefined) {
      const trust = Secret.fromSecretName(scope, 'trust', trustSecretName);
      volumes.push(['trust', Volume.fromSecret(scope, 'trust-volume', trust, { name: `${volumeName}-trust`, items: { 'ca.crt': { path: 'ca.crt' } } })]);
    }
    keepVolumes(workload);
    const containers = runningContainers(workload);
    this.containersAtGrant.set(workload, containers.length);
    for (const container of containers) {
      for (const [folder, volume] of volumes) container.mount(`${path}/${folder}`, volume, { readOnly: true });
    }
  }

  /** Errors for containers that were added after the grant: they have no credentials. cdk8s adds the path. */
  private lateContainers(): string[] {
    const late = [...this.containersAtGrant].filter(([workload, count]) => runningContainers(workload).length > count);
    return late.map(([workload, count]) => `grant(${workload.node.path}): ${sentences({
      got: `${runningContainers(workload).length} containers, but only ${count} at the time of the grant`,
      expected: 'all containers before the grant, which mounts the credentials into existing containers',
      change: 'call addContainer() first',
    })}`);
  }
}
