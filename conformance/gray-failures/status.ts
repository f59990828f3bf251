// Compares `cdk8s-data status` with the writes of a client.
import { setTimeout as sleep } from 'timers/promises';
import { Writes } from './target';
import { Host } from '../../src/cli/cluster/host';
import { run } from '../../src/cli/status/cli';
import { State, worstState } from '../../src/cli/status/report';
import { Broken } from '../harness/guarantees/broken';
import { poll } from '../harness/poll';

/** Less than a minute, so that the faults that come alone and last a minute are checked before they end. */
const BLOCKED_SECONDS = 50;
/** Writes that continue within this time after the answer may have been possible during it. */
const RESUMED_SECONDS = 5;

/** The record of a crash, which puts a system at risk for ten minutes. */
const PAST_CRASH = /^has (crashed|recovered from a crash|restarted twice) /;

/** The answer for the only data system in a namespace. */
export interface Reported {
  /** `leftovers`, or the state without past crashes, which would hide a wrong `healthy`. */
  readonly state: string;
  readonly problems: string;
  /** With its next step after `->`. It is empty if the command says healthy. */
  readonly firstProblem: string;
}

interface Problem {
  readonly state: State;
  readonly subjects: readonly string[];
  readonly text: string;
}

export async function askStatus(host: Host, namespace: string): Promise<Reported> {
  const { entries, leftovers } = JSON.parse((await run(['--namespace', namespace, '--json'], host)).out);
  const system = entries.find(({ type }: { type: string }) => type === 'system');
  if (!system) {
    return { state: 'leftovers', problems: 'leftovers', firstProblem: `leftovers -> run ${leftovers[0]?.cleanUp}` };
  }
  const { wasAsked, cause } = system;
  const problems: Problem[] = system.problems;
  const present = problems.filter(({ text }) => !PAST_CRASH.test(text));
  const state = system.state === 'at-risk' ? worstState(present.map((problem) => problem.state)) : system.state;
  if (state === 'healthy' && !wasAsked) {
    throw new Error('status did not ask the servers');
  }
  const sentence = ({ subjects, text }: Problem) => [...subjects, text].join(' ');
  const firstProblem = cause ? `${sentence(cause)} -> ${cause.next}` : '';
  return { state, problems: problems.map(sentence).join('; '), firstProblem };
}

/** Members rejoin a moment after their pods are Ready, so the answer may take a while. */
export async function reportedHealthy(ask: () => Promise<Reported>, when: string, seconds: number): Promise<void> {
  const attempt = async () => {
    const { state, problems } = await ask();
    if (state !== 'healthy') {
      throw new Error(`${state}: ${problems}`);
    }
  };
  await poll(`status says healthy ${when}`, attempt, {
    seconds,
    pauseMs: 5000,
    explain: async (message) => new Broken(message),
  });
}

/** Asks for the status whenever writes have been blocked for long. */
export class BlockedWritesWatch {
  /** The answers that were given while writes stayed blocked. */
  public readonly answers: Reported[] = [];
  private asking: Promise<unknown> = Promise.resolve();
  private isStopped = false;
  private readonly watching: Promise<void>;

  public constructor(
    private readonly writes: Pick<Writes, 'goesOn'>,
    private readonly ask: () => Promise<Reported>,
    private readonly pauseMs = 1000,
  ) {
    this.watching = this.watch();
    this.watching.catch(() => {}); // stop() reports it
  }

  /** A fault waits for this before it ends, so that an answer is about the system with that fault. */
  public async answered(): Promise<void> {
    await this.asking.catch(() => {});
  }

  /** Call it while the client still writes. */
  public stop(): Promise<void> {
    this.isStopped = true;
    return this.watching;
  }

  private async watch(): Promise<void> {
    while (!this.isStopped) {
      if (!(await this.continues(BLOCKED_SECONDS)) && !this.isStopped) {
        this.asking = this.askOnce();
        await this.asking;
      }
      await sleep(this.pauseMs);
    }
  }

  private async askOnce(): Promise<void> {
    const answer = await this.ask();
    if (answer.state !== 'healthy' || !(await this.continues(RESUMED_SECONDS))) {
      this.answers.push(answer);
      process.stdout.write(`  status while writes are blocked: ${answer.state}: ${answer.problems}\n`);
    }
  }

  private continues(seconds: number): Promise<boolean> {
    return this.writes.goesOn(seconds).then(
      () => true,
      () => false,
    );
  }
}
