import { GivenAnswers, withDefaultAnswers } from './answers';
import { assessMechanism, MechanismAssessment } from './judge';
import { commonGaps, commonRisks } from './requirements';
import { DECISION_RISKS } from '../../core/guarantees/decision-risks';
import { Declaration } from '../../core/manifests/decision-declaration';
import {
  Answers,
  BUILT_IN_MECHANISM,
  DecisionRisk,
  Gap,
  itemsIf,
  Mechanism,
  SystemProfile,
} from '../../support/decide/profile';

/** A system and the facts about it. */
export interface DecisionInput {
  readonly system: SystemProfile;
  readonly given: GivenAnswers;
  /** The program's declaration, if there is one. */
  readonly declaration?: Declaration;
}

/** The place for a system that should not run on Kubernetes. */
export type Fallback = 'managed-service' | 'other-system' | 'virtual-machines' | 'elsewhere' | 'nowhere';

export interface Decision {
  readonly system: SystemProfile;
  readonly answers: Answers;
  /** The gaps that all mechanisms have. */
  readonly gaps: readonly Gap[];
  /** All mechanisms, each with its other gaps. */
  readonly candidates: readonly MechanismAssessment[];
  /** With YES, the mechanism that runs the system. */
  readonly chosen?: MechanismAssessment;
  /** With NO, the place to use. */
  readonly fallback?: Fallback;
  /** The gaps of the chosen mechanism that accepted risks close. */
  readonly acceptedGaps: readonly Gap[];
  readonly risks: readonly DecisionRisk[];
}

/**
 * Decides whether a system should run on Kubernetes, and with which mechanism. `today` is a date such as 2026-12-25; it
 * only affects the risks.
 */
export function decide({ system, given, declaration }: DecisionInput, today: string): Decision {
  const answers = withDefaultAnswers(system, given);
  const isAccepted = ({ acceptedBy = [] }: Gap) => acceptedBy.some((id) => answers.accept.includes(id));
  const common = commonGaps(system, answers, declaration);
  const assessments = system
    .mechanisms(answers, declaration)
    .map((mechanism) => assessMechanism(system, withDeclaredVersion(mechanism, declaration), answers, declaration));
  const gaps = common.filter((gap) => !isAccepted(gap));
  const candidates: MechanismAssessment[] = assessments.map((one) => ({
    ...one,
    gaps: one.gaps.filter((gap) => !isAccepted(gap)),
  }));

  // A change of the mechanism creates a new, empty workload, so the declared one wins unless another saves recurring
  // work.
  const declared = declaration && (declaration.operator?.name ?? declaration.queue ?? BUILT_IN_MECHANISM.id);
  const rank = ({ manualGrowthCount, mechanism }: MechanismAssessment) =>
    2 * manualGrowthCount + (mechanism.id === declared ? 0 : 1);
  const [chosen]: (MechanismAssessment | undefined)[] = candidates
    .filter((one) => gaps.length + one.gaps.length === 0)
    .sort((a, b) => rank(a) - rank(b));
  const mismatchRisks = itemsIf(declared !== undefined && declared !== chosen?.mechanism.id, {
    id: 'program/differs',
    text: `the program declares ${candidates.find(({ mechanism }) => mechanism.id === declared)?.mechanism.title ?? declared}, against this decision`,
  });
  if (chosen === undefined) {
    return {
      system,
      answers,
      gaps,
      candidates,
      fallback: chooseFallback(system, answers, gaps, candidates),
      acceptedGaps: [],
      risks: mismatchRisks,
    };
  }

  const acceptedGaps = [...common, ...assessments[candidates.indexOf(chosen)].gaps];
  return {
    system,
    answers,
    gaps,
    candidates,
    chosen,
    acceptedGaps,
    risks: mergeRisksById([
      ...mismatchRisks,
      ...acceptedGaps.map(({ id, text, source, acceptedBy }) => ({
        id,
        source,
        text: `accepted risk: ${text}${acceptanceReasonSuffix(acceptedBy, declaration)}`,
      })),
      ...acceptedRuleRisks(acceptedGaps, answers, declaration),
      ...commonRisks(system, answers, declaration),
      ...chosen.risks,
      ...chosen.expiries.filter(({ from }) => from <= today).map(({ id, text, source }) => ({ id, text, source })),
    ]),
  };
}

/** Returns the verdict in words: `YES, Strimzi 1.2` or `NO, use a managed service`. */
export function describeDecision({ system, chosen, fallback }: Decision): string {
  if (chosen) return `YES, ${chosen.mechanism.title}`;
  return `NO, ${
    {
      'managed-service': 'use a managed service',
      'other-system': 'use another system, or a managed service that closes this gap',
      'virtual-machines': 'use virtual machines',
      'elsewhere': system.fallbackAdvice,
      'nowhere': 'and virtual machines would have the same gaps',
    }[fallback!]
  }`;
}

/** Returns the mechanism with the operator version that the program declares in its title. */
function withDeclaredVersion(mechanism: Mechanism, declaration?: Declaration): Mechanism {
  const {
    id,
    title,
    projects: [project],
  } = mechanism;
  return declaration?.operator?.name === id
    ? { ...mechanism, title: title.replace(project.version, declaration.operator.version) }
    : mechanism;
}

function chooseFallback(
  system: SystemProfile,
  { mayBeManaged }: Answers,
  gaps: readonly Gap[],
  candidates: readonly MechanismAssessment[],
): Fallback {
  if (mayBeManaged && system.fallbackAdvice === undefined) {
    return gaps.some(({ inherent }) => inherent) ? 'other-system' : 'managed-service';
  }
  // Virtual machines have no operator, so they share the gaps of the team with built-in objects.
  if ([...gaps, ...candidates[0].gaps].some(({ alsoOnVms }) => alsoOnVms)) return 'nowhere';
  return system.fallbackAdvice === undefined ? 'virtual-machines' : 'elsewhere';
}

function acceptanceReasonSuffix(ids: readonly string[] = [], declaration?: Declaration): string {
  const reason = declaration?.acceptedRisks.find(({ rule }) => ids.includes(rule))?.reason;
  return reason === undefined ? '' : ` (${reason})`;
}

/** The rules of synthesis that the program violates, unless a gap already names them. */
function acceptedRuleRisks(
  acceptedGaps: readonly Gap[],
  { accept }: Answers,
  declaration?: Declaration,
): DecisionRisk[] {
  const others: readonly string[] = [...DECISION_RISKS, ...acceptedGaps.map(({ id }) => id)];
  return (declaration?.acceptedRisks ?? [])
    .filter(({ rule }) => accept.includes(rule) && !others.includes(rule))
    .map(({ rule, reason }) => ({
      id: rule,
      text: `accepted risk: the program violates the rule ${rule} (${reason})`,
      source: `docs/reference/rules.md#${rule.replace('/', '-')}`,
    }));
}

/** Joins the risks with the same id, such as those of two operators. */
function mergeRisksById(risks: readonly DecisionRisk[]): DecisionRisk[] {
  const byId = new Map<string, DecisionRisk>();
  for (const risk of risks) {
    const earlier = byId.get(risk.id);
    byId.set(risk.id, earlier ? { ...earlier, text: `${earlier.text}; ${risk.text}` } : risk);
  }
  return [...byId.values()];
}
