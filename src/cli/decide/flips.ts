import { findContradiction, GivenAnswers, validListItems } from './answers';
import { DecisionInput, decide, Decision } from './decision';
import { joinWithConjunction, ListName, formatAnswer, QuestionName, questionsOf } from './questions';
import { describeListItem, describeAnswer } from './words';
import { Failure } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';
import { Answers } from '../../support/decide/profile';

/** One changed answer. */
interface AnswerChange {
  readonly given: GivenAnswers;
  /** The argument of `--set`. */
  readonly set: string;
  /** The change in words, to follow "if". */
  readonly condition: string;
}

/** A changed answer that changes YES to NO, NO to YES, or the mechanism. */
export interface Flip extends Omit<AnswerChange, 'given'> {
  readonly question: QuestionName;
  readonly decision: Decision;
  /** The defaults that follow the changed answer, such as `replicas=1`. */
  readonly implies: readonly string[];
  readonly impliedWords: readonly string[];
}

const CANDIDATE_SECONDS = [30, 60, 5 * 60, 15 * 60, 3600, 4 * 3600, 86400, 3 * 86400, Infinity];

/** Changes of the team and the site come before changes that give up a guarantee. */
const QUESTION_ORDER: readonly QuestionName[] = [
  'mayInstallOperators',
  'onCall',
  'knows',
  'zones',
  'replicas',
  'grows',
  'accept',
  'needs',
  'recoveryTime',
  'recoveryPoint',
  'servesDuringMaintenance',
  'keepsAcknowledgedWrites',
  'survives',
  'data',
];

/**
 * Changes each answer alone, and decides again. Of the values of one answer with the same result, it returns the
 * nearest.
 */
export function findFlips(subject: DecisionInput, current: Decision, today: string): Flip[] {
  const outcome = ({ chosen }: Decision) => chosen?.mechanism.id;
  const sequences = QUESTION_ORDER.filter((name) => questionsOf(subject.system).includes(name)).flatMap((question) =>
    candidateChanges(question, current).map((sequence) => ({ question, sequence })),
  );
  return sequences.flatMap(({ question, sequence }) => {
    const flips = sequence
      .map(({ given, ...change }) => ({ ...change, given: { ...subject.given, ...given } }))
      .filter(({ given }) => findContradiction(given) === undefined)
      .map(({ given, ...change }) => ({ ...change, given, decision: decide({ ...subject, given }, today) }))
      .filter(({ decision }) => outcome(decision) !== outcome(current))
      .map(({ given, ...flip }) => ({ ...flip, question, ...changedDefaults(given, current, flip.decision) }));
    return flips.filter(
      ({ decision }, i) => flips.findIndex((other) => outcome(other.decision) === outcome(decision)) === i,
    );
  });
}

/** Returns the condition with the defaults that follow it, without the "if". */
export function describeFlipCondition({ condition, impliedWords }: Flip): string {
  return impliedWords.length === 0
    ? condition
    : `${condition} (assuming then that ${joinWithConjunction(impliedWords, 'and')})`;
}

function changedDefaults(
  given: GivenAnswers,
  before: Decision,
  { system, answers }: Decision,
): Pick<Flip, 'implies' | 'impliedWords'> {
  const names = questionsOf(system).filter(
    (name) =>
      given[name] === undefined && formatAnswer(name, before.answers[name]) !== formatAnswer(name, answers[name]),
  );
  return {
    implies: names.map((name) => `${name}=${formatAnswer(name, answers[name])}`),
    impliedWords: names.map((name) => describeAnswer(system, name, answers[name])),
  };
}

/**
 * Returns the changes to try for one answer, as sequences that each begin with the value nearest to the current one.
 */
function candidateChanges(name: QuestionName, { system, answers, gaps, candidates }: Decision): AnswerChange[][] {
  const stepsFromCurrent = <Name extends QuestionName>(
    key: Name,
    values: readonly Answers[Name][],
  ): AnswerChange[][] => {
    const currentIndex = values.indexOf(answers[key]);
    return [values.slice(currentIndex + 1), values.slice(0, currentIndex).reverse()].map((sequence) =>
      sequence.map((value) => ({
        given: { [key]: value },
        set: `${key}=${formatAnswer(key, value)}`,
        condition: describeAnswer(system, key, value),
      })),
    );
  };
  const numericSteps = (key: 'replicas' | 'zones' | 'recoveryPoint' | 'recoveryTime', values: number[]) =>
    stepsFromCurrent(
      key,
      [...new Set([...values, answers[key]])].sort((a, b) => (a < b ? -1 : 1)),
    );
  const toggleEach = (key: ListName, items: readonly string[]): AnswerChange[][] =>
    items.map((item) => {
      const added = !answers[key].includes(item);
      const list = added ? [...answers[key], item].sort() : answers[key].filter((other) => other !== item);
      return [
        {
          given: { [key]: list },
          set: `${key}${added ? '+' : '-'}=${item}`,
          condition: describeListItem(system, key, item, added),
        },
      ];
    });

  switch (name) {
    case 'mayInstallOperators':
    case 'grows':
    case 'keepsAcknowledgedWrites':
    case 'servesDuringMaintenance':
      return stepsFromCurrent(name, [false, true]);
    case 'onCall':
      return stepsFromCurrent(name, Object.values(OnCall));
    case 'data':
      return stepsFromCurrent(name, Object.values(DataRole));
    case 'survives':
      return stepsFromCurrent(name, Object.values(Failure));
    // One zone or one replica would also change the default of survives.
    case 'zones':
      return numericSteps(name, answers.survives === Failure.ZONE ? [2, 3] : [1, 2, 3]);
    case 'replicas':
      return numericSteps(name, answers.survives === Failure.NONE ? [1, 2, 3] : [2, 3]);
    case 'recoveryPoint':
    case 'recoveryTime':
      return numericSteps(name, CANDIDATE_SECONDS);
    case 'needs':
      return toggleEach(name, validListItems(system, name));
    case 'knows':
      return toggleEach(
        name,
        [Skill.KUBERNETES, Skill.OPERATORS, Skill.RESTORES, system.skill].map(({ id }) => id),
      );
    case 'accept': {
      const acceptableIds = [...gaps, ...candidates.flatMap((one) => one.gaps)]
        .filter(({ id, acceptedBy }) => acceptedBy?.includes(id))
        .map(({ id }) => id);
      return toggleEach(name, [...new Set([...acceptableIds, ...answers.accept])]);
    }
    case 'mayBeManaged':
      return [];
  }
}
