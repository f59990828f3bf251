// Causes an accident while a client writes, and asks `status` from its beginning until the system is healthy again.
import { hash } from 'crypto';
import { Accident, AccidentTarget } from './accidents';
import { MIN_PAUSE_SECONDS, Observer } from './observer';
import { Stage } from '../../gray-failures/experiment';
import { askStatus, reportedHealthy } from '../../gray-failures/status';
import { Member, Writes } from '../../gray-failures/target';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Access, frugalHostOf, hostOf } from '../../harness/commands';
import { clusterOfThisRun } from '../../harness/ground';
import { expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';
import { Figures, recorder, secondsSince } from '../../harness/record';
import { addReader } from '../world';

function valueOf<T>(result: PromiseSettledResult<T>): T {
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}

export class AccidentStage extends Stage {
  private reader!: Access;
  /** False during an accident, and after a failed repair. */
  private isIntact = false;

  public constructor(
    cluster: LocalCluster,
    protected readonly target: AccidentTarget,
  ) {
    super(cluster, target);
  }

  public async install(): Promise<void> {
    await super.install();
    const { namespace, recoverySeconds } = this.target;
    this.reader = await addReader(this.cluster, namespace);
    await reportedHealthy(() => askStatus(frugalHostOf(this.cluster), namespace), 'after the install', recoverySeconds);
    this.isIntact = true;
  }

  /** A wrong answer does not keep it from repairing the system, so that the other accidents can follow. */
  public async suffer(accident: Accident): Promise<Figures> {
    const { cluster, installation, target } = this;
    if (!this.isIntact) {
      await this.remove();
      await this.install();
    }
    const members = await installation.members();
    const writes = await installation.write();
    const observer = new Observer(
      writes,
      () => askStatus(frugalHostOf(cluster), target.namespace),
      target.noticeSeconds,
    );
    const [course] = await Promise.allSettled([this.causeAndRepair(accident, members, observer, writes)]);
    const [judged] = await Promise.allSettled([writes.judge(), observer.stop()]);
    const counts = {
      statusAnswers: observer.answers.length,
      statusDown: observer.answers.filter(({ state }) => state === 'down').length,
    };
    return { ...valueOf(course), ...valueOf(judged), ...counts };
  }

  private async causeAndRepair(
    accident: Accident,
    members: readonly Member[],
    observer: Observer,
    writes: Writes,
  ): Promise<Figures> {
    const { cluster, installation, target } = this;
    const { namespace, roles, recoverySeconds } = target;
    this.isIntact = false;
    const began = Date.now();
    const repair = await accident.begin({
      cluster,
      namespace,
      members,
      member: members.find(({ role }) => role === roles[0].name)!,
      container: roles[0].container,
      objects: target.declared(),
      reports: (problem) => observer.until(`status reports ${problem}`, ({ problems }) => problem.test(problems)),
    });
    const [naming] = await Promise.allSettled([this.watchAccident(accident, observer, began)]);
    const repairBegan = Date.now();
    const recover = async () => {
      await repair(naming.status === 'fulfilled' ? naming.value.answer : observer.answers.at(-1)!);
      await writes.goesOn(recoverySeconds);
      const answer = await observer.until('status says healthy', ({ state }) => state === 'healthy', recoverySeconds);
      await installation.settled(recoverySeconds);
      this.isIntact = true;
      return answer;
    };
    const [recovery] = await Promise.allSettled([recover()]);
    const [{ named }, { firstProblem }] = [valueOf(naming), valueOf(recovery)];
    const mended = secondsSince(repairBegan);
    expected(!accident.isPast || accident.cause.test(firstProblem), `the first line is now: ${firstProblem}`);
    await observer.expectNoContradiction();
    return { named, mended };
  }

  /** Returns the first answer that names the cause, and the seconds until then. */
  private async watchAccident({ cause, logged, isPast, isSettled }: Accident, observer: Observer, began: number) {
    const answer = await observer.until(`the first line matches ${cause}`, (one) => cause.test(one.firstProblem));
    const named = secondsSince(began);
    if (logged) await this.readerFinds(logged, observer.namingSeconds);
    if (!isPast && !isSettled) await observer.untilComparable(began);
    return { answer, named };
  }

  private async readerFinds(cause: RegExp, seconds: number): Promise<void> {
    const attempt = async () => {
      const { state, problems } = await askStatus(hostOf(this.reader), this.target.namespace);
      expected(state !== 'healthy' && cause.test(problems), `${state}: ${problems}`);
    };
    await poll(`status finds ${cause} in the logs`, attempt, { seconds, pauseMs: MIN_PAUSE_SECONDS * 1000 });
  }
}

/** Declares the tests of a system. It is installed once, and gets its accidents in the order that `SEED` chooses. */
export function testAccidents(target: AccidentTarget): void {
  const seed = process.env.SEED ?? '1';
  const position = (name: string) => hash('sha256', `${seed} ${name}`, 'buffer').readUInt32BE();
  describe(`${target.name}, with the seed ${seed}:`, () => {
    const record = recorder(`status-accidents-${target.name}`, false);
    let cluster: LocalCluster;
    let stage: AccidentStage;

    beforeAll(async () => {
      cluster = (await clusterOfThisRun()).local!;
      stage = new AccidentStage(cluster, target);
      await stage.install();
    });
    afterAll(async () => {
      await stage?.remove();
      cluster?.api.close();
    });

    test.each(Object.keys(target.accidents).sort((a, b) => position(a) - position(b)))('%s', async (name) => {
      process.stdout.write(`  ${name}:\n`);
      // a run that is interrupted prints no summary
      await record(name, () => stage.suffer(target.accidents[name])).catch((error: Error) => {
        process.stdout.write(`  ${name} has failed: ${error.message}\n`);
        throw error;
      });
    });
  });
}
