import { Judgement } from '../../support/model/verdict';

export const STEPS_TITLE = 'on a running system, in this order';

/** Returns the steps of a change with their numbers: `1. stop the writers`. */
export function numberedSteps({ steps = [] }: Judgement): string[] {
  return steps.map((step, i) => `${i + 1}. ${step}`);
}

/** Returns a change and its steps as one text, for outputs that have a single field for it. */
export function formatChangeWithSteps(judgement: Judgement): string | undefined {
  const { change, steps } = judgement;
  return steps ? [`${change}; ${STEPS_TITLE}:`, ...numberedSteps(judgement)].join('\n') : change;
}
