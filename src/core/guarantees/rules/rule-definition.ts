import { WorkloadPlan } from '../../plan';
import { Fix } from '../fix';

/**
 * A violation of a rule. Its fixes are listed by the place where they are made, because only some places apply to a
 * construct. Each must remove the violation alone. A rule names no weaker guarantees, replicas or zones:
 * `alternatives.ts` tries those.
 */
export interface RuleViolation {
  /**
   * The problem as one sentence with the numbers. It speaks of pods and props, because users don't see the groups of a
   * plan.
   */
  readonly problem: string;
  /** The fixes in props that all constructs with this violation have. */
  readonly inProps?: Fix[];
  /** The fixes in the platform. */
  readonly inPlatform?: Fix[];
  /** The fixes in a patch that causes the violation, apart from its removal. */
  readonly inPatch?: Fix[];
  /** The setting or patched field that causes it, if an accepted risk can be limited to that. */
  readonly setting?: string;
}

/** A rule about plans. Rules use guarantees, groups and components, and don't depend on the system. */
export interface RuleDefinition {
  /** Area and name, `storage/durable`. The file has the same name with a hyphen. The id never changes. */
  readonly id: string;
  /**
   * One or two sentences for docs/reference/rules.md: the condition that holds if the rule is kept, and the guarantee
   * that needs it.
   */
  readonly proves: string;
  /** The source of the rule: title and address, or the reason why it holds by definition. */
  readonly source: string;
  /** Returns all violations of the plan. */
  check(plan: WorkloadPlan): RuleViolation[];
}
