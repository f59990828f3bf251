import { externalCluster, OTHER_SITE_STORE } from './backups';
import { PairState, SitePairPlan, WorkloadPlan } from '../../../../core/plan';
import { SETUP_ROLE } from '../../identity';
import { BACKUP_STORE, STATE_ANNOTATION } from '../identity';

/*
 * The distributed topology, through the stores alone:
 * https://cloudnative-pg.io/docs/1.30/replica_cluster#distributed-topology
 */

export function siteAnnotations({ pair }: WorkloadPlan): Record<string, string> {
  return pair ? { [STATE_ANNOTATION]: pair.state } : {};
}

/** The fields of a Cluster that decide how it gets its first data. */
interface BootstrapFields {
  readonly bootstrap: object;
  readonly externalClusters?: object[];
}

/**
 * Adds the role of the site to the bootstrap fields of a single cluster. A site that was cloned from the other keeps
 * that bootstrap after its promotion, so it is never initialized empty: if it is lost and applied again, the plugin
 * refuses the clone, because the site's folder already contains WAL.
 */
export function withSiteRole(plan: WorkloadPlan, origin: BootstrapFields): object {
  const { pair } = plan;
  if (!pair) return origin;
  const { ownName, otherName, isPrimary, promotionToken } = pair;
  const isCloned = !plan.restore && !(isPrimary && pair.state === PairState.INITIAL);
  return {
    bootstrap: isCloned
      ? { recovery: { database: SETUP_ROLE, owner: SETUP_ROLE, source: otherName } }
      : origin.bootstrap,
    externalClusters: [
      ...(origin.externalClusters ?? []),
      externalCluster(plan, ownName, BACKUP_STORE, plan.name),
      externalCluster(plan, otherName, OTHER_SITE_STORE, plan.name),
    ],
    replica: {
      primary: isPrimary ? ownName : otherName,
      promotionToken,
      self: ownName,
      source: replicationSource(pair),
    },
  };
}

/** Returns the name of the site from whose store this one reads WAL. */
function replicationSource({ ownName, otherName, isPrimary, state, isOtherStoreLost }: SitePairPlan): string {
  // A promotion asks the source for several files, and waits for each answer.
  if (isOtherStoreLost) return ownName;
  // PostgreSQL refuses to start if it finds a timeline from which it has diverged, so the rows that only the lost site
  // has could not be read.
  if (state === PairState.FAILOVER && !isPrimary) return ownName;
  return otherName;
}

/**
 * Returns the managed roles, in which the setup role of a site names its password Secret `<cluster>-app`. Each site has
 * another password for that role. By default the operator applies it only when the Secret changes or the instance
 * starts. It applies the password of a managed role whenever the role has changed, as it has after a move to the other
 * site and back.
 */
export function withSetupPassword({ pair, name }: WorkloadPlan, roles: { readonly name: string }[]): object[] {
  return roles.map((role) =>
    pair && role.name === SETUP_ROLE ? { ...role, passwordSecret: { name: `${name}-app` } } : role,
  );
}
