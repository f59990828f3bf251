import { parseDemotionToken } from './demotion-token';
import { refuse } from '../../../core/guarantees/message';
import { PairState } from '../../../core/plan';
import { formatValue } from '../../../core/props/values';

/**
 * Options of a failover to the other site.
 */
export interface PostgresFailoverOptions {
  /**
   * Whether the store of the lost site does not answer either. The promotion then does not wait for its timeouts, and
   * loses the part of the WAL that the replica has not read yet.
   * @default false - the replica first reads the rest of the WAL from that store
   */
  readonly storeLost?: boolean;
}

/**
 * The site that accepts writes, and how it got this role. A planned move is two commits: `demoted()`, then
 * `promoted()`.
 */
export class PostgresPrimary {
  /**
   * The site that creates the data, or has it already; the other is cloned from it. Another name does not move the data
   * safely, and `cdk8s-data check` stops it.
   */
  public static at(site: string): PostgresPrimary {
    return new PostgresPrimary(PairState.INITIAL, site);
  }

  /**
   * The first commit of a planned move (switchover). The primary stops accepting writes, archives the rest of its WAL,
   * and publishes a token.
   */
  public static demoted(): PostgresPrimary {
    return new PostgresPrimary(PairState.DEMOTED);
  }

  /**
   * The second commit of a planned move. The site accepts writes when it has replayed all commits of the demoted
   * primary.
   * @param site the new primary, or the demoted one to cancel the move
   * @param token `status.demotionToken` of the demoted Cluster. It contains a position in the WAL, and no secret.
   * @throws if it is not such a token
   */
  public static promoted(site: string, token: string): PostgresPrimary {
    if (!parseDemotionToken(token)) {
      refuse({
        path: 'PostgresPrimary.promoted',
        what: 'token',
        got: formatValue(token),
        expected: 'the token of the demoted site',
        change:
          "apply PostgresPrimary.demoted() first, and copy the output of kubectl get clusters.postgresql.cnpg.io <name> -o jsonpath='{.status.demotionToken}' there",
      });
    }
    return new PostgresPrimary(PairState.PROMOTED, site, token);
  }

  /**
   * Promotes a site after the loss of the primary. The commits that have not reached the store are lost. The lost site
   * becomes read-only, and follows no primary until it is cloned again with `at()`.
   */
  public static failover(site: string, options: PostgresFailoverOptions = {}): PostgresPrimary {
    return new PostgresPrimary(PairState.FAILOVER, site, undefined, options.storeLost);
  }

  private constructor(
    /** @internal */
    public readonly _state: PairState,
    /** @internal */
    public readonly _siteName?: string,
    /** @internal */
    public readonly _demotionToken?: string,
    /** @internal */
    public readonly _storeLost?: boolean,
  ) {}
}
