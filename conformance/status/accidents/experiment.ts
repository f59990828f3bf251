// Causes an accident while a client writes, and asks `status` from its beginning until the system is healthy again.
import { hash } from 'crypto';
import { setTimeout as sleep } from 'timers/promises';
import { Accident, AccidentTarget } from './accidents';
import { Answer, ClientSpan, findContradictions } from './comparison';
import { Stage } from '../../gray-failures/experiment';
import { askStatus, Reported, reportedHealthy } from '../../gray-failures/status';
import { Writes } from '../../gray-failures/target';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Access } from '../../harness/commands';
import { clusterOfThisRun } from '../../harness/ground';
import { Broken, expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';
import { Figures, recorder, seconds, secondsSince } from '../../harness/record';
import { addReader } from '../world';

const CLIENT_SPAN_SECONDS = 5;
const PAUSE_SECONDS = 4;
const NAMING_SECONDS = 150;

/** Records the answers of `status` and the writes of a client. */
class Observer {
  public readonly answers: (Answer & Reported)[] = [];
  public readonly client: ClientSpan[] = [];
  private isStopped = false;
  private readonly running: Promise<unknown>;

  public constructor(writes: Writes, ask: () => Promise<Reported>) {
    this.running = Promise.all([this.watchClient(writes), this.keepAsking(ask)]);
    this.running.catch(() => {}); // stop() reports it
  }

  /** Waits for an answer that is asked for from now on. */
  public until(what: string, holds: (answer: Reported) => boolean, limit = NAMING_SECONDS): Promise<Reported> {
    const began = Date.now();
    return poll(what, async () => this.answers.find((answer) => answer.from >= began && holds(answer)) ?? false, {
      seconds: limit,
      explain: async (message) => new Broken(`${message}; the last answer: ${this.answers.at(-1)?.problems}`),
    });
  }

  public stop(): Promise<unknown> {
    this.isStopped = true;
    return this.running;
  }

  private async watchClient(writes: Writes): Promise<void> {
    while (!this.isStopped) {
      const from = this.client.at(-1)?.to ?? Date.now();
      const hasWritten = await writes.goesOn(CLIENT_SPAN_SECONDS).then(
        () => true,
        () => false,
      );
      this.client.push({ from, to: Date.now(), hasWritten });
    }
  }

  private async keepAsking(ask: () => Promise<Reported>): Promise<void> {
    for (; !this.isStopped; await sleep(PAUSE_SECONDS * 1000)) {
      const from = Date.now();
      this.answers.push({ ...(await ask()), from, to: Date.now() });
    }
  }
}

export class AccidentStage extends Stage {
  private reader!: Access;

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
    await reportedHealthy(() => askStatus(this.cluster, namespace), 'after the install', recoverySeconds);
  }

  public async suffer(accident: Accident): Promise<Figures> {
    const { cluster, installation, target } = this;
    const writes = await installation.write();
    const observer = new Observer(writes, () => askStatus(cluster, target.namespace, accident.isPast));
    const figures = await this.causeAndRepair(accident, observer, writes).finally(() => observer.stop());
    const [wrong] = findContradictions(observer.answers, observer.client, target.noticeSeconds);
    expected(!wrong, `status said ${wrong?.state}, and the client saw the opposite: ${wrong?.problems}`);
    const counts = {
      statusAnswers: observer.answers.length,
      statusDown: observer.answers.filter(({ state }) => state === 'down').length,
    };
    return { ...(await writes.judge()), ...figures, ...counts };
  }

  private async causeAndRepair(accident: Accident, observer: Observer, writes: Writes): Promise<Figures> {
    const { cluster, installation, target } = this;
    const { namespace, roles, noticeSeconds, recoverySeconds } = target;
    const members = await installation.members();
    const repair = await accident.begin({
      cluster,
      namespace,
      members,
      member: members.find(({ role }) => role === roles[0].name)!,
      container: roles[0].container,
      objects: target.declared(),
      reports: (problem) => observer.until(`status reports ${problem}`, ({ problems }) => problem.test(problems)),
    });
    const began = Date.now();
    const answer = await observer.until(`the first line matches ${accident.cause}`, ({ firstProblem }) =>
      accident.cause.test(firstProblem),
    );
    const named = secondsSince(began);
    process.stdout.write(`  ${answer.state}: ${answer.firstProblem}\n`);
    if (accident.logged) await this.readerFinds(accident.logged);
    // an answer can contradict the client only after the servers have had time to notice
    await sleep(Math.max(0, 2 * noticeSeconds - secondsSince(began)) * 1000);
    await observer.until('status answers', () => true);
    const mended = await seconds(async () => {
      await repair(answer);
      await writes.goesOn(recoverySeconds);
      await installation.settled(recoverySeconds);
      await reportedHealthy(() => askStatus(cluster, namespace), 'after the repair', recoverySeconds);
    });
    return { named, mended };
  }

  private async readerFinds(cause: RegExp): Promise<void> {
    const attempt = async () => {
      const { state, problems } = await askStatus(this.reader, this.target.namespace, true);
      expected(state !== 'healthy' && cause.test(problems), `${state}: ${problems}`);
    };
    await poll(`status finds ${cause} in the logs`, attempt, {
      seconds: NAMING_SECONDS,
      pauseMs: PAUSE_SECONDS * 1000,
    });
  }
}

/** Declares the tests of a system. It is installed once, and gets its accidents in the order that `SEED` chooses. */
export function testAccidents(target: AccidentTarget): void {
  const seed = process.env.SEED ?? '1';
  const position = (name: string) => hash('sha256', `${seed} ${name}`, 'buffer').readUInt32BE();
  describe(`${target.name}, with the seed ${seed}:`, () => {
    const record = recorder(`status-accidents-${target.name}`, true);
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

    test.each(Object.keys(target.accidents).sort((a, b) => position(a) - position(b)))('%s', (name) =>
      record(name, () => stage.suffer(target.accidents[name])),
    );
  });
}
