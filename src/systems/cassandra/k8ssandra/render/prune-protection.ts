import { WorkloadPlan } from '../../../../core/plan';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { NO_PRUNE_ANNOTATIONS } from '../../../../operators/vendor/no-prune';
import { Manifest } from '../../../../render/builtin/manifest';

/** Prevents GitOps tools from pruning the cluster, or an object that its pods need, if its storage is retained. */
export function withClusterProtection<Kind extends Manifest>(plan: WorkloadPlan, manifest: Kind): Kind {
  return withPruneProtection(retainsData(plan), manifest, NO_PRUNE_ANNOTATIONS);
}
