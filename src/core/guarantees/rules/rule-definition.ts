import { ComponentPlan, GroupPlan, WorkloadPlan } from '../../plan';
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

/** Tells something about a part of a plan, such as a group. */
type About<Subject, Result> = (subject: Subject, plan: WorkloadPlan) => Result;

/** A predicate, and the parts of the violation if it is not met. */
type Requirement<Subject> = { readonly [Part in keyof RuleViolation]: About<Subject, RuleViolation[Part]> } & {
  /** @default - it applies to all subjects */
  readonly appliesTo?: About<Subject, boolean>;
  readonly isMet: About<Subject, boolean>;
};

type Check = (plan: WorkloadPlan) => RuleViolation[];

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
  /** @default - it applies to all plans */
  readonly appliesTo?: (plan: WorkloadPlan) => boolean;
  /** Independent checks, made with the functions below. */
  readonly checks: Check[];
}

/** Reports the first requirement that each subject fails, so a requirement can count on those before it. */
export function each<Subject>(
  subjectsOf: (plan: WorkloadPlan) => Subject[],
  ...requirements: Requirement<NoInfer<Subject>>[]
): Check {
  return (plan) =>
    subjectsOf(plan).flatMap((subject) => {
      const failed = requirements.find(
        ({ appliesTo, isMet }) => (appliesTo?.(subject, plan) ?? true) && !isMet(subject, plan),
      );
      if (!failed) return [];
      return {
        problem: failed.problem(subject, plan),
        inProps: failed.inProps?.(subject, plan),
        inPlatform: failed.inPlatform?.(subject, plan),
        inPatch: failed.inPatch?.(subject, plan),
        setting: failed.setting?.(subject, plan),
      };
    });
}

export function eachGroup(...requirements: Requirement<GroupPlan>[]): Check {
  return each<GroupPlan>(({ groups }) => groups, ...requirements);
}

export function eachComponent(...requirements: Requirement<ComponentPlan>[]): Check {
  return each<ComponentPlan>(({ components }) => components, ...requirements);
}

export function wholePlan(...requirements: Requirement<WorkloadPlan>[]): Check {
  return each<WorkloadPlan>((plan) => [plan], ...requirements);
}
