import { each, RuleDefinition } from './rule-definition';
import { Domain, Failure } from '../../plan';
import { fix } from '../fix';
import { hardPlacementLimit } from '../loss';

export const STORAGE_TOPOLOGY: RuleDefinition = {
  id: 'storage/topology',
  proves:
    "If pods are placed by zone, each volume is created in the zone of its pod. A volume that is created earlier can be in a zone where the pod can't run.",
  source:
    'Kubernetes, Storage Classes, Volume binding mode: https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode ' +
    '(with immediate binding, "unschedulable Pods")',
  checks: [
    each(({ components }) => components.filter(({ volumes = [] }) => volumes.some(({ persistent }) => persistent)), {
      appliesTo: (component, { guarantees }) =>
        guarantees.survives === Failure.ZONE || hardPlacementLimit(component, Domain.ZONE) !== undefined,
      isMet: (_, { site }) => site.volumesFollowPods,
      problem: ({ name }) =>
        `the volumes of the ${name} pods are created before the pods are scheduled, so they may be in the wrong zone`,
      inPlatform: () => [
        fix`use a storage class with volumeBindingMode: WaitForFirstConsumer, and write volumesFollowPods: true on the platform`,
      ],
    }),
  ],
};
