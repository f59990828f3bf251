import { Consequence, Effect } from '../../../../core/changes/known-kind';
import { annotationOf, KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, mapOf } from '../../../../core/manifests/value';
import { PairState } from '../../../../core/plan';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { readDemotionToken } from '../../sites/demotion-token';
import { STATE_ANNOTATION } from '../render/sites';

/* The effects of changes to the role of a Cluster. Sources: docs/src/replica_cluster.md, and verifyPromotionToken in internal/management/controller. */

const TOKEN = 'replica.promotionToken';
const CLONE_AGAIN = 'clone it again, as docs/postgresql/two-sites.md describes';
const PLANNED_MOVE =
  'apply PostgresPrimary.demoted() first, and then PostgresPrimary.promoted() with the token of the demoted site';

/** Whether a Cluster follows another one: IsReplica in api/v1/cluster_funcs.go. */
export function isReplica(cluster: KubeObject): boolean {
  const replica = at(cluster, 'spec', 'replica');
  if (!replica) return false;
  const { enabled, self, primary } = mapOf(replica);
  return typeof enabled === 'boolean' ? enabled : (self || nameOf(cluster).name) !== primary;
}

/** Undefined for a single cluster, and for one that this library has not rendered. */
function stateOf(cluster: KubeObject): string | undefined {
  return annotationOf(cluster, STATE_ANNOTATION);
}

export function sites(change: SpecChange): Consequence[] {
  const [was, is] = [change.before, change.after].map(isReplica);
  const ofRole = roleConsequences(change, was, is);
  const isPaired = stateOf(change.before) !== undefined || stateOf(change.after) !== undefined;
  return [
    ...ofRole,
    ...(isPaired ? change.has(Effect.CONTENTS, 'externalClusters', 'the operator applies it without a restart') : []),
  ];
}

function roleConsequences(change: SpecChange, wasReplica: boolean, willBeReplica: boolean): Consequence[] {
  if (wasReplica === willBeReplica) return sameRole(change);
  return willBeReplica ? demotion(change) : promotion(change);
}

function promotion(change: SpecChange): Consequence[] {
  const effect = (of: Effect, todo: string) => change.has(of, 'replica', todo);
  const [before, after] = [change.before, change.after].map(stateOf);
  if (before === PairState.FAILOVER) {
    return effect(
      Effect.PROMOTED,
      `this site was lost, and lacks all commits since the failover: first ${CLONE_AGAIN}`,
    );
  }
  if (after === PairState.FAILOVER) {
    return effect(
      Effect.RESTARTED,
      'a declared failover: the commits that this site has not received are lost. Keep clients away from the other site, which must be cloned again',
    );
  }
  if (!change.values(TOKEN)[1]) {
    return effect(
      Effect.PROMOTED,
      'without the token of the old primary, this site starts to accept writes at once, lacks its last commits, and both sites may be primaries: ' +
        `${before === undefined ? 'demote the old primary first, and copy its status.demotionToken to promotionToken' : PLANNED_MOVE}. ` +
        `If the primary is lost, ${before === undefined ? 'let this rule through' : 'write PostgresPrimary.failover()'}`,
    );
  }
  return before === undefined || before === PairState.DEMOTED
    ? effect(
        Effect.RESTARTED,
        'this site accepts writes when it has replayed the WAL up to the token; its instances restart. ' +
          `${originOf(change.values(TOKEN)[1])}: with that of an earlier move, as after a revert, no site accepts writes`,
      )
    : effect(
        Effect.PROMOTED,
        `the other site is still the primary, so the token is that of an earlier move: ${PLANNED_MOVE}`,
      );
}

/** Two commits don't show whether a token was used before, but its time shows that to the reviewer. */
function originOf(token: unknown): string {
  const time = readDemotionToken(token)?.timeOfLatestCheckpoint;
  return time
    ? `The token is from a demotion on ${time}, which must be the current one`
    : 'The token must be the current status.demotionToken of the other site';
}

function demotion(change: SpecChange): Consequence[] {
  const effect = (of: Effect, todo: string) => change.has(of, 'replica', todo);
  const [before, after] = [change.before, change.after].map(stateOf);
  if (before === undefined && after !== undefined) {
    return effect(
      Effect.PROMOTED,
      `this cluster has the data, but would become the replica of a new site: write PostgresPrimary.at('${change.values('replica.self')[1]}') first`,
    );
  }
  switch (after) {
    case PairState.INITIAL:
    case PairState.PROMOTED:
      return effect(
        Effect.PROMOTED,
        `the other site is promoted in the same change, before it has the last commits of this one: ${PLANNED_MOVE}`,
      );
    case PairState.FAILOVER:
      return effect(
        Effect.RESTARTED,
        "this site stops accepting writes. It keeps its data, but can't follow the promoted site until it is cloned again",
      );
    default:
      return effect(
        Effect.RESTARTED,
        'all instances stop, and return read-only. No site accepts writes until one is promoted with status.demotionToken',
      );
  }
}

function sameRole(change: SpecChange): Consequence[] {
  if (change.values(TOKEN)[1] && change.differs(TOKEN)) {
    return change.has(
      Effect.IGNORED,
      'replica',
      'this site is the primary already, and the operator stops managing a cluster that does not match its token: keep the old value',
    );
  }
  if (
    isReplica(change.before) &&
    stateOf(change.before) === PairState.FAILOVER &&
    stateOf(change.after) !== PairState.FAILOVER
  ) {
    return change.has(
      Effect.UNPREPARED,
      'replica',
      `this site has diverged in the failover, and does not start as a replica of the other: ${CLONE_AGAIN}, and let this rule through`,
    );
  }
  if (isReplica(change.before) && failsOverToPrimary(change)) {
    return change.has(
      Effect.PROMOTED,
      'replica',
      'PostgresPrimary.failover() names the site that is the primary already, so this replica stops following it: ' +
        `write PostgresPrimary.failover('${change.values('replica.self')[1]}') if the primary is lost`,
    );
  }
  return change.values('replica').includes(undefined)
    ? change.has(
        Effect.RESTARTED,
        'replica',
        'the role of this cluster stays. Its instances restart if the store of the other site needs other variables or certificates',
      )
    : change.has(Effect.CONTENTS, 'replica', 'the role of this site stays');
}

function failsOverToPrimary({ before, after }: SpecChange): boolean {
  const hadPrimary = stateOf(before) === PairState.INITIAL || stateOf(before) === PairState.PROMOTED;
  return hadPrimary && stateOf(after) === PairState.FAILOVER;
}

/** Whether `bootstrap` only follows the role of a site. A `restore` that is added to a primary does not. */
export function isBootstrapOfRole({ before, after }: SpecChange): boolean {
  return (
    isClone(after) || (isClone(before) && (isReplica(before) || at(after, 'spec', 'bootstrap', 'initdb') !== undefined))
  );
}

function isClone(cluster: KubeObject): boolean {
  const source = at(cluster, 'spec', 'bootstrap', 'recovery', 'source');
  return stateOf(cluster) !== undefined && source !== undefined && source !== 'restore';
}
