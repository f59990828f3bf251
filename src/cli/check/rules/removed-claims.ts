import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { at } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';
import { describeOrphaningSteps } from '../workloads/recreation';

const TEMPLATES_PATH = parseFieldPath('spec.volumeClaimTemplates');

export const REMOVED_CLAIMS: ChangeRule = {
  id: 'change/removed-claims',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A StatefulSet keeps its volume claim templates and their names, as do the members of an operator with their volumes. Otherwise the pods would start without their data.',
  source:
    'Kubernetes, StatefulSets, Stable Storage: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage ' +
    '(a PVC is found by `<template>-<pod>`)',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (kind !== 'apps/StatefulSet') return judgementsWithEffect(Effect.VOLUME_REMOVED, change, remaining, diff);
    if (!before || !after || differencesUnder(remaining, TEMPLATES_PATH).length === 0) return [];
    const [previous, next] = [before, after].map((one) =>
      claimTemplatesOf(one)
        .map((claim) => at(claim, 'metadata', 'name'))
        .filter((name) => name !== undefined),
    );
    const removed = previous.filter((name) => !next.includes(name));
    const added = next.filter((name) => !previous.includes(name));
    if (removed.length === 0) return [];
    const emptyVolumesNote = added.length > 0 ? `, and the volumes with the name ${added.join(', ')} are empty` : '';
    return [
      {
        path: TEMPLATES_PATH,
        was: previous,
        is: next.length > 0 ? next : undefined,
        remedy:
          `pods can no longer find ${removed.map((name) => `${name}-<pod>`).join(', ')}${emptyVolumesNote}. Keep the name; to move to another volume, ` +
          'let the system copy its data to new members first. ' +
          `If the data is not needed, ${describeOrphaningSteps(before)}`,
      },
    ];
  },
};
