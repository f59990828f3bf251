import { WorkloadPlan } from '../../../../core/plan';
import { NO_PRUNE_ANNOTATIONS } from '../../../../operators/vendor/no-prune';
import { Manifest } from '../../../../render/builtin/manifest';

/** Prevents GitOps tools from pruning the cluster, or an object that its pods need, if its storage is retained. */
export function withPruneProtection<Kind extends Manifest>(
  { components: [{ volumes = [] }] }: WorkloadPlan,
  manifest: Kind,
): Kind {
  if (!volumes.some(({ retain }) => retain)) return manifest;
  return {
    ...manifest,
    metadata: { ...manifest.metadata, annotations: { ...manifest.metadata?.annotations, ...NO_PRUNE_ANNOTATIONS } },
  };
}
