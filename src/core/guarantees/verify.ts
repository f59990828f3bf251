import { alternativesInPatch, alternativesInProps, RuleError } from './alternatives';
import { DECISION_RISKS } from './decision-risks';
import { CLUSTER_GUARANTEES, Declaration, fixedDeclaration } from './declaration';
import { Fix, fix, formatAlternatives } from './fix';
import { formatMessage } from './message';
import { isNamedRule, NAMED_RULES, needsLimit, unusedRiskProblem } from './named-violations';
import { nearestWord } from './nearest';
import { formatLimitedToCall, isAboutSetting, riskCoversFinding } from './risk-limits';
import { RULES } from './rules';
import { GUARANTEES_CONTRADICTION } from './rules/guarantees-contradiction';
import { RuleViolation, RuleDefinition } from './rules/rule-definition';
import { findErrors, findViolations } from './violations';
import { formatEnumConstant } from './words';
import { AcceptedRisk, WorkloadPlan } from '../plan';

/** The result of the rules for a plan, as messages. */
export interface PlanVerification {
  /** Violated rules without an accepted risk, and accepted risks for rules that don't exist. */
  readonly errors: string[];
  /** Accepted risks for rules that are not violated. */
  readonly warnings: string[];
}

/** The origin of a plan, on which the alternatives in its errors depend, and the rules. */
export interface VerifyOptions {
  /** The parts that the user can change. @default - all guarantees */
  readonly declaration?: Declaration;
  /** The plan before the user's patches. @default - the plan is not patched */
  readonly unpatched?: WorkloadPlan;
  /** The rules to check. @default - all */
  readonly rules?: RuleDefinition[];
  /** The removed objects and patched schedules that contradict the guarantees. @default - none */
  readonly objectEdits?: ObjectEdit[];
}

/** A violation of `guarantees/contradiction` that only the written objects show. */
export interface ObjectEdit {
  /** The kind and name of the object. */
  readonly setting: string;
  /** It begins with "it is". */
  readonly problem: string;
  readonly change: string;
}

/**
 * Checks a plan against the rules.
 *
 * @param path the construct's path, for messages
 */
export function verifyPlan(plan: WorkloadPlan, path: string, options: VerifyOptions = {}): PlanVerification {
  const { rules = RULES, objectEdits = [], unpatched = plan, declaration = declarationOfPlan(unpatched) } = options;
  const accepted = new Set(plan.acceptedRisks.map((risk) => risk.rule));
  const acceptable: string[] = [...[...rules, ...NAMED_RULES].map((rule) => rule.id), ...DECISION_RISKS];
  const errors = [...accepted]
    .filter((id) => !acceptable.includes(id))
    .map((id) => unknownRiskError(path, id, acceptable));
  errors.push(...unlimitedRiskErrors(plan, path));
  const warnings: string[] = [];
  for (const rule of rules) {
    for (const violation of findErrors(rule, plan)) {
      const alternatives = listAlternatives({ rule, violation, plan }, unpatched, declaration);
      const change = formatAlternatives(...alternatives);
      errors.push(formatMessage({ path, problem: `${violation.problem} [${rule.id}]`, change }));
    }
    const risks = plan.acceptedRisks.filter((risk) => risk.rule === rule.id);
    const edits = rule === GUARANTEES_CONTRADICTION ? objectEdits : [];
    for (const edit of edits.filter((one) => !risks.some((risk) => riskCoversFinding(risk, one)))) {
      const change = formatAlternatives(edit.change, acceptRiskFix(rule, edit));
      errors.push(formatMessage({ path, what: edit.setting, problem: `${edit.problem} [${rule.id}]`, change }));
    }
    warnings.push(
      ...risks.flatMap((risk) => unusedRiskWarnings(path, risk, [...findViolations(rule, plan), ...edits])),
    );
  }
  // Groups that share their pods can have the same finding.
  return { errors: [...new Set(errors)], warnings: [...new Set(warnings)] };
}

/** Returns an error for each risk that lacks the limit which its rule needs. */
function unlimitedRiskErrors({ acceptedRisks }: WorkloadPlan, path: string): string[] {
  return acceptedRisks
    .filter(({ rule, settings }) => needsLimit(rule) && settings === undefined)
    .map(({ rule }) =>
      formatMessage({
        path,
        what: 'acceptedRisks',
        problem: `the risk '${rule}' has no limit, so it accepts nothing`,
        change: 'remove it, or append the limitedTo() that an error of this rule prints',
      }),
    );
}

/** Returns a warning if a risk accepts no finding, or one for each of its limits that accepts none. */
function unusedRiskWarnings(path: string, { rule, settings }: AcceptedRisk, findings: RuleViolation[]): string[] {
  const warning = (where: string) => formatMessage(unusedRiskProblem(path, rule, where));
  if (settings === undefined) return findings.length === 0 && !needsLimit(rule) ? [warning('here')] : [];
  const unused = settings.filter((limit) => !findings.some((finding) => isAboutSetting(finding, limit)));
  return unused.map((limit) => warning(`by ${limit}`));
}

function declarationOfPlan(plan: WorkloadPlan): Declaration {
  return { ...fixedDeclaration(plan), guarantees: [...CLUSTER_GUARANTEES, 'delivery'] };
}

function listAlternatives(error: RuleError, unpatched: WorkloadPlan, declaration: Declaration): Fix[] {
  const { rule, violation } = error;
  const declared = findErrors(rule, unpatched).find(({ problem }) => problem === violation.problem);
  const changes = declared
    ? alternativesInProps({ rule, violation: declared, plan: unpatched }, declaration)
    : alternativesInPatch(error, declaration);
  return declaration.acceptsRisks === false ? changes : [...changes, acceptRiskFix(rule, violation)];
}

function acceptRiskFix({ id }: RuleDefinition, { setting }: RuleViolation): Fix {
  const limit = setting === undefined ? '' : formatLimitedToCall([setting]);
  return fix`write acceptedRisks: [Risk.accept(${formatRuleConstant(id)}, 'why')${limit}]`;
}

/** Returns how a rule is written in a program: `Rule.STORAGE_DURABLE`. */
export function formatRuleConstant(id: string): string {
  const known = isNamedRule(id) || RULES.some((rule) => rule.id === id);
  return known ? formatEnumConstant('Rule', id) : `Rule.of('${id}')`;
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
