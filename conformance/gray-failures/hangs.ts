// Experiments with faults that don't end by themselves: the controls of probes, and alerts that name the faulty member.
import { setTimeout as sleep } from 'timers/promises';
import { Fault, FaultName, FAULTS } from './faults';
import { Installation, Member, Target, Writes } from './target';
import { LocalCluster } from '../harness/cluster/cluster';
import { Broken, expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { containerId, isReady } from '../harness/kubernetes/status';
import { Figures, seconds, secondsSince } from '../harness/record';
import { alertNamed, Moment, onlyAlerts, Rules, summaryOf, tryAlerts } from '../harness/watching/promtool';
import { recordedSeries, Sample } from '../harness/watching/scraped';

/** The time within which an alert must name the faulty member. */
const ALERT_SECONDS = 300;
const SCRAPE_SECONDS = 30;
/** Shorter than the grace period of a Kafka broker. */
const RESTART_SECONDS = 300;

/** An installed system with metrics. */
export interface WatchedSystem extends Pick<Target, 'namespace' | 'roles' | 'recoverySeconds'> {
  readonly installation: Installation;
  readonly rules: Rules;
  /** The alerts that name a faulty member. */
  readonly blamingAlerts: readonly string[];
  /** The labels of these alerts, apart from `pod`. */
  readonly alertLabels?: Record<string, string>;
  scrape(member: Member): Promise<Sample[]>;
}

export class Hangs {
  protected members: Member[] = [];

  public constructor(
    protected readonly cluster: LocalCluster,
    private readonly system: WatchedSystem,
  ) {}

  /** The member runs for only one second in every seven. `observed` must outlast its liveness probe. */
  public slow(role: string, observed: number): Promise<Figures> {
    return this.whileWriting(() =>
      this.allStayReady(async () => {
        for (let second = 0; second < observed; second += 7) {
          await this.during('frozen-process', this.withRole(role), () => sleep(6000));
          await sleep(1000);
        }
      }),
    );
  }

  /** Two members of three are cut off from their peers, so none reaches another. No alert may blame a member. */
  public lostQuorum(select: (members: readonly Member[]) => Member[]): Promise<Figures> {
    return this.whileWriting(() => {
      const [first, second] = select(this.members);
      return this.allStayReady(() =>
        this.during('partition-from-peers', first, () =>
          this.during('partition-from-peers', second, () => this.noneIsBlamed()),
        ),
      );
    });
  }

  /** After a crash the member makes no progress before it opens its ports, because its volume hangs. */
  public longRecovery(role: string, observed: number): Promise<Figures> {
    return this.whileWriting(async () => {
      const victim = this.withRole(role);
      const crashed = await this.pod(victim);
      const restarted = await this.during('crash', victim, () => this.untilRestarted(victim, crashed));
      await this.during('hung-disk', victim, () => sleep(observed * 1000));
      const ready = await this.until(victim, 'is Ready', isReady, this.system.recoverySeconds);
      expected(containerId(ready) === containerId(restarted), 'the recovery was interrupted');
      return { observed };
    });
  }

  /** The alert must name the member and no other. `runbook` runs while the fault lasts. */
  public blamed(
    fault: FaultName | Fault,
    role: string,
    alert: string,
    runbook: (victim: Member, writes: Writes) => Promise<Figures>,
  ): Promise<Figures> {
    return this.whileWriting(async (writes) => {
      const victim = this.withRole(role);
      const scrapes: Sample[][] = [];
      await this.addScrape(scrapes);
      const began = Date.now();
      return this.during(fault, victim, async () => {
        await this.untilBlamed(victim, alert, scrapes);
        const alertAfter = secondsSince(began);
        return { alertAfter, ...(await runbook(victim, writes)) };
      });
    });
  }

  protected async whileWriting(experiment: (writes: Writes) => Promise<Figures>): Promise<Figures> {
    const { installation, recoverySeconds } = this.system;
    this.members = await installation.members();
    const writes = await installation.write();
    const figures = await experiment(writes);
    await installation.settled(recoverySeconds);
    await writes.goesOn(recoverySeconds);
    return { ...(await writes.judge()), ...figures };
  }

  protected async during<T>(fault: FaultName | Fault, member: Member, action: () => Promise<T>): Promise<T> {
    const { cluster, members } = this;
    const { namespace, roles } = this.system;
    const { container } = roles.find(({ name }) => name === member.role)!;
    const begin = typeof fault === 'string' ? FAULTS[fault] : fault;
    const end = await begin({ cluster, namespace, member, members, container });
    return action().finally(end);
  }

  /** A change of readiness or a restart would change the time of the pod's condition. */
  protected async allStayReady(situation: () => Promise<unknown>): Promise<Figures> {
    const readySince = async (member: Member) => {
      const { status } = await this.pod(member);
      const ready = status.conditions.find(({ type }: { type: string }) => type === 'Ready');
      return `${member.pod} ${ready.status} ${ready.lastTransitionTime}`;
    };
    const before = await Promise.all(this.members.map(readySince));
    const observed = await seconds(situation);
    const after = await Promise.all(this.members.map(readySince));
    const changed = after.filter((state) => !before.includes(state));
    expected(changed.length === 0, `members did not stay Ready: ${changed}`);
    return { observed };
  }

  /** Scrapes for longer than an alert needs to fire. */
  protected async noneIsBlamed(): Promise<void> {
    const scrapes: Sample[][] = [];
    while (scrapes.length * SCRAPE_SECONDS < ALERT_SECONDS - 60) {
      await this.addScrape(scrapes);
    }
    await this.checkBlame(scrapes, []);
  }

  protected withRole(role: string): Member {
    return this.members.find((member) => member.role === role)!;
  }

  protected async pod({ pod }: Member): Promise<KubeObject> {
    return (await this.cluster.api.get('v1', 'Pod', pod, this.system.namespace))!;
  }

  protected untilRestarted(member: Member, before: KubeObject): Promise<KubeObject> {
    return this.until(member, 'is restarted', (pod) => containerId(pod) !== containerId(before), RESTART_SECONDS);
  }

  protected async until(
    member: Member,
    what: string,
    holds: (pod: KubeObject) => boolean,
    limit: number,
  ): Promise<KubeObject> {
    const matches = (pod: KubeObject) => pod.metadata.name === member.pod && holds(pod);
    const pods = await this.cluster.api.until(
      `${member.pod} ${what}`,
      { apiVersion: 'v1', kind: 'Pod', namespace: this.system.namespace },
      (all) => all.some(matches),
      limit,
    );
    return pods.find(matches)!;
  }

  private async untilBlamed({ pod }: Member, alert: string, scrapes: Sample[][]): Promise<void> {
    const labels = { ...this.system.alertLabels, pod };
    const summary = summaryOf(this.system.rules, alert).replace('{{ $labels.pod }}', pod);
    for (;;) {
      await this.addScrape(scrapes);
      try {
        return await this.checkBlame(scrapes, [{ alert, labels, summary }]);
      } catch (error) {
        if (scrapes.length * SCRAPE_SECONDS >= ALERT_SECONDS) {
          throw new Broken(
            `${alert} does not name ${pod} alone: ${(error as Error).message}\n${this.seriesReadBy(alert, scrapes)}`,
          );
        }
      }
    }
  }

  /** Returns a line for each recorded series in the alert's expression. They show why it did not fire. */
  private seriesReadBy(alert: string, scrapes: readonly Sample[][]): string {
    const { expr } = alertNamed(this.system.rules, alert);
    const read = scrapes.map((seen) => seen.filter(({ metric }) => expr.includes(`${metric}{`)));
    return Object.entries(recordedSeries(read))
      .map(([series, values]) => `${series} ${values}`)
      .join('\n');
  }

  /** A member that does not respond within the interval has no samples. */
  private async addScrape(scrapes: Sample[][]): Promise<void> {
    const interval = sleep<Sample[]>(SCRAPE_SECONDS * 1000, []);
    const responses = this.members.map((member) =>
      Promise.race([this.system.scrape(member).catch(() => interval), interval]),
    );
    await interval;
    const samples = await Promise.all(responses);
    scrapes.push(samples.flatMap((seen, i) => [...seen, this.up(this.members[i], seen)]));
  }

  /** Returns the sample that Prometheus records for each target. */
  private up({ pod }: Member, seen: readonly Sample[]): Sample {
    return {
      metric: 'up',
      labels: `namespace="${this.system.namespace}",pod="${pod}"`,
      value: Number(seen.length > 0),
    };
  }

  /** Evaluates the alerts at the time of the last scrape. */
  private async checkBlame(scrapes: readonly Sample[][], firing: Moment['firing']): Promise<void> {
    const rules = onlyAlerts(this.system.rules, (name) => this.system.blamingAlerts.includes(name));
    const at = `${(scrapes.length - 1) * SCRAPE_SECONDS}s`;
    await tryAlerts([rules, [{ what: 'the recorded series', series: recordedSeries(scrapes), at, firing }]]);
  }
}
