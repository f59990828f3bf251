// Follows the witness of a namespace, and compares its acknowledged rows with a database.
import { Client, PATIENCE_SECONDS } from './client';
import { CLIENT_CONTAINER, WITNESS } from './witness';
import { Writes } from '../../gray-failures/target';
import { Broken } from '../../harness/guarantees/broken';
import { Api } from '../../harness/kubernetes/api';
import { PodLogs } from '../../harness/kubernetes/pod-logs';
import { Ledger } from '../../harness/ledger';

export class Writer extends Ledger {
  /** A pod of the witness, for other commands. */
  public readonly client: Client;
  private readonly logs: PodLogs;

  /** It follows the logs until it is closed. The pods may be created later. */
  public constructor(api: Api, namespace: string, name = WITNESS) {
    super();
    this.client = new Client(api, namespace, name);
    this.logs = new PodLogs(api, { namespace, prefix: `${name}-`, container: CLIENT_CONTAINER }, (line) =>
      this.take(line),
    );
    this.logs.follow();
  }

  public close(): void {
    this.logs.close();
  }

  /** Waits until so many rows are acknowledged from now on. Throws a Broken error if that takes longer. */
  public async goesOn(seconds = PATIENCE_SECONDS, rows = 20): Promise<void> {
    const since = Date.now();
    const count = () => this.acknowledged.filter(({ at }) => at > since).length;
    while (count() < rows) {
      if (Date.now() > since + seconds * 1000) {
        throw new Broken(
          `writes did not continue: ${count()} rows acknowledged in ${seconds} s, expected ${rows}; last error: ${this.errors.at(-1)?.message ?? 'none'}`,
        );
      }
      await new Promise((go) => setTimeout(go, 200));
    }
  }

  /** Waits for writes, and returns those that follow. */
  public async beginPeriod(): Promise<Writes> {
    await this.goesOn();
    const since = Date.now();
    return { goesOn: (seconds, count) => this.goesOn(seconds, count), judge: () => this.judge(since) };
  }

  /** Returns the rows in the database of a client, such as one of a restored cluster. */
  public stored(reader = this.client): Promise<string[]> {
    return reader.query('SELECT id FROM witness');
  }

  /**
   * Waits until writes continue, and returns the measurements of an event that began at `since`. Throws a Broken error
   * if a row is lost.
   */
  public async judge(
    since: number,
    seconds = PATIENCE_SECONDS,
  ): Promise<{ acknowledged: number; lost: number; longestGap: number }> {
    await this.goesOn(seconds);
    const now = Date.now();
    return { ...this.keptIn(await this.stored(), now), longestGap: this.longestGap(since, now) };
  }
}
