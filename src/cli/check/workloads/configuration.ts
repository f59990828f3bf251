import { rollsOutAutomatically } from './rollout';
import { changesTemplate, workloadsReading } from './workload';
import {
  objectKeyOf,
  groupKindOf,
  KubeObject,
  objectNameOf,
  formatObjectName,
} from '../../../core/manifests/kube-object';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';

/** The fields of a ConfigMap or a Secret that pods read. */
const DATA_FIELDS = ['data', 'binaryData', 'stringData'];

const JOB_KINDS = ['batch/CronJob', 'batch/Job'];

/** Returns the changed data of a ConfigMap or a Secret. */
export function configDataDifferences({ kind, before, after }: Change, remaining: Difference[]): Difference[] {
  return ['ConfigMap', 'Secret'].includes(kind) && before && after
    ? DATA_FIELDS.flatMap((field) => differencesUnder(remaining, [field]))
    : [];
}

const changesByKey = memoize((diff) =>
  groupByKeys(
    diff.changes.filter(({ after }) => after),
    ({ after }) => [objectKeyOf(after!)],
  ),
);

/**
 * Returns the existing workloads that read the object, separated by whether the same change restarts their pods. Jobs
 * are omitted, because each run reads the object again.
 */
export function readersByRestart(
  config: KubeObject,
  diff: ManifestDiff,
): { restarted: string[]; notRestarted: string[] } {
  const restarted: string[] = [];
  const others: string[] = [];
  for (const reader of workloadsReading(diff, config).filter((object) => !JOB_KINDS.includes(groupKindOf(object)))) {
    const [change] = changesByKey(diff).get(objectKeyOf(reader)) ?? [];
    if (change && !change.before) continue;
    (change && changesTemplate(change) && rollsOutAutomatically(reader) ? restarted : others).push(
      formatObjectName(objectNameOf(reader)),
    );
  }
  return { restarted: restarted.sort(), notRestarted: others.sort() };
}
