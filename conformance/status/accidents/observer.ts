// Records the answers of `status` and the writes of a client, and prints each change.
import { setTimeout as sleep } from 'timers/promises';
import { Answer, ClientSpan, findContradictions, isUndecided, steadySince } from './comparison';
import { Reported } from '../../gray-failures/status';
import { Writes } from '../../gray-failures/target';
import { Broken, expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';

/**
 * A client fails if it gets no acknowledgement for this time. It must be less than the system's shortest outage, in
 * which `status` rightly says down: Valkey replaces a primary that is cut off with a pause of about 3 s.
 */
const clientSpanSeconds = (noticeSeconds: number) => Math.min(5, noticeSeconds / 5);

/** The pause between two calls of the command. */
export const MIN_PAUSE_SECONDS = 4;

export class Observer {
  public readonly answers: (Answer & Reported)[] = [];
  /** The time limit for naming a cause. A system that notices slowly also answers slowly. */
  public readonly namingSeconds: number;
  private readonly began = Date.now();
  private readonly client: ClientSpan[] = [{ from: 0, to: this.began, hasWritten: true }];
  private readonly running: Promise<unknown>;
  private isStopped = false;
  private failure?: unknown;
  private lastLine = '';

  /** Create it while the system is healthy, and the client writes. */
  public constructor(
    writes: Writes,
    ask: () => Promise<Reported>,
    private readonly noticeSeconds: number,
  ) {
    this.namingSeconds = 75 + 2 * noticeSeconds;
    this.running = Promise.all([this.watchClient(writes), this.keepAsking(ask)]);
    this.running.catch((error: unknown) => (this.failure = error));
  }

  /** Waits for an answer that is asked for from now on. */
  public until(what: string, holds: (answer: Reported) => boolean, seconds?: number): Promise<Reported> {
    const now = Date.now();
    return this.waitFor(what, () => this.answers.find((one) => one.from >= now && holds(one)) ?? false, seconds);
  }

  /** Waits for an answer that could contradict the client: its writes have gone on, or failed, for long enough. */
  public async untilComparable(since: number): Promise<void> {
    const margin = this.noticeSeconds * 1000;
    const earliest = () => Math.min(Math.max(since, steadySince(this.client)), since + margin) + margin;
    await this.waitFor('status answers', () => this.answers.some(({ from }) => from >= earliest()));
  }

  public async expectNoContradiction(): Promise<void> {
    const { answers, client, noticeSeconds } = this;
    await this.waitFor('the client goes on', () => !answers.some((one) => isUndecided(one, client, noticeSeconds)));
    const [wrong] = findContradictions(answers, client, noticeSeconds);
    expected(!wrong, `status said ${wrong?.state}, and the client saw the opposite: ${wrong?.problems}`);
  }

  public stop(): Promise<unknown> {
    this.isStopped = true;
    return this.running;
  }

  private waitFor<T>(what: string, find: () => T | false, seconds = this.namingSeconds): Promise<T> {
    const attempt = async () => (this.failure ? Promise.reject(this.failure) : find());
    return poll(what, attempt, {
      seconds,
      pauseMs: 200,
      isFatal: () => true,
      explain: async (message) => new Broken(`${message}; the last answer: ${this.answers.at(-1)?.problems}`),
    });
  }

  private async watchClient(writes: Writes): Promise<void> {
    while (!this.isStopped) {
      const from = this.client.at(-1)!.to;
      const hasWritten = await writes.goesOn(clientSpanSeconds(this.noticeSeconds), 1).then(
        () => true,
        () => false,
      );
      this.client.push({ from, to: Date.now(), hasWritten });
    }
  }

  /** The first pause keeps the first answer from being about the time before the accident. */
  private async keepAsking(ask: () => Promise<Reported>): Promise<void> {
    const pauseMs = Math.max(MIN_PAUSE_SECONDS, this.noticeSeconds / 5) * 1000;
    for (await sleep(MIN_PAUSE_SECONDS * 1000); !this.isStopped; await sleep(pauseMs)) {
      const from = Date.now();
      const answer = { ...(await ask()), from, to: Date.now() };
      this.answers.push(answer);
      this.printIfChanged(answer);
    }
  }

  private printIfChanged({ state, firstProblem, problems, from, to }: Answer & Reported): void {
    const line = `the client ${this.client.at(-1)!.hasWritten ? 'writes' : 'fails'}; ${state}: ${firstProblem} [${problems}]`;
    const withoutNumbers = line.replace(/ \d+/g, '');
    if (withoutNumbers === this.lastLine) return;
    this.lastLine = withoutNumbers;
    const span = [from, to].map((time) => Math.round((time - this.began) / 1000));
    process.stdout.write(`    ${span.join(' to ')} s: ${line}\n`);
  }
}
