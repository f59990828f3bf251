import { contradiction, Given, itemsOf } from './answers';
import { Case, decide, Decision } from './decision';
import { Answers, either, ListName, printed, QuestionName, questionsOf } from './questions';
import { itemStatement, statement } from './words';
import { Failure } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';

/** One changed answer. */
interface Change {
  readonly given: Given;
  /** The argument of `--set`. */
  readonly set: string;
  /** The change in words, to follow "if". */
  readonly condition: string;
}

/** A changed answer that changes YES to NO, NO to YES, or the mechanism. */
export interface Flip extends Omit<Change, 'given'> {
  readonly decision: Decision;
  /** The defaults that follow the changed answer, such as `replicas=1`. */
  readonly implies: readonly string[];
  readonly impliedWords: readonly string[];
}

const DURATIONS = [30, 60, 5 * 60, 15 * 60, 3600, 4 * 3600, 86400, 3 * 86400, Infinity];

/** Changes of the team and the site come before changes that give up a guarantee. */
const ORDER: readonly QuestionName[] = [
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

/** Changes each answer alone, and decides again. Of the values of one answer with the same result, it returns the nearest. */
export function flipsOf(subject: Case, current: Decision, today: string): Flip[] {
  const outcome = ({ chosen }: Decision) => chosen?.mechanism.id;
  const ladders = ORDER.filter((name) => questionsOf(subject.system).includes(name)).flatMap((name) =>
    changesOf(name, current),
  );
  return ladders.flatMap((ladder) => {
    const flips = ladder
      .map(({ given, ...change }) => ({ ...change, given: { ...subject.given, ...given } }))
      .filter(({ given }) => contradiction(given) === undefined)
      .map(({ given, ...change }) => ({ ...change, given, decision: decide({ ...subject, given }, today) }))
      .filter(({ decision }) => outcome(decision) !== outcome(current))
      .map(({ given, ...flip }) => ({ ...flip, ...changedDefaults(given, current, flip.decision) }));
    return flips.filter(
      ({ decision }, i) => flips.findIndex((other) => outcome(other.decision) === outcome(decision)) === i,
    );
  });
}

/** Returns the condition with the defaults that follow it, without the "if". */
export function flipCondition({ condition, impliedWords }: Flip): string {
  return impliedWords.length === 0 ? condition : `${condition} (assuming then that ${either(impliedWords, 'and')})`;
}

function changedDefaults(
  given: Given,
  before: Decision,
  { system, answers }: Decision,
): Pick<Flip, 'implies' | 'impliedWords'> {
  const names = questionsOf(system).filter(
    (name) => given[name] === undefined && printed(name, before.answers[name]) !== printed(name, answers[name]),
  );
  return {
    implies: names.map((name) => `${name}=${printed(name, answers[name])}`),
    impliedWords: names.map((name) => statement(system, name, answers[name])),
  };
}

/** Returns ladders of changes. Each ladder leads away from the current answer. */
function changesOf(name: QuestionName, { system, answers, gaps, candidates }: Decision): Change[][] {
  const around = <Name extends QuestionName>(key: Name, values: readonly Answers[Name][]): Change[][] => {
    const at = values.indexOf(answers[key]);
    return [values.slice(at + 1), values.slice(0, at).reverse()].map((ladder) =>
      ladder.map((value) => ({
        given: { [key]: value },
        set: `${key}=${printed(key, value)}`,
        condition: statement(system, key, value),
      })),
    );
  };
  const numbers = (key: 'replicas' | 'zones' | 'recoveryPoint' | 'recoveryTime', values: number[]) =>
    around(
      key,
      [...new Set([...values, answers[key]])].sort((a, b) => (a < b ? -1 : 1)),
    );
  const toggled = (key: ListName, items: readonly string[]): Change[][] =>
    items.map((item) => {
      const added = !answers[key].includes(item);
      const list = added ? [...answers[key], item].sort() : answers[key].filter((other) => other !== item);
      return [
        {
          given: { [key]: list },
          set: `${key}${added ? '+' : '-'}=${item}`,
          condition: itemStatement(system, key, item, added),
        },
      ];
    });

  switch (name) {
    case 'mayInstallOperators':
    case 'grows':
    case 'keepsAcknowledgedWrites':
    case 'servesDuringMaintenance':
      return around(name, [false, true]);
    case 'onCall':
      return around(name, Object.values(OnCall));
    case 'data':
      return around(name, Object.values(DataRole));
    case 'survives':
      return around(name, Object.values(Failure));
    // One zone or one replica would also change the default of survives.
    case 'zones':
      return numbers(name, answers.survives === Failure.ZONE ? [2, 3] : [1, 2, 3]);
    case 'replicas':
      return numbers(name, answers.survives === Failure.NONE ? [1, 2, 3] : [2, 3]);
    case 'recoveryPoint':
    case 'recoveryTime':
      return numbers(name, DURATIONS);
    case 'needs':
      return toggled(name, itemsOf(system, name));
    case 'knows':
      return toggled(
        name,
        [Skill.KUBERNETES, Skill.OPERATORS, Skill.RESTORES, system.skill].map(({ id }) => id),
      );
    case 'accept': {
      const open = [...gaps, ...candidates.flatMap((one) => one.gaps)]
        .filter(({ id, acceptedBy }) => acceptedBy?.includes(id))
        .map(({ id }) => id);
      return toggled(name, [...new Set([...open, ...answers.accept])]);
    }
    case 'mayBeManaged':
      return [];
  }
}
