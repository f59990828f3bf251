import { DECISION_RISKS } from './decision-risks';
import { formatMessage } from './message';
import { nearestWord } from './nearest';
import { riskCoversFinding, isAboutSetting, formatLimitedToCall } from './risk-limits';
import { RULES } from './rules';
import { AcceptedRiskPlan, Failure, WorkloadPlan } from '../plan';
import { PLACEMENT_DOMAINS } from './rules/placement-domains';
import { RuleViolation, RuleDefinition } from './rules/rule-definition';
import { formatEnumConstant } from './words';

/** The result of the rules for a plan, as messages. */
export interface PlanVerification {
  /** Violated rules without an accepted risk, and accepted risks for rules that don't exist. */
  readonly errors: string[];
  /** Accepted risks for rules that are not violated. */
  readonly warnings: string[];
}

/**
 * Checks a plan against the rules.
 *
 * @param plan the plan
 * @param path the construct's path, for messages
 * @param rules the rules to check
 */
export function verifyPlan(plan: WorkloadPlan, path: string, rules: RuleDefinition[] = RULES): PlanVerification {
  const dangling = validateComponentReferences(plan, path);
  // The rules count the pods of the components that groups and budgets name, so these names must be correct.
  if (dangling.length > 0) {
    return { errors: dangling, warnings: [] };
  }

  const accepted = new Set(plan.acceptedRisks.map((risk) => risk.rule));
  const acceptable: string[] = [...rules.map((rule) => rule.id), ...DECISION_RISKS];
  const errors = [...accepted]
    .filter((id) => !acceptable.includes(id))
    .map((id) => unknownRiskError(path, id, acceptable));
  const warnings: string[] = [];
  for (const rule of rules) {
    const findings = rule.check(planForRule(rule, plan, accepted));
    const risks = plan.acceptedRisks.filter((risk) => risk.rule === rule.id);
    for (const finding of findings) {
      if (finding.tolerated || risks.some((risk) => riskCoversFinding(risk, finding))) continue;
      errors.push(formatViolation(path, rule.id, finding, plan.changes?.[rule.id] ?? finding.change));
    }
    warnings.push(...risks.flatMap((risk) => unusedRiskWarnings(path, risk, findings)));
  }
  // Groups that share their pods can have the same finding.
  return { errors: [...new Set(errors)], warnings: [...new Set(warnings)] };
}

/** Returns a warning if a risk accepts no finding, or one for each of its limits that accepts none. */
function unusedRiskWarnings(path: string, { rule, settings }: AcceptedRiskPlan, findings: RuleViolation[]): string[] {
  const warning = (where: string) =>
    formatMessage({
      path,
      what: 'acceptedRisks',
      problem: `the rule '${rule}' is not violated ${where}`,
      change: 'remove it, unless the same program needs it for another configuration',
    });
  if (settings === undefined) return findings.length === 0 ? [warning('here')] : [];
  const unused = settings.filter((limit) => !findings.some((finding) => isAboutSetting(finding, limit)));
  return unused.map((limit) => warning(`by ${limit}`));
}

/**
 * Returns the plan that a rule checks. The loss of a zone can only be calculated with several zones. With fewer,
 * `placement/domains` reports an error, and the other rules check the loss of a node instead.
 */
function planForRule(rule: RuleDefinition, plan: WorkloadPlan, accepted: ReadonlySet<string>): WorkloadPlan {
  const calculable =
    plan.promise.survives !== Failure.ZONE || plan.site.zones.length > 1 || accepted.has(PLACEMENT_DOMAINS.id);
  return calculable || rule === PLACEMENT_DOMAINS
    ? plan
    : { ...plan, promise: { ...plan.promise, survives: Failure.NODE } };
}

function formatViolation(path: string, id: string, { problem, setting }: RuleViolation, change: string): string {
  const limit = setting === undefined ? '' : formatLimitedToCall([setting]);
  return formatMessage({
    path,
    what: id,
    problem,
    change: `${change}, or accept the risk: acceptedRisks: [Risk.accept(${formatRuleConstant(id)}, 'why')${limit}]`,
  });
}

/** Returns how a rule is written in a program: `Rule.STORAGE_DURABLE`. */
export function formatRuleConstant(id: string): string {
  const known = RULES.some((rule) => rule.id === id);
  return known ? formatEnumConstant('Rule', id) : `Rule.of('${id}')`;
}

function validateComponentReferences(plan: WorkloadPlan, path: string): string[] {
  const names = plan.components.map((component) => component.name);
  const references = [
    ...plan.groups.map((group) => ({ what: `group ${group.name}`, components: group.components })),
    ...plan.budgets.map((budget, i) => ({ what: `PDB ${i + 1}`, components: budget.components })),
    ...plan.endpoints.map((endpoint) => ({ what: `endpoint ${endpoint.name}`, components: [endpoint.component] })),
  ];
  return references.flatMap(({ what, components }) =>
    components
      .filter((name) => !names.includes(name))
      .map((name) =>
        formatMessage({
          path,
          what,
          got: `component '${name}'`,
          expected: `one of ${names.join(', ')}`,
          change: `correct the name, or add the component '${name}' to the plan`,
        }),
      ),
  );
}

function unknownRiskError(path: string, id: string, known: string[]): string {
  const { word } = nearestWord(id, known);
  return formatMessage({
    path,
    what: 'acceptedRisks',
    problem: `there is no rule '${id}'`,
    change: `did you mean ${formatRuleConstant(word)}, '${word}'?`,
  });
}
