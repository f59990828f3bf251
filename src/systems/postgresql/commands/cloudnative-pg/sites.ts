import { Consequence, Effect } from '../../../../core/changes/known-kind';
import { annotationOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, asMap } from '../../../../core/manifests/value';
import { PairState } from '../../../../core/plan';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { STATE_ANNOTATION } from '../../cloudnative-pg/identity';
import { parseDemotionToken } from '../../sites/demotion-token';

/*
 * The effects of changes to the role of a Cluster. Sources: docs/src/replica_cluster.md, and verifyPromotionToken in
 * internal/management/controller.
 */

const TOKEN_FIELD = 'replica.promotionToken';
const CLONE_AGAIN_REMEDY = 'clone it again, as docs/postgresql/two-sites.md describes';
const SWITCHOVER_REMEDY =
  'apply PostgresPrimary.demoted() first, and then PostgresPrimary.promoted() with the token of the demoted site';

/** Whether a Cluster follows another one: IsReplica in api/v1/cluster_funcs.go. */
export function isReplica(cluster: KubeObject): boolean {
  const replica = at(cluster, 'spec', 'replica');
  if (!replica) return false;
  const { enabled, self, primary } = asMap(replica);
  return typeof enabled === 'boolean' ? enabled : (self || objectNameOf(cluster).name) !== primary;
}

/**
 * Returns the `PairState` in the annotation of a Cluster. Undefined for a single cluster, and for one that this library
 * has not rendered.
 */
function findPairState(cluster: KubeObject): string | undefined {
  return annotationOf(cluster, STATE_ANNOTATION);
}

export function siteConsequences(change: SpecChange): Consequence[] {
  const [wasReplica, willBeReplica] = [change.before, change.after].map(isReplica);
  const consequences = roleConsequences(change, wasReplica, willBeReplica);
  const isPaired = findPairState(change.before) !== undefined || findPairState(change.after) !== undefined;
  return [
    ...consequences,
    ...(isPaired
      ? change.effectIfChanged(Effect.CONTENTS_CHANGED, 'externalClusters', 'the operator applies it without a restart')
      : []),
  ];
}

function roleConsequences(change: SpecChange, wasReplica: boolean, willBeReplica: boolean): Consequence[] {
  if (wasReplica === willBeReplica) return sameRoleConsequences(change);
  return willBeReplica ? demotionConsequences(change) : promotionConsequences(change);
}

function promotionConsequences(change: SpecChange): Consequence[] {
  const consequence = (effect: Effect, remedy: string) => change.effectIfChanged(effect, 'replica', remedy);
  const [before, after] = [change.before, change.after].map(findPairState);
  if (before === PairState.FAILOVER) {
    return consequence(
      Effect.PROMOTED,
      `this site was lost, and lacks all commits since the failover: first ${CLONE_AGAIN_REMEDY}`,
    );
  }
  if (after === PairState.FAILOVER) {
    return consequence(
      Effect.RESTARTED,
      'a declared failover: the commits that this site has not received are lost. Keep clients away from the other site, which must be cloned again',
    );
  }
  if (!change.values(TOKEN_FIELD)[1]) {
    return consequence(
      Effect.PROMOTED,
      'without the token of the old primary, this site starts to accept writes at once, lacks its last commits, and both sites may be primaries: ' +
        `${before === undefined ? 'demote the old primary first, and copy its status.demotionToken to promotionToken' : SWITCHOVER_REMEDY}. ` +
        `If the primary is lost, ${before === undefined ? 'let this rule through' : 'write PostgresPrimary.failover()'}`,
    );
  }
  return before === undefined || before === PairState.DEMOTED
    ? consequence(
        Effect.RESTARTED,
        'this site accepts writes when it has replayed the WAL up to the token; its instances restart. ' +
          `${describeTokenOrigin(change.values(TOKEN_FIELD)[1])}: with that of an earlier move, as after a revert, no site accepts writes`,
      )
    : consequence(
        Effect.PROMOTED,
        `the other site is still the primary, so the token is that of an earlier move: ${SWITCHOVER_REMEDY}`,
      );
}

/**
 * Returns a sentence with the time of the demotion that issued a token. The reviewer needs it, because a comparison of
 * two commits can't show whether a token was used before.
 */
function describeTokenOrigin(token: unknown): string {
  const time = parseDemotionToken(token)?.timeOfLatestCheckpoint;
  return time
    ? `The token is from a demotion on ${time}, which must be the current one`
    : 'The token must be the current status.demotionToken of the other site';
}

function demotionConsequences(change: SpecChange): Consequence[] {
  const consequence = (effect: Effect, remedy: string) => change.effectIfChanged(effect, 'replica', remedy);
  const [before, after] = [change.before, change.after].map(findPairState);
  if (before === undefined && after !== undefined) {
    return consequence(
      Effect.PROMOTED,
      `this cluster has the data, but would become the replica of a new site: write PostgresPrimary.at('${change.values('replica.self')[1]}') first`,
    );
  }
  switch (after) {
    case PairState.INITIAL:
    case PairState.PROMOTED:
      return consequence(
        Effect.PROMOTED,
        `the other site is promoted in the same change, before it has the last commits of this one: ${SWITCHOVER_REMEDY}`,
      );
    case PairState.FAILOVER:
      return consequence(
        Effect.RESTARTED,
        "this site stops accepting writes. It keeps its data, but can't follow the promoted site until it is cloned again",
      );
    default:
      return consequence(
        Effect.RESTARTED,
        'all instances stop, and return read-only. No site accepts writes until one is promoted with status.demotionToken',
      );
  }
}

function sameRoleConsequences(change: SpecChange): Consequence[] {
  if (change.values(TOKEN_FIELD)[1] && change.differs(TOKEN_FIELD)) {
    return change.effectIfChanged(
      Effect.IGNORED,
      'replica',
      'this site is the primary already, and the operator stops managing a cluster that does not match its token: keep the old value',
    );
  }
  if (
    isReplica(change.before) &&
    findPairState(change.before) === PairState.FAILOVER &&
    findPairState(change.after) !== PairState.FAILOVER
  ) {
    return change.effectIfChanged(
      Effect.PREREQUISITE_MISSING,
      'replica',
      `this site has diverged in the failover, and does not start as a replica of the other: ${CLONE_AGAIN_REMEDY}, and let this rule through`,
    );
  }
  if (isReplica(change.before) && failsOverToPrimary(change)) {
    return change.effectIfChanged(
      Effect.PROMOTED,
      'replica',
      'PostgresPrimary.failover() names the site that is the primary already, so this replica stops following it: ' +
        `write PostgresPrimary.failover('${change.values('replica.self')[1]}') if the primary is lost`,
    );
  }
  return change.values('replica').includes(undefined)
    ? change.effectIfChanged(
        Effect.RESTARTED,
        'replica',
        'the role of this cluster stays. Its instances restart if the store of the other site needs other variables or certificates',
      )
    : change.effectIfChanged(Effect.CONTENTS_CHANGED, 'replica', 'the role of this site stays');
}

/**
 * Whether a failover is declared for a pair that had a primary. If the replica keeps its role, that failover names the
 * current primary.
 */
function failsOverToPrimary({ before, after }: SpecChange): boolean {
  const hadPrimary = findPairState(before) === PairState.INITIAL || findPairState(before) === PairState.PROMOTED;
  return hadPrimary && findPairState(after) === PairState.FAILOVER;
}

/**
 * Whether a change of `bootstrap` only results from the role of the site. That is not so for a `restore` that is added
 * to a primary.
 */
export function isBootstrapSetBySiteRole({ before, after }: SpecChange): boolean {
  return (
    isCloneOfOtherSite(after) ||
    (isCloneOfOtherSite(before) && (isReplica(before) || at(after, 'spec', 'bootstrap', 'initdb') !== undefined))
  );
}

function isCloneOfOtherSite(cluster: KubeObject): boolean {
  const source = at(cluster, 'spec', 'bootstrap', 'recovery', 'source');
  return findPairState(cluster) !== undefined && source !== undefined && source !== 'restore';
}
