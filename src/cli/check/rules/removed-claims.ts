import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { at } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { pathOf } from '../path';
import { claimTemplatesOf } from '../workload';

const TEMPLATES = pathOf('spec.volumeClaimTemplates');

export const REMOVED_CLAIMS: RuleDefinition = {
  id: 'change/removed-claims',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A StatefulSet keeps its volume claim templates and their names, as do the members of an operator with their volumes. Otherwise the pods would start without their data.',
  source:
    'Kubernetes, StatefulSets, Stable Storage: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-storage ' +
    '(a PVC is found by `<template>-<pod>`)',
  judge: (change, open, world) => {
    const { kind, before, after } = change;
    if (kind !== 'apps/StatefulSet') return having(Effect.VOLUME_GONE, change, open, world);
    if (!before || !after || under(open, TEMPLATES).length === 0) return [];
    const [was, is] = [before, after].map((one) =>
      claimTemplatesOf(one)
        .map((claim) => at(claim, 'metadata', 'name'))
        .filter((name) => name !== undefined),
    );
    const gone = was.filter((name) => !is.includes(name));
    const come = is.filter((name) => !was.includes(name));
    if (gone.length === 0) return [];
    const then = come.length > 0 ? `, and the volumes with the name ${come.join(', ')} are empty` : '';
    return [
      {
        path: TEMPLATES,
        was,
        is: is.length > 0 ? is : undefined,
        todo:
          `pods can no longer find ${gone.map((name) => `${name}-<pod>`).join(', ')}${then}. Keep the name; to move to another volume, ` +
          'let the system copy its data to new members first. Kubernetes only accepts the change if the StatefulSet is deleted and created again',
      },
    ];
  },
};
