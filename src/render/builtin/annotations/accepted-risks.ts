import { WorkloadPlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';
import { sortedJson } from '../content-hash';

/** The annotation that lists the accepted risks with their reasons. */
export const RISKS_ANNOTATION = 'cdk8s-data/accepted-risks';

/** The annotation that lists the versions and features that the library's tests don't cover. */
export const UNPROVEN_ANNOTATION = 'cdk8s-data/unproven';

/** The annotation with the plan's summary. */
const SUMMARY_ANNOTATION = 'cdk8s-data/summary';

/** Returns the annotations that tell a reviewer what can go wrong. */
export function riskAnnotations(plan: WorkloadPlan): Record<string, string> | undefined {
  const sorted = [...plan.acceptedRisks].sort((a, b) => (a.rule < b.rule ? -1 : 1));
  const annotations = withoutUndefined({
    ...(sorted.length > 0 && {
      [RISKS_ANNOTATION]: sortedJson(sorted.map(({ rule, reason, settings }) => ({ rule, reason, settings }))),
    }),
    [UNPROVEN_ANNOTATION]: plan.unproven,
    [SUMMARY_ANNOTATION]: plan.summary,
  });
  return Object.keys(annotations).length > 0 ? annotations : undefined;
}
