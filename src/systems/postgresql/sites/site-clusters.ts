import { Construct } from 'constructs';
import { DeclaredSite } from './declared-site';
import { refuse, formatMessage } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { WorkloadPlan } from '../../../core/plan';
import { majorOf } from '../../../core/props/version';
import { parseImageVariant } from '../server/images';

/** The `PostgresCluster` of a site. */
interface SiteCluster {
  readonly scope: Construct;
  readonly site: DeclaredSite;
  readonly plan: WorkloadPlan;
  /** Its databases, users and grants so far, each in words: `the database orders`. */
  describeDeclarations(): string[];
}

/**
 * The settings that must be equal at both sites. A replica stops replaying if one of them is lower than on the primary:
 * https://www.postgresql.org/docs/17/hot-standby.html#HOT-STANDBY-ADMIN
 */
const SHARED_SETTINGS = [
  'max_connections',
  'max_locks_per_transaction',
  'max_prepared_transactions',
  'max_wal_senders',
  'max_worker_processes',
];

/** The clusters of two sites. It checks that each can take the place of the other. */
export class SiteClusters {
  private readonly bySite = new Map<string, SiteCluster>();

  /**
   * Registers the cluster of a site.
   * @throws if the site has a cluster already, or that of the other site can't have the same data
   */
  public add(cluster: SiteCluster): void {
    const { scope, site } = cluster;
    if (this.bySite.has(site.name)) {
      refuse({
        path: scope.node.path,
        what: 'site',
        problem: `${site.name} has a cluster already, so there would be two ${site.isPrimary ? 'primaries' : 'replicas with one folder'}`,
        change: `write site: sites.site('${site._otherSite.name}'), or declare other PostgresSites for another database`,
      });
    }
    const other = this.bySite.get(site._otherSite.name);
    if (other) checkCompatibleServers(cluster, other);
    this.bySite.set(site.name, cluster);
    addValidation(scope, () => this.validateAgainstOtherSite(scope.node.path, cluster));
  }

  private validateAgainstOtherSite(path: string, { site, describeDeclarations }: SiteCluster): string[] {
    const { name } = site._otherSite;
    const other = this.bySite.get(name);
    if (!other) {
      return [
        formatMessage({
          path,
          what: 'site',
          problem: `no cluster has the site ${name} of the same PostgresSites, so the program could have two primaries or none`,
          change: 'create PostgresSites once, and declare the clusters of both sites before you synthesize either app',
        }),
      ];
    }
    const otherDeclarations = new Set(other.describeDeclarations());
    const missing = describeDeclarations().filter((each) => !otherDeclarations.has(each));
    return missing.length === 0
      ? []
      : [
          formatMessage({
            path,
            what: 'site',
            problem: `${name} lacks ${missing.join(', ')}, so clients would fail after a promotion`,
            change:
              'declare databases, users and grants in one function for both sites; use addUser() and allowRead() or allowReadWrite() for a client that runs at only one',
          }),
        ];
  }
}

function checkCompatibleServers(cluster: SiteCluster, other: SiteCluster): void {
  const compare = (what: string, readValue: (plan: WorkloadPlan) => string, because: string) => {
    const [got, otherValue] = [readValue(cluster.plan), readValue(other.plan)];
    if (got === otherValue) return;
    refuse({
      path: cluster.scope.node.path,
      what,
      got,
      expected: `${otherValue} as at the site ${other.site.name}, because ${because}`,
      change: 'write the same at both sites',
    });
  };
  compare('version', ({ version }) => `PostgreSQL ${majorOf(version)}`, "another major version can't replay its WAL");
  compare('clusterName', ({ name }) => `'${name}'`, 'the folders in the stores have this name');
  const distribution = ({ components }: WorkloadPlan) => parseImageVariant(components[0].image).distribution;
  if (distribution(cluster.plan) && distribution(other.plan)) {
    compare('image', (plan) => `an image for ${distribution(plan)}`, 'another C library corrupts the copied indexes');
  }
  for (const setting of SHARED_SETTINGS) {
    compare(
      `config['${setting}']`,
      ({ components }) => components[0].settings![setting] ?? 'the default',
      'a replica with a lower value stops replaying the WAL',
    );
  }
  compare(
    'metrics',
    ({ monitoring }) => (monitoring ? 'metrics' : 'none'),
    'the delay of the replica is measured with commits that the exporter of the primary makes',
  );
  compare(
    'backup.drill',
    ({ backup }) => (backup?.drill ? 'a drill' : 'none'),
    'a drill measures the age of the data with heartbeats that the primary commits',
  );
}
