import { riskCoversFinding } from './risk-limits';
import { PLACEMENT_DOMAINS } from './rules/placement-domains';
import { RuleDefinition, RuleViolation } from './rules/rule-definition';
import { Failure, WorkloadPlan } from '../plan';

/** Returns all violations of a rule, including the accepted ones. */
export function findViolations(rule: RuleDefinition, plan: WorkloadPlan): RuleViolation[] {
  const checked = planForRule(rule, plan);
  return rule.appliesTo?.(checked) === false ? [] : rule.checks.flatMap((check) => check(checked));
}

/** Returns the violations of a rule that are errors. */
export function findErrors(rule: RuleDefinition, plan: WorkloadPlan): RuleViolation[] {
  const risks = plan.acceptedRisks.filter((risk) => risk.rule === rule.id);
  return findViolations(rule, plan).filter((violation) => !risks.some((risk) => riskCoversFinding(risk, violation)));
}

/**
 * Returns the plan that a rule checks. The loss of a zone can only be calculated with several zones. With fewer,
 * `placement/domains` reports an error, and the other rules check the loss of a node instead.
 */
function planForRule(rule: RuleDefinition, plan: WorkloadPlan): WorkloadPlan {
  const calculable =
    plan.guarantees.survives !== Failure.ZONE ||
    plan.site.zones.length > 1 ||
    plan.acceptedRisks.some((risk) => risk.rule === PLACEMENT_DOMAINS.id);
  return calculable || rule === PLACEMENT_DOMAINS
    ? plan
    : { ...plan, guarantees: { ...plan.guarantees, survives: Failure.NODE } };
}
