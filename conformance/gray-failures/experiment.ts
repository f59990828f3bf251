// Runs a schedule while a client writes, and checks three properties:
// 1. No acknowledged write is lost, except as the declared guarantees permit.
// 2. When the faults have ended, writes continue and all members return without a person.
// 3. `status` says healthy before and after the faults, and not while they have blocked writes for a minute.
import { setTimeout as sleep } from 'timers/promises';
import { FAULTS, Victim } from './faults';
import { formatSchedule, Schedule, Step } from './schedule';
import { askStatus, BlockedWritesWatch, reportedHealthy } from './status';
import { Installation, Member, Target, Writes } from './target';
import { LocalCluster } from '../harness/cluster/cluster';
import { removeDisks, useDisks } from '../harness/cluster/disks';
import { hostOf } from '../harness/commands';
import { Broken, expected } from '../harness/guarantees/broken';
import { Figures, secondsSince } from '../harness/record';

/** The time before the end of the faults in which writes show that the system has recovered despite them. */
const LAST_SECONDS = 15;

/** Whether writes still fail when the faults end. Short faults don't count. */
async function isBlockedToEnd(writes: Writes, faultSeconds: number): Promise<boolean> {
  if (faultSeconds <= LAST_SECONDS) {
    return false;
  }
  await sleep((faultSeconds - LAST_SECONDS) * 1000);
  return writes.goesOn(LAST_SECONDS).then(
    () => false,
    () => true,
  );
}

/** A target that is installed on a cluster. */
export class Stage {
  public readonly installation: Installation;

  public constructor(
    protected readonly cluster: LocalCluster,
    protected readonly target: Target,
  ) {
    this.installation = target.open(cluster);
  }

  public async install(): Promise<void> {
    useDisks(this.cluster.parts.folder, this.target.namespace);
    await this.installation.install();
  }

  public async remove(): Promise<void> {
    await this.installation.remove();
    removeDisks(this.cluster.parts.folder, this.target.namespace);
  }

  /** Its errors name the schedule and its seed. */
  public async run(schedule: Schedule): Promise<Figures> {
    try {
      return await this.measure(schedule);
    } catch (error) {
      const seed = schedule.seed === undefined ? '' : `seed ${schedule.seed}, `;
      const message = `${this.target.name}, ${seed}SCHEDULE='${formatSchedule(schedule)}': ${(error as Error).message}`;
      throw new (error instanceof Broken ? Broken : Error)(message, { cause: error });
    }
  }

  private async measure(schedule: Schedule): Promise<Figures> {
    const { namespace, recoverySeconds, unseenByStatus = [] } = this.target;
    const ask = () => askStatus(hostOf(this.cluster), namespace);
    await reportedHealthy(ask, 'before the faults', recoverySeconds);
    const writes = await this.installation.write();
    const members = await this.installation.members();
    const watch = new BlockedWritesWatch(writes, ask);
    const course = await this.endure(schedule, members, writes, watch).finally(() => watch.stop());
    const figures = await writes.judge();
    await reportedHealthy(ask, 'after the faults', recoverySeconds);
    const isUnseen = schedule.steps.some(({ fault }) => unseenByStatus.includes(fault));
    const wrong = watch.answers.filter(({ state }) => state === 'healthy').length;
    expected(wrong === 0 || isUnseen, 'status said healthy while writes were blocked');
    // otherwise the writes were only slow
    const blockedToEnd = course.blockedToEnd === 1 && figures.longestGap! >= LAST_SECONDS;
    return {
      ...figures,
      ...course,
      blockedToEnd: Number(blockedToEnd),
      outageReported: Number(watch.answers.length > wrong),
    };
  }

  /** Injects the faults, and waits for the recovery. */
  private async endure(
    schedule: Schedule,
    members: readonly Member[],
    writes: Writes,
    watch: BlockedWritesWatch,
  ): Promise<Figures> {
    const faultSeconds = Math.max(0, ...schedule.steps.map(({ until }) => until));
    const [blocked] = await Promise.all([
      isBlockedToEnd(writes, faultSeconds),
      this.injectFaults(schedule, members, watch),
    ]);
    const ended = Date.now();
    const neededPerson = await this.recover(schedule, writes);
    return {
      faultSeconds,
      blockedToEnd: Number(blocked),
      heal: secondsSince(ended),
      neededPerson: Number(neededPerson),
    };
  }

  /** Returns when all faults have ended, also if one of them could not begin. */
  private async injectFaults(
    { steps, rollingRestart }: Schedule,
    members: readonly Member[],
    watch: BlockedWritesWatch,
  ): Promise<void> {
    const victims = steps.map((step) => this.findVictim(step, members));
    const running = steps.map(async ({ fault, from, until }, i) => {
      await sleep(from * 1000);
      const end = await FAULTS[fault](victims[i]);
      await sleep((until - from) * 1000);
      await watch.answered();
      await end();
    });
    if (rollingRestart !== undefined) {
      running.push(sleep(rollingRestart * 1000).then(() => this.installation.beginRollingRestart()));
    }
    await Promise.allSettled(running);
    await Promise.all(running);
  }

  private findVictim(step: Step, members: readonly Member[]): Victim {
    const { cluster, target } = this;
    const role = target.roles.find(({ name }) => name === step.role);
    const member = members.filter((each) => each.role === step.role)[step.index];
    if (!role || !member) {
      const known = members.map((each) => `${each.pod} (${each.role})`).join(', ');
      throw new Error(`there is no member ${step.role}.${step.index} among ${known}`);
    }
    return { cluster, namespace: target.namespace, member, members, container: step.sidecar ?? role.container };
  }

  /** Returns whether the recovery needed a runbook. */
  private async recover({ steps }: Schedule, writes: Writes): Promise<boolean> {
    try {
      await this.recovered(writes);
      return false;
    } catch (error) {
      const possible = this.target.exceptions.filter(({ after }) => steps.some(({ fault }) => after.includes(fault)));
      for (const exception of possible) {
        if (await this.installation.followRunbook?.(exception)) {
          await this.recovered(writes);
          return true;
        }
      }
      throw new Broken(`no recovery without a person: ${(error as Error).message}`, { cause: error });
    }
  }

  /** Writes come first too, because the status of a pod may still show it as Ready just after a crash. */
  private async recovered(writes: Writes): Promise<void> {
    const { recoverySeconds } = this.target;
    await writes.goesOn(recoverySeconds);
    await this.installation.settled(recoverySeconds);
    await writes.goesOn(recoverySeconds);
  }
}
