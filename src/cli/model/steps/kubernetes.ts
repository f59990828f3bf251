/*
 * The procedures that are the same for all systems, because they follow from volumes and StatefulSets.
 * Sources: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
 * https://kubernetes.io/docs/setup/best-practices/multiple-zones/#storage-access-for-zones
 */

import { PhasedSteps, Procedure, Situation } from '../../../support/model/procedure';
import { totalReplicas } from '../../../support/model/system';
import { TopologyLevel } from '../judge/scheduling-rules';

/** The clauses that keep pods apart, unless an operator has its own fields for that. */
const PLACEMENT_CLAUSES: Readonly<Record<TopologyLevel, RegExp>> = {
  node: /^require anti-affinity|^permit at most .* on one node|^keep the pods on different nodes$/,
  zone: /^spread the |^permit at most .* in one zone|spread them over the zones$| on nodes in \d+ zones$/,
};

export const KUBERNETES_PROCEDURES: readonly Procedure[] = [
  {
    clause: /^keep the data on a PVC|^mount (a|the) volume at |^use a folder with a fixed name/,
    replacesBecause: 'a restarted pod of this one starts empty',
  },
  { clause: /^use a storage class with network disks/, replacesBecause: 'a volume keeps its class and its node' },
  { clause: /^give each server its own PVC/, replacesBecause: 'new PVCs are empty' },
  {
    clause: /^remove the \w+ that pins/,
    when: ({ pools }) => pools.some(({ storage }) => storage.value === 'node'),
    replacesBecause: 'the data stays on that node',
  },
  {
    clause: /^set strategy\.type: Recreate/,
    steps: ({ clause }) => ({ prepare: [`${clause}, and remove strategy.rollingUpdate`] }),
  },
  { clause: /./, when: (situation) => keepsPodsApart(situation, 'zone'), steps: (one) => placementSteps(one, 'zone') },
  { clause: /./, when: (situation) => keepsPodsApart(situation, 'node'), steps: (one) => placementSteps(one, 'node') },
];

function keepsPodsApart({ clause, pools }: Situation, level: TopologyLevel): boolean {
  return PLACEMENT_CLAUSES[level].test(clause) || pools.some(({ scheduling }) => scheduling.advice?.[level] === clause);
}

/** Returns the steps for a new placement rule. It moves no volume, so it can leave a restarted pod without a node. */
function placementSteps({ clause, pools, events }: Situation, level: TopologyLevel): PhasedSteps {
  const bound = pools.filter(({ storage, isBoundToNode }) => isBoundToNode || storage.value === 'zone');
  if (bound.length === 0) return { placement: [clause] };
  if (totalReplicas(bound) === 1) return { placement: [`${clause}, before new pods get their volumes`] };
  if (level === 'node' && !bound.some(({ isBoundToNode }) => isBoundToNode)) {
    return { placement: ["provide a node for each pod in the zone of its volume, which the pod can't leave", clause] };
  }
  const pending = `a pod stays Pending if the rule forbids the ${level} of its volume`;
  if (events['volume-loss'].verdict !== 'serves') {
    return {
      placement: [
        `check the ${level}s of the volumes, because ${pending}; in that case, copy the data to a second system instead`,
        clause,
      ],
    };
  }
  return {
    placement: [
      `${clause}; ${pending}`,
      'replace each such member as after a lost disk, if the others have all its data, and wait until it has caught up',
    ],
  };
}
