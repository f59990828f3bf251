import type * as k8s from '../../../core/manifests/k8s';
import { ClaimAccess, WorkloadPlan } from '../../../core/plan';
import { crossRunMetadata } from '../manifest';
import { byteQuantity } from '../quantity';

const ACCESS_MODES = {
  [ClaimAccess.ONE_NODE]: 'ReadWriteOnce',
  [ClaimAccess.MANY_NODES]: 'ReadWriteMany',
  [ClaimAccess.MANY_READERS]: 'ReadOnlyMany',
} as const;

/** Renders the shared claims that the library creates. */
export function sharedClaims(plan: WorkloadPlan): k8s.PersistentVolumeClaim[] {
  return (plan.claims ?? [])
    .filter((claim) => claim.bytes !== undefined)
    .map((claim): k8s.PersistentVolumeClaim => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: crossRunMetadata(plan, claim.name),
      spec: {
        accessModes: [ACCESS_MODES[claim.access]],
        resources: { requests: { storage: byteQuantity(claim.bytes!) } },
        storageClassName: claim.storageClass ?? plan.site.storageClass,
        volumeMode: 'Filesystem',
      },
    }));
}
