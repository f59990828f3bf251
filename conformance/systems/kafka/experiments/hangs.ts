// Tests the probes, the preStop hook and the runbooks with faults that don't end by themselves.
import { setTimeout as sleep } from 'timers/promises';
import { rulesOf, scraped, summaryOf } from './watching';
import { FaultName, FAULTS } from '../../../gray-failures/faults';
import { Member } from '../../../gray-failures/target';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { KubeObject } from '../../../harness/kubernetes/api';
import { containerId, isReady } from '../../../harness/kubernetes/status';
import { Broken, expected } from '../../../harness/promises/broken';
import { Figures, seconds, secondsSince } from '../../../harness/record';
import { Moment, tryAlerts } from '../../../harness/watching/promtool';
import { recordedSeries, Sample } from '../../../harness/watching/scraped';
import { CLUSTER } from '../declaration';
import { KafkaInstallation } from '../gray-failures';
import { Component, KafkaWorld, PATIENCE_SECONDS } from '../world';

/** The duration of each control. Four failed liveness probes take at most 120 s. */
const OBSERVED_SECONDS = 130;
/** Shorter than the preStop hook of a broker waits. */
const WITHOUT_DELAY_SECONDS = 200;
/** Shorter than the grace period of a broker. */
const RESTART_SECONDS = 300;
const ALERT_SECONDS = 300;
const SCRAPE_SECONDS = 30;
/** The alerts whose runbook stops the broker that they name. */
const BLAMING_ALERTS = ['KafkaBrokerIsolated', 'KafkaBrokerStalled'];

export class Hangs {
  private readonly installation: KafkaInstallation;
  private members: Member[] = [];

  public constructor(
    private readonly cluster: LocalCluster,
    private readonly world: KafkaWorld,
  ) {
    this.installation = new KafkaInstallation(world);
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
        await this.until(victim, 'is restarted', (pod) => containerId(pod) !== containerId(before), RESTART_SECONDS);
        return { notReadyAfter, restartedAfter: secondsSince(began) };
      });
    });
  }

  /** The broker runs for only one second in every seven. */
  public slowBroker(): Promise<Figures> {
    return this.whileWriting(() =>
      this.allStayReady(async () => {
        for (let second = 0; second < OBSERVED_SECONDS; second += 7) {
          await this.during('frozen-process', this.withRole('broker'), () => sleep(6000));
          await sleep(1000);
        }
      }),
    );
  }

  /** No controller reaches another. No alert may blame a broker. */
  public lostQuorum(): Promise<Figures> {
    return this.whileWriting(() =>
      this.allStayReady(() =>
        this.during('partition-from-peers', this.withRole('active-controller'), () =>
          this.during('partition-from-peers', this.withRole('standby-controller'), async () => {
            const scrapes: Sample[][] = [];
            while (scrapes.length * SCRAPE_SECONDS < ALERT_SECONDS - 60) {
              await this.addScrape(scrapes);
            }
            await this.checkBlame(scrapes, []);
          }),
        ),
      ),
    );
  }

  /** After a crash the broker makes no progress before it opens its ports, because its volume hangs. */
  public longRecovery(): Promise<Figures> {
    return this.whileWriting(async () => {
      const victim = this.withRole('broker');
      const crashed = containerId(await this.pod(victim));
      const restarted = await this.during('crash', victim, () =>
        this.until(victim, 'is restarted', (pod) => containerId(pod) !== crashed, RESTART_SECONDS),
      );
      await this.during('hung-disk', victim, () => sleep(OBSERVED_SECONDS * 1000));
      const ready = await this.until(victim, 'is Ready', isReady, PATIENCE_SECONDS);
      expected(containerId(ready) === containerId(restarted), 'the recovery was interrupted');
      return { observed: OBSERVED_SECONDS };
    });
  }

  /** The alert must name the broker and no other. Its runbook must bring the writes back while the fault lasts. */
  public blockedLeader(fault: FaultName, alert: string): Promise<Figures> {
    return this.whileWriting(async () => {
      const victim = this.withRole('broker');
      const scrapes: Sample[][] = [];
      await this.addScrape(scrapes);
      const began = Date.now();
      return this.during(fault, victim, async () => {
        await this.untilBlamed(victim, alert, scrapes);
        const alertAfter = secondsSince(began);
        if (fault === 'hung-disk') {
          await this.peersAreProtected(victim);
        }
        await this.world.api.delete(await this.pod(victim));
        const resumedAfter = await seconds(() => this.world.writer.allPartitionsGoOn(WITHOUT_DELAY_SECONDS));
        return { alertAfter, resumedAfter, neededPerson: 1 };
      });
    });
  }

  /** The preStop hook must still delay a healthy broker, whose stop would block the remaining partitions. */
  public healthyBrokerIsDeleted(): Promise<Figures> {
    return this.whileWriting(async () => {
      const [isolated, healthy] = this.members.filter(({ role }) => role === 'broker');
      await this.during('partition-from-peers', isolated, async () => {
        await sleep(60_000); // twice replica.lag.time.max.ms
        await this.world.api.delete(await this.pod(healthy));
        await sleep(60_000);
        const log = await this.world.api.logs(this.world.namespace, healthy.pod, 'broker');
        expected(/^stop: delayed/m.test(log) && !/^stop: safe/m.test(log), `${healthy.pod} was not delayed`);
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

  private async whileWriting(experiment: () => Promise<Figures>): Promise<Figures> {
    this.members = await this.installation.members();
    const writes = await this.installation.write();
    const figures = await experiment();
    await this.installation.settled(PATIENCE_SECONDS);
    await writes.goesOn(PATIENCE_SECONDS);
    return { ...(await writes.judge()), ...figures };
  }

  private async during<T>(fault: FaultName, member: Member, action: () => Promise<T>): Promise<T> {
    const { cluster, members, world } = this;
    const end = await FAULTS[fault]({ cluster, namespace: world.namespace, member, members, container: member.group });
    return action().finally(end);
  }

  /** A change of readiness or a restart would change the time of the pod's condition. */
  private async allStayReady(situation: () => Promise<unknown>): Promise<Figures> {
    const readySince = async () =>
      (await this.world.members()).map(({ metadata, status }) => {
        const ready = status.conditions.find(({ type }: { type: string }) => type === 'Ready');
        return `${metadata.name} ${ready.status} ${ready.lastTransitionTime}`;
      });
    const before = await readySince();
    const zombies = await this.countZombies();
    const observed = await seconds(situation);
    expected((await this.countZombies()) === zombies, 'the probes leave zombies, which Java never reaps');
    const changed = (await readySince()).filter((state) => !before.includes(state));
    expected(changed.length === 0, `members did not stay Ready: ${changed}`);
    return { observed };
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

  private async untilBlamed({ pod }: Member, alert: string, scrapes: Sample[][]): Promise<void> {
    const labels = { kafka_cluster: `${this.world.namespace}/${CLUSTER}`, pod };
    const summary = summaryOf(rulesOf(this.world), alert).replace('{{ $labels.pod }}', pod);
    for (;;) {
      await this.addScrape(scrapes);
      try {
        return await this.checkBlame(scrapes, [{ alert, labels, summary }]);
      } catch (error) {
        if (scrapes.length * SCRAPE_SECONDS >= ALERT_SECONDS) {
          throw new Broken(`${alert} does not name ${pod} alone: ${(error as Error).message}`);
        }
      }
    }
  }

  /** A member that does not respond within the interval has no samples. */
  private async addScrape(scrapes: Sample[][]): Promise<void> {
    const interval = sleep<Sample[]>(SCRAPE_SECONDS * 1000, []);
    const responses = this.members.map(({ pod }) =>
      Promise.race([scraped(this.world, ({ metadata }) => metadata.name === pod).catch(() => interval), interval]),
    );
    await interval;
    scrapes.push((await Promise.all(responses)).flat());
  }

  /** Evaluates the alerts at the time of the last scrape. */
  private async checkBlame(scrapes: readonly Sample[][], firing: Moment['firing']): Promise<void> {
    const groups = rulesOf(this.world).groups.map(({ name, rules }) => ({
      name,
      rules: rules.filter(({ alert }) => BLAMING_ALERTS.includes(alert)),
    }));
    const at = `${(scrapes.length - 1) * SCRAPE_SECONDS}s`;
    await tryAlerts([{ groups }, [{ what: 'the recorded series', series: recordedSeries(scrapes), at, firing }]]);
  }

  private withRole(role: string): Member {
    return this.members.find((member) => member.role === role)!;
  }

  private async pod({ pod, group }: Member): Promise<KubeObject> {
    return (await this.world.members(group as Component)).find(({ metadata }) => metadata.name === pod)!;
  }

  private async until(
    member: Member,
    what: string,
    holds: (pod: KubeObject) => boolean,
    limit: number,
  ): Promise<KubeObject> {
    const matches = (pod: KubeObject) => pod.metadata.name === member.pod && holds(pod);
    const pods = await this.world.api.until(
      `${member.pod} ${what}`,
      this.world.pods(),
      (all) => all.some(matches),
      limit,
    );
    return pods.find(matches)!;
  }
}
