// Tests the probe for a frozen primary, and the alerts and the runbook for one that stays Ready while it blocks all
// commits.
import { setTimeout as sleep } from 'timers/promises';
import { needed, rulesOf, scrapeInstance } from './alerts';
import { Fault, FaultName, FAULTS } from '../../../../gray-failures/faults';
import { Hangs } from '../../../../gray-failures/hangs';
import { Member } from '../../../../gray-failures/target';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { Figures, seconds } from '../../../../harness/record';
import { Sample } from '../../../../harness/watching/scraped';
import { CLUSTER } from '../declaration';
import { CLOUDNATIVE_PG_TARGET, OperatedCluster } from '../gray-failures';
import { CloudNativePgWorld } from '../world';

/** The time limit for the promotion of a standby, also on a busy machine. */
const PROMOTION_SECONDS = 240;
/** The time in which the old primary leaves the Service through which the standbys connect. */
const ENDPOINT_SECONDS = 10;
/** The option `--now` of `kubectl delete`. */
const NOW = { gracePeriodSeconds: 1 };
/** The command of docs/postgresql/cloudnative-pg.md. */
const STOP_WAL_RECEIVER = 'for pid in $(psql -Atc "SELECT pid FROM pg_stat_wal_receiver"); do kill "$pid"; done';

export class CloudNativePgHangs extends Hangs {
  /** The pod that Prometheus could not reach. The test's process reaches all. */
  private unreachable?: string;
  private readonly world: CloudNativePgWorld;

  public constructor(cluster: LocalCluster, installation: OperatedCluster) {
    const { world } = installation;
    super(cluster, {
      ...CLOUDNATIVE_PG_TARGET,
      namespace: world.namespace,
      installation,
      rules: rulesOf(world),
      blamingAlerts: ['PostgresDiskStalled', 'PostgresPrimaryIsolated'],
      scrape: (member) => this.scrape(member, needed(rulesOf(world))),
    });
    this.world = world;
  }

  /** The poolers have sessions with the frozen server, which end only when it is killed. */
  public frozenPrimary(): Promise<Figures> {
    return this.whileWriting(async (writes) => {
      const victim = this.withRole('primary');
      const before = await this.pod(victim);
      return this.during('frozen-process', victim, async () => {
        const restartedAfter = await seconds(() => this.untilRestarted(victim, before));
        await writes.goesOn(PROMOTION_SECONDS);
        return { restartedAfter };
      });
    });
  }

  /**
   * The instance manager, which is process 1, keeps running. So it passes the liveness probe, and renews the primary's
   * lease.
   */
  public frozenServer(): Promise<Figures> {
    const freezeServer: Fault = async (victim) => {
      const thaw = await FAULTS['frozen-process'](victim);
      await this.world.run(await this.pod(victim.member), 'bash', '-c', 'kill -CONT 1');
      return thaw;
    };
    return this.blockedPrimary(freezeServer, 'PostgresPrimaryIsolated');
  }

  /** Follows the runbook, which must bring the writes back while the fault lasts. */
  public blockedPrimary(fault: FaultName | Fault, alert: string): Promise<Figures> {
    return this.blamed(fault, 'primary', alert, async (victim, writes) => {
      const resumedAfter = await seconds(async () => {
        await this.replacePrimary(victim);
        await writes.goesOn(PROMOTION_SECONDS);
      });
      return { resumedAfter, neededPerson: 1 };
    });
  }

  public isolatedStandby(): Promise<Figures> {
    return this.whileWriting(async () => ({
      observed: await seconds(() =>
        this.during('partition-from-peers', this.withRole('standby'), () => this.noneIsBlamed()),
      ),
    }));
  }

  protected async during<T>(fault: FaultName | Fault, member: Member, action: () => Promise<T>): Promise<T> {
    this.unreachable = fault === 'partition' ? member.pod : undefined;
    try {
      return await super.during(fault, member, action);
    } finally {
      this.unreachable = undefined;
    }
  }

  /**
   * A server that waits for its disk outlives its pod's deletion, and the operator promotes no standby that still
   * streams from it.
   */
  private async replacePrimary(primary: Member): Promise<void> {
    const old = await this.pod(primary);
    await this.cluster.api.delete(old, NOW);
    await this.world.until(
      'the failover has begun',
      ({ status }) => status.targetPrimary !== primary.pod,
      CLUSTER,
      PROMOTION_SECONDS,
    );
    await sleep(ENDPOINT_SECONDS * 1000);
    for (const standby of this.members.filter(({ role }) => role === 'standby')) {
      await this.world.run(await this.pod(standby), 'bash', '-c', STOP_WAL_RECEIVER);
    }
    await this.world.replaced(old, PROMOTION_SECONDS);
    // The sessions of the old primary still wait for its disk.
    for (const pooler of this.members.filter(({ role }) => role === 'pooler')) {
      await this.cluster.api.delete(await this.pod(pooler), NOW);
    }
  }

  private async scrape(member: Member, metrics: readonly string[]): Promise<Sample[]> {
    const isScraped = member.group === 'instances' && member.pod !== this.unreachable;
    return isScraped ? scrapeInstance(await this.pod(member), metrics) : [];
  }
}
