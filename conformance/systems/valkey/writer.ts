// Writes numbered members into a set, and remembers when each was acknowledged. It connects again after every error.
import { setTimeout as sleep } from 'timers/promises';
import { Connection, Login } from './connection';
import { Broken } from '../../harness/guarantees/broken';

/** The longest time that a writer runs, if an experiment fails without stopping it. */
const MOST_SECONDS = 600;

/** The time after which a write counts as failed. */
export const TIMEOUT_SECONDS = 3;

export class Writer {
  /** The times in milliseconds since 1970, by member. */
  public readonly acknowledged = new Map<string, number>();
  private readonly began = Date.now();
  private readonly ended: Promise<void>;
  private lastError = 'none';
  private stopped = false;

  /** `resolve` stands for DNS: after an error, it returns the present address. */
  public constructor(
    private readonly login: Login,
    public readonly key: string,
    private readonly resolve = async () => login.address,
  ) {
    this.ended = this.write();
  }

  /** The longest time without an acknowledgement, in seconds. */
  public get longestGap(): number {
    const times = [...this.acknowledged.values()];
    return times.slice(1).reduce((longest, time, i) => Math.max(longest, time - times[i]), 0) / 1000;
  }

  /** The time of the last acknowledgement. */
  public get last(): number {
    return [...this.acknowledged.values()].at(-1) ?? this.began;
  }

  /** Waits for further acknowledgements. Throws a Broken error if they take longer. */
  public async goesOn(seconds: number, count = 100): Promise<void> {
    const wanted = this.acknowledged.size + count;
    for (const end = Date.now() + seconds * 1000; this.acknowledged.size < wanted; await sleep(100)) {
      if (Date.now() > end) {
        throw new Broken(`writes did not continue in ${seconds} s; last error: ${this.lastError}`);
      }
    }
  }

  public stop(): Promise<void> {
    this.stopped = true;
    return this.ended;
  }

  private async write(): Promise<void> {
    let connection: Connection | undefined;
    let { address } = this.login;
    for (let member = 0; !this.stopped && Date.now() < this.began + MOST_SECONDS * 1000; member++) {
      try {
        connection ??= await Connection.open({ ...this.login, address }, TIMEOUT_SECONDS);
        await connection.send('SADD', this.key, String(member));
        this.acknowledged.set(String(member), Date.now());
        await sleep(5);
      } catch (failed) {
        this.lastError = String(failed);
        connection?.close();
        connection = undefined;
        await sleep(100);
        address = await this.resolve().catch(() => address);
      }
    }
    connection?.close();
  }
}
