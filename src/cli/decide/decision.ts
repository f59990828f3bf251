import { Given, withDefaults } from './answers';
import { judge, Judged } from './judge';
import { Answers } from './questions';
import { commonGaps, commonRisks } from './requirements';
import { BUILT_IN, Finding, Gap, Mechanism, System, when } from './system';
import { DECISION_RISKS } from '../../core/guarantees/decision-risks';
import { count } from '../../core/guarantees/words';
import { Declaration } from '../../core/props/decision-object';

/** A system and the facts about it. */
export interface Case {
  readonly system: System;
  readonly given: Given;
  /** The program's declaration, if there is one. */
  readonly declaration?: Declaration;
}

/** The place for a system that should not run on Kubernetes. */
export type Instead = 'managed-service' | 'other-system' | 'virtual-machines' | 'elsewhere' | 'nowhere';

export interface Decision {
  readonly system: System;
  readonly answers: Answers;
  /** The gaps that all mechanisms have. */
  readonly gaps: readonly Gap[];
  /** All mechanisms, each with its other gaps. */
  readonly candidates: readonly Judged[];
  /** With YES, the mechanism that runs the system. */
  readonly chosen?: Judged;
  /** With NO, the place to use. */
  readonly instead?: Instead;
  /** The gaps of the chosen mechanism that accepted risks close. */
  readonly accepted: readonly Gap[];
  readonly risks: readonly Finding[];
}

/** Decides whether a system should run on Kubernetes, and with which mechanism. `today` is a date such as 2026-12-25; it only affects the risks. */
export function decide({ system, given, declaration }: Case, today: string): Decision {
  const answers = withDefaults(system, given);
  const isAccepted = ({ acceptedBy = [] }: Gap) => acceptedBy.some((id) => answers.accept.includes(id));
  const common = commonGaps(system, answers, declaration);
  const judged = system
    .mechanisms(answers, declaration)
    .map((mechanism) => judge(system, asDeclared(mechanism, declaration), answers, declaration));
  const gaps = common.filter((gap) => !isAccepted(gap));
  const candidates: Judged[] = judged.map((one) => ({ ...one, gaps: one.gaps.filter((gap) => !isAccepted(gap)) }));

  // A change of the mechanism creates a new, empty workload, so the declared one wins unless another saves recurring work.
  const declared = declaration && (declaration.operator?.name ?? declaration.queue ?? BUILT_IN.id);
  const rank = ({ chores, mechanism }: Judged) => 2 * chores + (mechanism.id === declared ? 0 : 1);
  const [chosen]: (Judged | undefined)[] = candidates
    .filter((one) => gaps.length + one.gaps.length === 0)
    .sort((a, b) => rank(a) - rank(b));
  const differs = when(declared !== undefined && declared !== chosen?.mechanism.id, {
    id: 'program/differs',
    text: `the program declares ${candidates.find(({ mechanism }) => mechanism.id === declared)?.mechanism.title ?? declared}, against this decision`,
  });
  if (chosen === undefined) {
    return {
      system,
      answers,
      gaps,
      candidates,
      instead: insteadOf(system, answers, gaps, candidates),
      accepted: [],
      risks: differs,
    };
  }

  const closed = [...common, ...judged[candidates.indexOf(chosen)].gaps];
  return {
    system,
    answers,
    gaps,
    candidates,
    chosen,
    accepted: closed,
    risks: merged([
      ...differs,
      ...closed.map(({ id, text, source, acceptedBy }) => ({
        id,
        source,
        text: `accepted risk: ${text}${reasonFor(acceptedBy, declaration)}`,
      })),
      ...acceptedRules(closed, answers, declaration),
      ...commonRisks(system, answers, declaration),
      ...chosen.risks,
      ...chosen.expiries.filter(({ from }) => from <= today).map(({ id, text, source }) => ({ id, text, source })),
    ]),
  };
}

/** `YES, Strimzi 1.2`, `NO, use a managed service`. */
export function verdict({ system, chosen, instead }: Decision): string {
  if (chosen) return `YES, ${chosen.mechanism.title}`;
  return `NO, ${
    {
      'managed-service': 'use a managed service',
      'other-system': 'use another system, or a managed service that closes this gap',
      'virtual-machines': 'use virtual machines',
      'elsewhere': system.elsewhere,
      'nowhere': 'and virtual machines would have the same gaps',
    }[instead!]
  }`;
}

/** The verdict for a heading, which must not hide that gaps were accepted. */
export function headline(decision: Decision): string {
  const { length } = decision.accepted;
  return `${verdict(decision)}${length === 0 ? '' : `, with ${count(length, 'accepted gap')}`}`;
}

/** Names the version that the program declares. */
function asDeclared(mechanism: Mechanism, declaration?: Declaration): Mechanism {
  const {
    id,
    title,
    projects: [project],
  } = mechanism;
  return declaration?.operator?.name === id
    ? { ...mechanism, title: title.replace(project.version, declaration.operator.version) }
    : mechanism;
}

function insteadOf(
  system: System,
  { mayBeManaged }: Answers,
  gaps: readonly Gap[],
  candidates: readonly Judged[],
): Instead {
  if (mayBeManaged && system.elsewhere === undefined) {
    return gaps.some(({ inherent }) => inherent) ? 'other-system' : 'managed-service';
  }
  // Virtual machines have no operator, so they share the gaps of the team with built-in objects.
  if ([...gaps, ...candidates[0].gaps].some(({ anywhere }) => anywhere)) return 'nowhere';
  return system.elsewhere === undefined ? 'virtual-machines' : 'elsewhere';
}

function reasonFor(ids: readonly string[] = [], declaration?: Declaration): string {
  const reason = declaration?.acceptedRisks.find(({ rule }) => ids.includes(rule))?.reason;
  return reason === undefined ? '' : ` (${reason})`;
}

/** The rules of synthesis that the program violates, unless a gap already names them. */
function acceptedRules(closed: readonly Gap[], { accept }: Answers, declaration?: Declaration): Finding[] {
  const others: readonly string[] = [...DECISION_RISKS, ...closed.map(({ id }) => id)];
  return (declaration?.acceptedRisks ?? [])
    .filter(({ rule }) => accept.includes(rule) && !others.includes(rule))
    .map(({ rule, reason }) => ({
      id: rule,
      text: `accepted risk: the program violates the rule ${rule} (${reason})`,
      source: `docs/reference/rules.md#${rule.replace('/', '-')}`,
    }));
}

/** Joins the risks with the same id, such as those of two operators. */
function merged(risks: readonly Finding[]): Finding[] {
  const byId = new Map<string, Finding>();
  for (const risk of risks) {
    const earlier = byId.get(risk.id);
    byId.set(risk.id, earlier ? { ...earlier, text: `${earlier.text}; ${risk.text}` } : risk);
  }
  return [...byId.values()];
}
