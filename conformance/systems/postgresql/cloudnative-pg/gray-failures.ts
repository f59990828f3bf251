// PostgreSQL on CloudNativePG in the suite `gray-failures-cloudnative-pg`. The witness writes through the pooler.
import { CLUSTER, Declaration, declare } from './declaration';
import { InstalledCloudNativePg } from './operator';
import { API_VERSION, CloudNativePgWorld, CONTAINER, POOLER_CONTAINER } from './world';
import { DISK_FAULTS, PEER_FAULTS } from '../../../gray-failures/faults';
import { restartOnFullDisks } from '../../../gray-failures/schedule';
import { Installation, Member, Target, Writes } from '../../../gray-failures/target';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { RESTARTED_AT } from '../../../harness/kubernetes/rollout';
import { isReady } from '../../../harness/kubernetes/status';

const DECLARATION: Declaration = { namespace: 'gray-cloudnative-pg', pooled: true };

export class OperatedCluster implements Installation {
  private readonly operator: InstalledCloudNativePg;
  public readonly world: CloudNativePgWorld;

  public constructor(cluster: LocalCluster, declaration: Declaration) {
    this.operator = new InstalledCloudNativePg(cluster.api);
    this.world = new CloudNativePgWorld(cluster, declaration);
  }

  public async install(): Promise<void> {
    await this.operator.install([this.world.namespace]);
    await this.world.install();
  }

  public async members(): Promise<Member[]> {
    const primary = await this.world.primary();
    const instances = (await this.world.instances()).map(({ metadata: { name } }) => ({
      pod: name,
      role: name === primary.metadata.name ? 'primary' : 'standby',
      group: 'instances',
      claim: name,
    }));
    const poolers = this.world.declaration.pooled ? await this.world.poolers() : [];
    return [...instances, ...poolers.map(({ metadata }) => ({ pod: metadata.name, role: 'pooler', group: 'poolers' }))];
  }

  public write(): Promise<Writes> {
    return this.world.writer.beginPeriod();
  }

  /** Sets the annotation of `kubectl cnpg restart`. The operator copies it to the pods that it has restarted. */
  public async beginRollingRestart(): Promise<void> {
    const { api, namespace } = this.world;
    await api.patch(
      { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name: CLUSTER, namespace } },
      { metadata: { annotations: { [RESTARTED_AT]: new Date().toISOString() } } },
    );
  }

  public async settled(seconds: number): Promise<void> {
    const { world } = this;
    const { metadata, spec } = await world.until('it exists', () => true);
    const restartedAt = metadata.annotations?.[RESTARTED_AT];
    await world.api.until(
      'all instances are restarted and Ready',
      world.instancesOf(),
      (pods) =>
        pods.filter((pod) => isReady(pod) && pod.metadata.annotations?.[RESTARTED_AT] === restartedAt).length ===
        spec.instances,
      seconds,
    );
    await world.healthy();
    if (world.declaration.pooled) {
      await world.poolers();
    }
  }

  public async remove(): Promise<void> {
    await this.world.remove();
    await this.operator.remove();
  }
}

export const CLOUDNATIVE_PG_TARGET: Target = {
  name: 'cloudnative-pg',
  system: 'PostgreSQL on CloudNativePG',
  namespace: DECLARATION.namespace,
  roles: [
    { name: 'primary', count: 1, container: CONTAINER },
    { name: 'standby', count: 2, container: CONTAINER },
    { name: 'pooler', count: 2, container: POOLER_CONTAINER, without: [...DISK_FAULTS, ...PEER_FAULTS] },
  ],
  kept: { 'restart-on-full-disks': restartOnFullDisks('primary', 'standby', 'standby.1') },
  exceptions: [],
  recoverySeconds: 360,
  declared: () => declare(DECLARATION),
  open: (cluster) => new OperatedCluster(cluster, DECLARATION),
};
