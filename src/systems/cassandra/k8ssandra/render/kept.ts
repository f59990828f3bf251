import { WorkloadPlan } from '../../../../core/plan';
import { KEPT } from '../../../../operators/vendor/keep';
import { Manifest } from '../../../../render/builtin/manifest';

/** Prevents GitOps tools from pruning the cluster, or an object that its pods need, if its storage is retained. */
export function kept<Kind extends Manifest>({ components: [{ volumes = [] }] }: WorkloadPlan, manifest: Kind): Kind {
  if (!volumes.some(({ retain }) => retain)) return manifest;
  return {
    ...manifest,
    metadata: { ...manifest.metadata, annotations: { ...manifest.metadata?.annotations, ...KEPT } },
  };
}
