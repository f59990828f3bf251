import { PostgresSiteOptions } from './declared-site';
import { PostgresPrimary } from './postgres-primary';
import { SiteClusters } from './site-clusters';
import { checkSiteStores } from './stores';
import { refuse } from '../../../core/guarantees/message';
import { PairState } from '../../../core/plan';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { formatValue } from '../../../core/props/values';
import { ObjectStore } from '../../../workloads/store/object-store';

const SITE_NAME = /^(?!restore$)[a-z]([-a-z0-9]{0,38}[a-z0-9])?$/;

/**
 * Properties of `PostgresSites`.
 */
export interface PostgresSitesProps {
  /** The two sites. */
  readonly sites: PostgresSiteOptions[];
  /** The site that accepts writes: `PostgresPrimary.at('aws')`. */
  readonly primary: PostgresPrimary;
}

const PATH = 'PostgresSites';

/**
 * Two Kubernetes clusters with the same PostgreSQL data, on CloudNativePG. One is the primary, and the other replays
 * its write-ahead log (WAL) from the store, so they need no network between them. Declare a `PostgresCluster` with
 * `site` for each, in separate apps. See docs/postgresql/two-sites.md.
 */
export class PostgresSites {
  private readonly sites: PostgresSite[];

  /**
   * @throws unless there are two sites with different folders, and the primary is one of them
   */
  constructor(props: PostgresSitesProps) {
    const { sites, primary } = props;
    checkNames(sites);
    checkSiteStores(PATH, sites);
    if (primary._state !== PairState.DEMOTED) checkIsSite('primary', primary._siteName, sites);
    const clusters = new SiteClusters();
    this.sites = sites.map((own, index) => PostgresSite._of(own, sites[1 - index], primary, clusters));
  }

  /**
   * Returns a site, for the prop `site` of its `PostgresCluster`.
   * @throws if no site has this name
   */
  public site(name: string): PostgresSite {
    checkIsSite('site(name)', name, this.sites);
    return this.sites.find((site) => site.name === name)!;
  }
}

/**
 * One of the two `PostgresSites`.
 */
export class PostgresSite {
  /** @internal */
  public static _of(
    own: PostgresSiteOptions,
    other: PostgresSiteOptions,
    primary: PostgresPrimary,
    clusters: SiteClusters,
  ): PostgresSite {
    return new PostgresSite(own.name, own.store, primary._siteName === own.name, other, primary, clusters);
  }

  private constructor(
    /** Its name. */
    public readonly name: string,
    /** The store for its backups. */
    public readonly store: ObjectStore,
    /** Whether it accepts writes. Use it to run the clients only there. */
    public readonly isPrimary: boolean,
    /** @internal */
    public readonly _otherSite: PostgresSiteOptions,
    /** @internal */
    public readonly _primary: PostgresPrimary,
    /** @internal */
    public readonly _clusters: SiteClusters,
  ) {}
}

function checkNames(sites: PostgresSiteOptions[]): void {
  if (sites.length !== 2) {
    refuse({
      path: PATH,
      what: 'sites',
      got: `a list of ${sites.length}`,
      expected: 'two sites',
      change: "write sites: [{ name: 'aws', store }, { name: 'azure', store }]",
    });
  }
  for (const { name } of sites) {
    // The Cluster lists the sites and the source of `restore` by their names.
    if (!SITE_NAME.test(name)) {
      const expected = "at most 40 lower-case letters, digits and hyphens, other than 'restore'";
      refuse({
        path: PATH,
        what: 'name of a site',
        got: formatValue(name),
        expected,
        change: `write name: ${suggestValidSpelling(name, SITE_NAME, 'aws')}`,
      });
    }
  }
  if (sites[0].name === sites[1].name) {
    refuse({
      path: PATH,
      what: 'sites',
      problem: `both have the name '${sites[0].name}'`,
      change: 'rename one of them',
    });
  }
}

function checkIsSite(what: string, name: string | undefined, sites: { readonly name: string }[]): void {
  if (sites.some((site) => site.name === name)) return;
  refuse({
    path: PATH,
    what,
    got: formatValue(name),
    expected: sites.map((site) => `'${site.name}'`).join(' or '),
    change: 'name one of the sites',
  });
}
