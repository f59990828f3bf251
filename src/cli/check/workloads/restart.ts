/*
 * Decides whether a changed field restarts pods, and whether clients notice that.
 */

import { isHeld, rollsOutAutomatically } from './rollout';
import { ordinalsOf, templatePath } from './workload';
import { findConstructOf } from '../../../catalogue/systems';
import { Effect } from '../../../core/changes/known-kind';
import { groupKindOf, KubeObject, objectKeyOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { System } from '../../../support/model/system';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { isUnder, Path } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { surveyOf } from '../servers/verdicts';
import { consequencesAt } from '../systems/known-kinds';

/** `rolling`: the workload serves meanwhile. `downtime`: it does not. `held`: the restart waits for a later change. */
export type Restart = 'rolling' | 'downtime' | 'held';

/**
 * Returns the restart that a changed field causes, also if its rule reports something worse. Changed ConfigMaps and
 * Secrets have none, because it belongs to the workloads that read them.
 */
export function findRestart(
  change: Change,
  path: Path,
  ruleClass: ChangeClass,
  diff: ManifestDiff,
): Restart | undefined {
  const { kind, before, after } = change;
  if (!before || !after || ['ConfigMap', 'Secret'].includes(kind)) return undefined;
  const byOperator = consequencesAt(Effect.RESTARTED, change, path, diff);
  const template = kind.startsWith('apps/') ? templatePath(kind) : undefined;
  const isInTemplate = template !== undefined && isUnder(path, template);
  if (ruleClass !== ChangeClass.ROLLING_RESTART && byOperator.length === 0 && !isInTemplate) return undefined;
  if (template) {
    if (ordinalsOf(before).count === 0) return undefined;
    if (ordinalsOf(after).count === 0) return 'downtime';
    if (!rollsOutAutomatically(after)) return isHeld(after) ? 'held' : undefined;
  }
  const hasDowntime =
    byOperator.some(({ stopsWork }) => stopsWork) ||
    (isLibraryObject(after) && findConstructOf(after)?.isStoppedByRestart === true) ||
    (pausesSystem(before, diff) ?? stopsAllPods(before, after));
  return hasDowntime ? 'downtime' : 'rolling';
}

function stopsAllPods(before: KubeObject, after: KubeObject): boolean {
  const isSingle = ordinalsOf(before).count === 1;
  switch (groupKindOf(after)) {
    case 'Pod':
      return true;
    case 'apps/StatefulSet':
      return isSingle;
    case 'apps/Deployment': {
      const { type, rollingUpdate } = at(after, 'spec', 'strategy') ?? {};
      const maxUnavailable = at(rollingUpdate, 'maxUnavailable');
      // By default a new pod starts first, unless maxSurge is 0.
      const stopsFirst = [0, '0%'].includes(at(rollingUpdate, 'maxSurge')) || maxUnavailable >= 1;
      return type === 'Recreate' || maxUnavailable === '100%' || (isSingle && stopsFirst);
    }
    default:
      return false;
  }
}

/** The systems by their objects, and by the further resources that define their members, such as node pools. */
const systemsByPart = memoize((all: readonly KubeObject[]) =>
  groupByKeys(surveyOf(all).systems, ({ objects, pools }) =>
    [...objects, ...pools.map(({ source }) => source)].map(objectKeyOf),
  ),
);

/**
 * Whether the object has members of a data system that does not serve during its rolling restart. Undefined if the
 * model has no verdict on them.
 */
function pausesSystem(object: KubeObject, { previous }: ManifestDiff): boolean | undefined {
  const { judge } = surveyOf(previous);
  const key = objectKeyOf(object);
  const verdicts = (systemsByPart(previous).get(key) ?? [])
    .filter((system) => !hasOnlyProxies(system, key))
    .map((system) => judge(system).events['rolling-restart'].verdict)
    .filter((verdict) => verdict !== 'unknown');
  return verdicts.length === 0 ? undefined : verdicts.some((verdict) => verdict !== 'serves');
}

function hasOnlyProxies({ pools }: System, objectKey: string): boolean {
  const own = pools.filter(({ source }) => objectKeyOf(source) === objectKey);
  return own.length > 0 && own.every(({ role }) => role === 'proxy');
}
