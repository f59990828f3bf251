// Tests the probes, the preStop hook and the runbooks with faults that don't end by themselves.
import { setTimeout as sleep } from 'timers/promises';
import { rulesOf, scraped } from './watching';
import { Fault, FaultName } from '../../../gray-failures/faults';
import { Hangs } from '../../../gray-failures/hangs';
import { Member } from '../../../gray-failures/target';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { isReady } from '../../../harness/kubernetes/status';
import { Figures, seconds, secondsSince } from '../../../harness/record';
import { CLUSTER } from '../declaration';
import { KAFKA_TARGET, KafkaInstallation } from '../gray-failures';
import { KafkaWorld, PATIENCE_SECONDS } from '../world';

/** The duration of each control. Four failed liveness probes take at most 120 s. */
export const OBSERVED_SECONDS = 130;
/** Shorter than the preStop hook of a broker waits. */
const WITHOUT_DELAY_SECONDS = 200;

export class KafkaHangs extends Hangs {
  public constructor(
    cluster: LocalCluster,
    private readonly world: KafkaWorld,
  ) {
    super(cluster, {
      namespace: world.namespace,
      roles: KAFKA_TARGET.roles,
      recoverySeconds: PATIENCE_SECONDS,
      installation: new KafkaInstallation(world),
      rules: rulesOf(world),
      blamingAlerts: ['KafkaBrokerIsolated', 'KafkaBrokerStalled'],
      alertLabels: { kafka_cluster: `${world.namespace}/${CLUSTER}` },
      scrape: ({ pod }) => scraped(world, ({ metadata }) => metadata.name === pod),
    });
  }

  /** The member must become not Ready, so that the PDB protects the others, and must be restarted. */
  public frozen(role: string): Promise<Figures> {
    return this.whileWriting(async () => {
      const victim = this.withRole(role);
      const before = await this.pod(victim);
      const began = Date.now();
      return this.during('frozen-process', victim, async () => {
        await this.until(victim, 'is not Ready', (pod) => !isReady(pod), OBSERVED_SECONDS);
        const notReadyAfter = secondsSince(began);
        await this.peersAreProtected(victim);
        await this.untilRestarted(victim, before);
        return { notReadyAfter, restartedAfter: secondsSince(began) };
      });
    });
  }

  /** The runbook of the alert must bring the writes back while the fault lasts. */
  public blockedLeader(fault: FaultName | Fault, alert: string): Promise<Figures> {
    return this.blamed(fault, 'broker', alert, async (victim, writes) => {
      if (fault === 'hung-disk') {
        await this.peersAreProtected(victim);
      }
      await this.world.api.delete(await this.pod(victim));
      return { resumedAfter: await seconds(() => writes.goesOn(WITHOUT_DELAY_SECONDS)), neededPerson: 1 };
    });
  }

  /** The preStop hook must still delay a healthy broker, because its stop would block the remaining partitions. */
  public healthyBrokerIsDeleted(): Promise<Figures> {
    return this.whileWriting(async () => {
      const [isolated, healthy] = this.members.filter(({ role }) => role === 'broker');
      await this.during('partition-from-peers', isolated, async () => {
        await sleep(60_000); // twice replica.lag.time.max.ms
        await this.world.api.delete(await this.pod(healthy));
        await sleep(60_000);
        const log = await this.world.api.logs(this.world.namespace, healthy.pod, 'broker');
        const hookLines = log.match(/^stop: .*/gm)?.join('\n') ?? '';
        expected(
          /^stop: delayed/m.test(hookLines) && !/^stop: safe/m.test(hookLines),
          `${healthy.pod} was not delayed:\n${hookLines}`,
        );
      });
      return { observed: 60 };
    });
  }

  /** Deletes all objects, like `kubectl delete -f`. */
  public async uninstall(): Promise<Figures> {
    const { api, objects } = this.world;
    const began = Date.now();
    for (const object of objects) {
      await api.delete(object);
    }
    await api.until('all members are gone', this.world.pods(), (pods) => pods.length === 0, WITHOUT_DELAY_SECONDS);
    return { gone: secondsSince(began) };
  }

  protected async allStayReady(situation: () => Promise<unknown>): Promise<Figures> {
    const zombies = await this.countZombies();
    const figures = await super.allStayReady(situation);
    expected((await this.countZombies()) === zombies, 'the probes leave zombies, which Java never reaps');
    return figures;
  }

  /** Counts them in a broker that no control stops. */
  private async countZombies(): Promise<number> {
    const { out } = await this.world.admin('ps -eo ppid,stat', 1);
    return out.match(/^ *1 Z/gm)?.length ?? 0;
  }

  private async peersAreProtected(victim: Member): Promise<void> {
    const { api, namespace } = this.world;
    await api.until(
      'a PDB allows no disruption',
      { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', namespace },
      (budgets) => budgets.some(({ status }) => status.disruptionsAllowed === 0),
      60,
    );
    const peer = this.members.find(({ group, pod }) => group === victim.group && pod !== victim.pod)!;
    const { status } = await api.evict(await this.pod(peer), true);
    expected(status === 429, `the eviction of ${peer.pod} returns ${status}`);
  }
}
