import { ChangeJudgement, ChangeRule } from './rule-definition';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { hasEphemeralData, serversOf } from '../servers/servers';
import { configDataDifferences } from '../workloads/configuration';
import { isHeld } from '../workloads/rollout';
import { templatePath, workloadsReading } from '../workloads/workload';

export const ON_DELETE: ChangeRule = {
  id: 'change/on-delete',
  class: ChangeClass.IN_PLACE,
  proves:
    'A changed template applies only to new pods if the workload uses OnDelete, a partition or a pause, or if it is a CronJob or a ReplicaSet. The same holds for the settings in the ConfigMap of a cluster with `holdRestarts`.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies ' +
    '(with OnDelete pods are not replaced automatically)',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (kind === 'ConfigMap') return judgeHeldSettings(change, remaining, diff);
    const path = templatePath(kind);
    if (!path || !before || !after) return [];
    const fields = differencesUnder(remaining, path);
    const losesData = fields.length > 0 && serversOf(before, diff.previous).some(hasEphemeralData);
    const warning = losesData ? '. No persistent volume holds the data, so save it first' : '';
    return fields.map((field) => ({ ...field, remedy: `${describeDelayedUpdate(after)}${warning}` }));
  },
};

/** Scripts and lists of users may take effect at once, so they are left to the rule for all ConfigMaps. */
const SETTINGS_FILES = /\.(cfg|conf|properties|xml|yaml)$/;

function judgeHeldSettings(change: Change, remaining: Difference[], diff: ManifestDiff): ChangeJudgement[] {
  const fields = configDataDifferences(change, remaining).filter(({ path }) => SETTINGS_FILES.test(path[1]));
  if (fields.length === 0 || !workloadsReading(diff, change.after!).some(isHeld)) return [];
  const remedy = 'it waits for the held restart, but a pod that is replaced earlier gets it';
  return fields.map((field) => ({ ...field, remedy }));
}

function describeDelayedUpdate(workload: KubeObject): string {
  const { kind, spec } = workload;
  if (isHeld(workload)) {
    return 'it waits until you write holdRestarts: false, but a pod that is replaced earlier gets it';
  }
  if (kind === 'CronJob') return 'its next run uses the new template';
  if (at(spec, 'paused') === true) return 'its pods get the new template when it is resumed';
  // a deleted pod below the partition comes back with the old template
  return at(spec, 'updateStrategy', 'rollingUpdate', 'partition') === undefined
    ? 'its pods keep the old template: delete them one by one, and wait each time'
    : 'its pods keep the old template: lower the partition in later changes';
}
