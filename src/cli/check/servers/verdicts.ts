/*
 * Compares the verdicts of `survives` for the previous and the new manifests.
 */

import { ServerEffect } from './effects';
import { hasEphemeralData, inventoryOf, serversOf } from './servers';
import { SERVERS } from '../../../catalogue/systems';
import { Effect } from '../../../core/changes/known-kind';
import {
  formatObjectName,
  KubeObject,
  labelOf,
  objectKeyOf,
  ObjectName,
  objectNameOf,
} from '../../../core/manifests/kube-object';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { System, totalReplicas } from '../../../support/model/system';
import { Judgement } from '../../../support/model/verdict';
import { kindAndName } from '../../../support/model/words';
import { isWorseVerdict } from '../../model/judge/explain';
import { EVENTS, SystemReport, VERDICT_LABELS } from '../../model/report';
import { prepareSurvey } from '../../model/survey';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { dataSignOfChange } from '../risk/touched-data';

/** The data systems among objects. Each is judged at its first use. */
export const surveyOf = memoize((objects: readonly KubeObject[]) => {
  const { systems, podSets, judge } = prepareSurvey(inventoryOf(objects));
  return {
    systems,
    podSets,
    judge: memoize<SystemReport, System>(judge),
    systemsByObject: groupByKeys(systems, (system) => system.objects.map(objectKeyOf)),
  };
});

/**
 * Returns an effect for each verdict that gets worse, and for each new system that loses its data at a restart.
 * @param stopped the objects with a failing finding. Their change does not fail a second time for its verdicts
 */
export function worseVerdicts(diff: ManifestDiff, stopped: readonly ObjectName[]): ServerEffect[] {
  const changes = diff.changes.filter((change) => dataSignOfChange(change, diff) !== 'none');
  const namespaces = new Set(changes.map(({ name }) => name.namespace));
  if (namespaces.size === 0) return [];
  const [before, after] = [diff.previous, diff.next].map(surveyOf);
  const stoppedByNamespace = groupByKeys(stopped, ({ namespace = '' }) => [namespace]);
  const stoppedNames = new Set(stopped.map(formatObjectName));
  return after.systems
    .flatMap((found) => separateAdded(found, diff))
    .flatMap((system) => {
      const { namespace } = objectNameOf(system.objects[0]);
      const previous = findPreviousSystem(system, before.systemsByObject);
      if (!previous) {
        return stoppedNames.has(formatObjectName(objectNameOf(system.objects[0])))
          ? []
          : addedSystemEffects(system, diff);
      }
      if (!(namespaces.has(namespace) || namespaces.has(undefined))) return [];
      // a failover to a new replica may lose the last writes, where a single server was only unavailable
      const addsMembers = totalReplicas(system.pools) > totalReplicas(previous.pools);
      return EVENTS.flatMap((event): ServerEffect[] => {
        const [was, is] = [before.judge(previous), after.judge(system)].map(({ events }) => events[event]);
        // a verdict that was not known can't be shown to get worse
        if (was.verdict === 'unknown' || !isWorseVerdict(is.verdict, was.verdict)) return [];
        const isStopped = stoppedByNamespace.get(namespace ?? '')?.some((name) => decidesVerdict(name, system, is));
        const fails = is.verdict === 'loses-data' && !addsMembers && !isStopped;
        return [
          {
            object: system.objects[0],
            path: ['survives', event],
            was: VERDICT_LABELS[was.verdict],
            is: VERDICT_LABELS[is.verdict],
            effect: fails ? Effect.DURABILITY_LOWERED : Effect.SURVIVES_LESS,
            remedy: `${is.reason}. Undo the change, follow the advice of survives, or let this rule through if you accept that`,
          },
        ];
      });
    });
}

/** Equal labels join independent databases into one system. An added one changes no verdict of the others. */
function separateAdded(system: System, { previous }: ManifestDiff): System[] {
  const databases = system.conditions.flatMap((one) => ('standsAlone' in one && one.standsAlone ? [one] : []));
  const added = databases.filter(({ pools }) => !pools.some(({ source }) => findCounterpart(source, previous)));
  const areShards = system.pools.some(({ role }) => role === 'router');
  if (areShards || added.length === 0 || added.length === databases.length) return [system];
  const addedPools = new Set(added.flatMap(({ pools }) => pools));
  const addedObjects = new Set([...addedPools].map(({ source }) => source));
  const addedConditions = new Set<unknown>(added);
  return [
    {
      ...system,
      objects: system.objects.filter((object) => !addedObjects.has(object)),
      pools: system.pools.filter((pool) => !addedPools.has(pool)),
      conditions: system.conditions.filter((condition) => !addedConditions.has(condition)),
    },
    ...added.map((condition) => ({
      ...system,
      objects: condition.pools.map(({ source }) => source),
      pools: condition.pools,
      conditions: [condition],
    })),
  ];
}

/** Returns the verdicts of a new system that this library did not render. Synthesis has checked the others. */
export function judgeAddedSystem(object: KubeObject, diff: ManifestDiff): SystemReport | undefined {
  const { systemsByObject, judge } = surveyOf(diff.next);
  const system = (systemsByObject.get(objectKeyOf(object)) ?? [])
    .flatMap((found) => separateAdded(found, diff))
    .find(({ objects }) => objects[0] === object);
  const isNew = system && !system.objects.some((one) => findCounterpart(one, diff.previous));
  return isNew && !isLibraryObject(object) ? judge(system) : undefined;
}

/** A cache without a volume is meant to start empty. */
function addedSystemEffects({ objects, family }: System, diff: ManifestDiff): ServerEffect[] {
  const restart = judgeAddedSystem(objects[0], diff)?.events['rolling-restart'];
  const mayBeCache = SERVERS.get(family)?.model.data.mayBeCache === true;
  const isCache = mayBeCache && !objects.flatMap((one) => serversOf(one, diff.next)).some(hasEphemeralData);
  if (restart?.verdict !== 'loses-data' || isCache) return [];
  return [
    {
      object: objects[0],
      path: ['survives', 'rolling-restart'],
      is: VERDICT_LABELS[restart.verdict],
      effect: Effect.DURABILITY_LOWERED,
      remedy: `${restart.reason}: ${restart.change ?? 'follow the advice of survives'}, or let this rule through if the data is not needed`,
    },
  ];
}

/** Finds the system with one of the same objects. A custom resource may have several, which differ in their names. */
function findPreviousSystem(system: System, previous: ReadonlyMap<string, System[]>): System | undefined {
  const candidates = system.objects
    .flatMap((object) => previous.get(objectKeyOf(object)) ?? [])
    .filter(({ engine }) => engine === system.engine);
  return (
    candidates.find(({ name }) => name === system.name) ?? (new Set(candidates).size === 1 ? candidates[0] : undefined)
  );
}

/** Whether an object is part of the system, has a deciding field, or is declared in the system, like a topic. */
function decidesVerdict({ kind, name }: ObjectName, { objects }: System, { fields }: Judgement): boolean {
  const related = [...objects.map(kindAndName), ...fields.map(({ object }) => object)];
  return related.includes(`${kind}/${name}`) || name.split('/')[0] === labelOf(objects[0], INSTANCE_LABEL);
}
