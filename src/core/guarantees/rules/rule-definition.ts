import { WorkloadPlan } from '../../plan';

/** A violation of a rule. */
export interface RuleViolation {
  /**
   * The problem as one sentence with the numbers. It speaks of pods and props, because users don't see the groups of a
   * plan.
   */
  readonly problem: string;
  /** The smallest change that fixes it: a clause that begins with a verb. */
  readonly change: string;
  /** The setting or patched field that causes it, if an accepted risk can be limited to that. */
  readonly setting?: string;
  /**
   * Whether the violation is so harmless that it needs no accepted risk. A program may still accept it, without a
   * warning.
   */
  readonly tolerated?: boolean;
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
