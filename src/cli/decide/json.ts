import { Decision, describeDecision } from './decision';
import { existingSystemSnippet } from './options';
import { RecordState } from './record/states';
import { DecisionReport } from './report';
import { DecisionRisk, Gap } from '../../support/decide/profile';
import { printableJson } from '../command/printable';
import { itemJson } from '../cost/output/json';

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT_VERSION = 1;

/**
 * Formats decisions as JSON for programs. docs/commands/access-cost-decide.md lists the fields.
 * - `gaps` are those that all ways have, and each of `alternatives` has its other ones. `reviews` are future risks.
 * - `flips` are the single answers that would change the decision, with the defaults that follow in `implies`.
 * - `cost` is null for a job without manifests. `record` is only set with `--write` or `--check`.
 */
export function formatDecisionsJson(
  reports: readonly DecisionReport[],
  states: readonly RecordState[] | undefined,
  warnings: readonly string[],
): string {
  const decisions = reports.map(({ subject, decision, flips, answers, cost }, i) => ({
    name: subject.name,
    system: subject.system.id,
    ...outcomeJson(decision),
    existing: existingSystemSnippet(decision) ?? null,
    answers: Object.fromEntries(answers.map(({ name, value, origin }) => [name, { value, origin }])),
    gaps: decision.gaps.map(gapJson),
    alternatives: decision.candidates.map(({ mechanism, gaps }) => ({
      operator: mechanism.id,
      title: mechanism.title,
      gaps: gaps.map(gapJson),
    })),
    risks: decision.risks.map(findingJson),
    flips: flips.map(({ set, condition, implies, decision: other }) => ({
      set,
      condition,
      implies,
      ...outcomeJson(other),
    })),
    reviews: (decision.chosen?.expiries ?? []).map(({ from, ...risk }) => ({ from, ...findingJson(risk) })),
    cost: !cost
      ? null
      : {
          currency: cost.report.prices.currency,
          isExample: cost.isExample,
          items: cost.report.estimates.map((estimate) => itemJson(estimate, cost.report)),
        },
    record: states?.[i],
  }));
  return printableJson({ format: FORMAT_VERSION, decisions, warnings });
}

function outcomeJson(decision: Decision) {
  return {
    answer: decision.chosen ? 'yes' : 'no',
    operator: decision.chosen?.mechanism.id ?? null,
    instead: decision.fallback ?? null,
    verdict: describeDecision(decision),
  };
}

function findingJson({ id, text, source }: DecisionRisk) {
  return { id, text, source: source ?? null };
}

function gapJson(gap: Gap) {
  return { ...findingJson(gap), acceptable: gap.acceptedBy?.includes(gap.id) ?? false };
}
