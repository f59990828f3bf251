// PostgreSQL on CloudNativePG as a target of the suite `gray-failures`. The witness writes through the pooler.
import { CLUSTER, Declaration, declare } from './declaration';
import { InstalledCloudNativePg } from './operator';
import { API_VERSION, CloudNativePgWorld, CONTAINER } from './world';
import { Installation, Member, Target, Writes } from '../../../gray-failures/target';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { RESTARTED_AT } from '../../../harness/kubernetes/rollout';
import { isReady } from '../../../harness/kubernetes/status';

const DECLARATION: Declaration = { namespace: 'gray-cloudnative-pg', pooled: true };

class OperatedCluster implements Installation {
  private readonly operator: InstalledCloudNativePg;
  private readonly world: CloudNativePgWorld;
  private restartedAt?: string;

  public constructor(cluster: LocalCluster) {
    this.operator = new InstalledCloudNativePg(cluster.api);
    this.world = new CloudNativePgWorld(cluster, DECLARATION);
  }

  public async install(): Promise<void> {
    await this.operator.install([this.world.namespace]);
    await this.world.install();
  }

  public async members(): Promise<Member[]> {
    const primary = await this.world.primary();
    return (await this.world.instances()).map(({ metadata: { name } }) => ({
      pod: name,
      role: name === primary.metadata.name ? 'primary' : 'standby',
      group: 'instances',
      claim: name,
    }));
  }

  public write(): Promise<Writes> {
    return this.world.writer.beginPeriod();
  }

  /** Sets the annotation of `kubectl cnpg restart`. The operator copies it to the pods that it has restarted. */
  public async beginRollingRestart(): Promise<void> {
    const { api, namespace } = this.world;
    this.restartedAt = new Date().toISOString();
    await api.patch(
      { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name: CLUSTER, namespace } },
      { metadata: { annotations: { [RESTARTED_AT]: this.restartedAt } } },
    );
  }

  public async settled(seconds: number): Promise<void> {
    const { world, restartedAt } = this;
    await world.api.until(
      'all instances are restarted and Ready',
      world.instancesOf(),
      (pods) =>
        pods.filter((pod) => isReady(pod) && pod.metadata.annotations?.[RESTARTED_AT] === restartedAt).length === 3,
      seconds,
    );
    await world.healthy();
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
  ],
  kept: {},
  exceptions: [],
  recoverySeconds: 360,
  declared: () => declare(DECLARATION),
  open: (cluster) => new OperatedCluster(cluster),
};
