// A client for the HTTP API of Prometheus.
import { expected } from '../guarantees/broken';

export interface ActiveAlert {
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
  readonly state: 'pending' | 'firing';
  /** The time since which its condition holds. */
  readonly activeAt: string;
}

interface Series {
  readonly metric: Record<string, string>;
  readonly value: [number, string];
}

export interface LoadedRule {
  readonly name: string;
  /** It is `unknown` until the first evaluation. */
  readonly health: 'ok' | 'err' | 'unknown';
  readonly lastError?: string;
  readonly alerts: ActiveAlert[];
}

export interface ScrapeTarget {
  readonly labels: Record<string, string>;
  /** It is `unknown` until the first scrape. */
  readonly health: 'up' | 'down' | 'unknown';
  readonly lastError: string;
  readonly lastScrape: string;
  readonly scrapeUrl: string;
}

export class PrometheusApi {
  /** `address`: the host and the port. */
  public constructor(private readonly address: string) {}

  public async query(expression: string): Promise<Series[]> {
    return (await this.get<{ result: Series[] }>(`query?query=${encodeURIComponent(expression)}`)).result;
  }

  /** Throws if a rule can't be evaluated, because it would look silent. */
  public async rules(): Promise<LoadedRule[]> {
    const { groups } = await this.get<{ groups: { rules: LoadedRule[] }[] }>('rules');
    const rules = groups.flatMap((group) => group.rules);
    for (const { name, lastError } of rules) {
      expected(!lastError, `${name} can't be evaluated: ${lastError}`);
    }
    return rules;
  }

  /** Returns the pending and the firing alerts. */
  public async alerts(): Promise<ActiveAlert[]> {
    return (await this.rules()).flatMap(({ alerts }) => alerts);
  }

  /** Returns the names of the scrape jobs. */
  public async jobs(): Promise<string[]> {
    return (await this.get<{ scrapePools: string[] }>('scrape_pools')).scrapePools;
  }

  public async targets(): Promise<ScrapeTarget[]> {
    return (await this.get<{ activeTargets: ScrapeTarget[] }>('targets?state=active')).activeTargets;
  }

  private async get<T>(path: string): Promise<T> {
    const response = await fetch(`http://${this.address}/api/v1/${path}`, { signal: AbortSignal.timeout(20_000) });
    const answer = (await response.json()) as { data: T; error?: string };
    if (answer.error) {
      throw new Error(`${decodeURIComponent(path)}: ${answer.error}`);
    }
    return answer.data;
  }
}
