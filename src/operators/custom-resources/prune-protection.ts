import { WorkloadPlan } from '../../core/plan';
import { Manifest } from '../../render/builtin/manifest';
import { KEEP_ANNOTATIONS } from '../vendor/no-prune';

/** Whether the data of a cluster outlives its declaration. A quorum that holds only metadata doesn't count. */
export function retainsData({ components, groups }: WorkloadPlan): boolean {
  const holders = groups.filter(({ holdsState, votes }) => holdsState && !votes).flatMap((group) => group.components);
  return components
    .filter(({ name }) => holders.includes(name))
    .some(({ volumes = [] }) => volumes.some(({ persistent, retain = true }) => persistent && retain));
}

/** Returns an object that Argo CD, Flux and Helm keep when it is removed from the manifests, if it is protected. */
export function withPruneProtection<Kind extends Manifest>(
  isProtected: boolean,
  manifest: Kind,
  annotations = KEEP_ANNOTATIONS,
): Kind {
  if (!isProtected) return manifest;
  return {
    ...manifest,
    metadata: { ...manifest.metadata, annotations: { ...manifest.metadata?.annotations, ...annotations } },
  };
}
