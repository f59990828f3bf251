import { ChangeRule } from './rule-definition';
import { at } from '../../../core/manifests/value';
import { differencesUnder } from '../diff/change';
import { ChangeClass } from '../risk/change-class';
import { templatePath } from '../workloads/workload';

export const ON_DELETE: ChangeRule = {
  id: 'change/on-delete',
  class: ChangeClass.IN_PLACE,
  proves:
    'A changed template applies only to new pods if the workload uses OnDelete, a partition or a pause, or if it is a CronJob or a ReplicaSet.',
  source:
    'Kubernetes, StatefulSets, Update strategies: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies ' +
    '(with OnDelete pods are not replaced automatically)',
  judge: ({ kind, before, after }, remaining) => {
    const path = templatePath(kind);
    if (!path || !before || !after) return [];
    return differencesUnder(remaining, path).map((field) => ({
      ...field,
      remedy: describeDelayedUpdate(kind, at(after, 'spec', 'paused') === true),
    }));
  },
};

function describeDelayedUpdate(kind: string, paused: boolean): string {
  if (kind === 'batch/CronJob') return 'its next run uses the new template';
  return paused
    ? 'its pods get the new template when it is resumed'
    : 'its pods keep the old template: delete them one by one, and wait each time';
}
