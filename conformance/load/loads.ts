// The loads that run while the members are backed up and restarted.
import { setTimeout as sleep } from 'timers/promises';
import { Broken } from '../harness/guarantees/broken';
import { poll } from '../harness/poll';

/** The longest time that a load runs, if an experiment fails without stopping it. */
const MAX_SECONDS = 2400;

interface Load {
  readonly name: string;
  /** The time at which its last successful round began. */
  lastSuccess: number;
  lastFailure: string;
}

/** Prints the first failure of a load that has never worked, because the experiment waits long before it fails. */
function noteFailure(load: Load, failed: unknown): void {
  const isFirst = load.lastSuccess === 0 && load.lastFailure === 'none';
  load.lastFailure = String(failed).slice(-600);
  if (isFirst) process.stdout.write(`    ${load.name}: the first round has failed: ${load.lastFailure}\n`);
}

export class Loads {
  private readonly loads: Load[] = [];
  private readonly running: Promise<void>[] = [];
  private readonly cleanups: (() => void)[] = [];
  private readonly end = Date.now() + MAX_SECONDS * 1000;
  private stopped = false;

  /** Repeats a round of bounded work, with a pause. A round may fail, as it does while its server restarts. */
  public repeat(name: string, round: () => Promise<unknown>, pauseSeconds = 1): void {
    const load: Load = { name, lastSuccess: 0, lastFailure: 'none' };
    const run = async () => {
      while (!this.stopped && Date.now() < this.end) {
        const began = Date.now();
        await round().then(
          () => (load.lastSuccess = began),
          (failed) => noteFailure(load, failed),
        );
        await sleep(pauseSeconds * 1000);
      }
    };
    this.loads.push(load);
    this.running.push(run());
  }

  /** Registers what `stop` must close, such as connections. */
  public onStop(cleanup: () => void): void {
    this.cleanups.push(cleanup);
  }

  /** Waits until each load has begun and completed another round. */
  public async allSucceed(seconds: number): Promise<void> {
    const since = Date.now();
    const failing = () => this.loads.filter(({ lastSuccess }) => lastSuccess < since);
    await poll('each load completes a round', async () => this.stopped || failing().length === 0, {
      seconds,
      explain: async (message) =>
        new Broken([message, ...failing().map(({ name, lastFailure }) => `${name}: ${lastFailure}`)].join('\n')),
    });
  }

  /** Waits until the current rounds have ended. */
  public async stop(): Promise<void> {
    this.stopped = true;
    await Promise.all(this.running);
    this.cleanups.splice(0).forEach((cleanup) => cleanup());
  }
}
