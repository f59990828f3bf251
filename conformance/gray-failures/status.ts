// Compares `cdk8s-data status --deep` with the writes of a client.
import { setTimeout as sleep } from 'timers/promises';
import { Writes } from './target';
import { Access, status } from '../harness/commands';
import { Broken } from '../harness/guarantees/broken';
import { poll } from '../harness/poll';

/** Less than a minute, so that the faults that come alone and last a minute are checked before they end. */
const BLOCKED_SECONDS = 50;
/** Writes that continue within this time after the answer may have been possible during it. */
const RESUMED_SECONDS = 5;

/** The state of the only data system in a namespace. */
export interface Reported {
  readonly state: string;
  readonly problems: string;
}

export async function deepStatus(access: Access, namespace: string): Promise<Reported> {
  const { entries } = JSON.parse((await status(access, '--namespace', namespace, '--deep', '--json')).out);
  const { state, wasAsked, problems } = entries.find(({ type }: { type: string }) => type === 'system');
  if (state === 'healthy' && !wasAsked) {
    throw new Error('status --deep did not ask the servers');
  }
  const sentences = problems.map(({ subjects, text }: { subjects: string[]; text: string }) =>
    [...subjects, text].join(' '),
  );
  return { state, problems: sentences.join('; ') };
}

/** Members rejoin a moment after their pods are Ready, so the answer may take a while. */
export async function reportedHealthy(ask: () => Promise<Reported>, when: string, seconds: number): Promise<void> {
  const attempt = async () => {
    const { state, problems } = await ask();
    if (state !== 'healthy') {
      throw new Error(`${state}: ${problems}`);
    }
  };
  await poll(`status --deep says healthy ${when}`, attempt, {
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
