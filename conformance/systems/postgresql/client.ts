// Runs commands in the pod of a client, with the variables and files of its grant.
import { setTimeout as sleep } from 'timers/promises';
import { CLIENT_CONTAINER, CLIENT_LABEL, PSQL } from './witness';
import { Api } from '../../harness/kubernetes/api';
import { isReady } from '../../harness/kubernetes/status';

/** A time limit that also holds on a busy machine. */
export const PATIENCE_SECONDS = 240;

/** After an outage, PgBouncer refuses a client with its last error, and only then connects to the server again. */
const CACHED_ERROR = 'server_login_retry';
/** Enough for each pooler to refuse one. */
const LOGIN_RETRIES = 3;

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export class Client {
  /** `name` is the name of a workload of `addClient`. */
  public constructor(
    private readonly api: Api,
    private readonly namespace: string,
    private readonly name: string,
  ) {}

  /**
   * Tries again if the command could not start, because a pod can count as Ready for some seconds after its container
   * has ended.
   */
  public async run(...command: string[]): Promise<Outcome> {
    for (const end = Date.now() + PATIENCE_SECONDS * 1000; ; await new Promise((go) => setTimeout(go, 1000))) {
      const outcome = await this.runOnce(command);
      if (!/^(error: (unable to upgrade|Internal error)|Error from server)/.test(outcome.err) || Date.now() > end) {
        return outcome;
      }
    }
  }

  private async runOnce(command: readonly string[]): Promise<Outcome> {
    const { api, namespace, name } = this;
    const pods = await api.until(
      `a pod of ${name} is Ready`,
      { apiVersion: 'v1', kind: 'Pod', namespace, labels: `${CLIENT_LABEL}=${name}` },
      (all) => all.some(isReady),
      PATIENCE_SECONDS,
    );
    return api.exec(namespace, pods.find(isReady)!.metadata.name, CLIENT_CONTAINER, command);
  }

  /** Runs SQL, and returns the outcome even after an error. `variables` replace those of the grant. */
  public attempt(sql: string, variables: Readonly<Record<string, string>> = {}): Promise<Outcome> {
    const assignments = Object.entries({ PGCONNECT_TIMEOUT: '20', ...variables }).map(
      ([name, value]) => `${name}=${value}`,
    );
    return this.run(
      'env',
      ...assignments,
      PSQL,
      '--no-psqlrc',
      '--quiet',
      '--no-password',
      '--no-align',
      '--tuples-only',
      '--command',
      sql,
    );
  }

  /** Runs SQL, and returns the rows with `|` between the columns. */
  public async query(sql: string, variables?: Readonly<Record<string, string>>): Promise<string[]> {
    let outcome = await this.attempt(sql, variables);
    for (let retry = 0; retry < LOGIN_RETRIES && outcome.err.includes(CACHED_ERROR); retry++) {
      await sleep(1000);
      outcome = await this.attempt(sql, variables);
    }
    const { code, out, err } = outcome;
    if (code !== 0) {
      throw new Error(`${this.name}: ${sql}: ${err.trim()}`);
    }
    return out.split('\n').filter(Boolean);
  }
}
