// Clients without timeouts, which is the default of redis-py and Celery. They notice a failure only if their connection
// is closed.
import { setMaxListeners } from 'events';
import { setTimeout as sleep } from 'timers/promises';
import { Connection, Login } from './connection';
import { expected } from '../../harness/guarantees/broken';

/**
 * The clients that keep their connection, and connect again at once after an error. Further clients connect for one
 * command.
 */
const WORKERS = 6;

/** The longest time that the clients run, if an experiment fails without stopping them. */
const MOST_SECONDS = 600;

export class UntimedClients {
  private readonly abandoned = new AbortController();
  private readonly end = Date.now() + MOST_SECONDS * 1000;
  private stopped = false;
  private connections = 0;
  private open = 0;

  public constructor(private readonly login: Login) {
    setMaxListeners(0, this.abandoned.signal);
    for (let i = 0; i < WORKERS; i++) {
      void this.work();
    }
    void this.visit();
  }

  /** Stops the clients. Throws a Broken error if some get neither an answer nor an error in that time. */
  public async finish(seconds: number): Promise<{ untimedConnections: number; hung: number }> {
    this.stopped = true;
    for (const end = Date.now() + seconds * 1000; this.open > 0 && Date.now() < end;) {
      await sleep(100);
    }
    const hung = this.open;
    this.abandon();
    expected(hung === 0, `${hung} of ${this.connections} connections without a timeout hang`);
    return { untimedConnections: this.connections, hung };
  }

  public abandon(): void {
    this.stopped = true;
    this.abandoned.abort();
  }

  private get running(): boolean {
    return !this.stopped && Date.now() < this.end;
  }

  private async work(): Promise<void> {
    while (this.running) {
      await this.connected(async (connection) => {
        while (this.running) {
          await connection.send('PING').then(() => sleep(50));
        }
      });
      await sleep(100);
    }
  }

  private async visit(): Promise<void> {
    while (this.running) {
      void this.connected((connection) => connection.send('PING'));
      await sleep(250);
    }
  }

  private async connected(use: (connection: Connection) => Promise<unknown>): Promise<void> {
    this.connections++;
    this.open++;
    try {
      const connection = await Connection.open(this.login, Infinity, this.abandoned.signal);
      await use(connection).finally(() => connection.close());
    } catch {
      // an error is the expected way to learn of a failover
    } finally {
      this.open--;
    }
  }
}
