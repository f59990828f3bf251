import { DECISION_RISKS } from '../../core/guarantees/decision-risks';
import { nearestWord } from '../../core/guarantees/nearest';
import { Rule } from '../../core/guarantees/rule';
import { WorkloadKind } from '../../core/manifests/decision-declaration';
import { Failure } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';
import { parseDurationMillis } from '../../core/props/hint-code';
import { Answers } from '../../support/decide/profile';

export type QuestionName = keyof Answers;
export type ListName = 'knows' | 'needs' | 'accept';

/** How the answers to a question are written. */
interface AnswerFormat<T> {
  readonly expected: string;
  /** Returns undefined for a text that is no answer. */
  parse(text: string): T | undefined;
  format(value: T): string;
  /** Returns the valid text that is nearest to another, for hints. */
  nearestTo?(text: string): string;
}

interface Question<T> extends AnswerFormat<T> {
  /** The workloads that it affects. */
  readonly kinds: readonly WorkloadKind[];
}

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { d: 86400, h: 3600, m: 60, s: 1 };
const BOOLEANS = new Map([
  ['yes', true],
  ['true', true],
  ['no', false],
  ['false', false],
]);

const YES_OR_NO: AnswerFormat<boolean> = {
  expected: 'yes or no',
  nearestTo: (text) => nearestWord(text, [...BOOLEANS.keys()]).word,
  parse: (text) => BOOLEANS.get(text),
  format: (value) => (value ? 'yes' : 'no'),
};

const COUNT: AnswerFormat<number> = {
  expected: 'a whole number of 1 or more',
  nearestTo: (text) => String(Math.ceil(parseFloat(text))),
  parse: (text) => (/^[1-9]\d{0,8}$/.test(text) ? Number(text) : undefined),
  format: String,
};

const DURATION: AnswerFormat<number> = {
  expected: 'a duration such as 90s, 15m, 4h or 3d, or unlimited',
  nearestTo: (text) => `${parseFloat(text)}m`,
  parse: (text) => {
    if (text === 'unlimited') return Infinity;
    const seconds = (parseDurationMillis(text) ?? NaN) / 1000;
    return Number.isSafeInteger(seconds) ? seconds : undefined;
  },
  format: (seconds) => {
    if (seconds === Infinity) return 'unlimited';
    const [unit, size] = Object.entries(SECONDS_PER_UNIT).find(([, one]) => seconds >= one && seconds % one === 0) ?? [
      's',
      1,
    ];
    return `${seconds / size}${unit}`;
  },
};

/** The items depend on the system, so `checkItems` checks them. */
const LIST: AnswerFormat<readonly string[]> = {
  expected: 'a list with commas, or none',
  parse: (text) =>
    text === 'none'
      ? []
      : [
          ...new Set(
            text
              .split(',')
              .map((item) => item.trim())
              .filter((item) => item !== ''),
          ),
        ].sort(),
  format: (items) => items.join(',') || 'none',
};

function oneOf<T extends string>(values: T[]): AnswerFormat<T> {
  return {
    expected: joinWithConjunction(values),
    nearestTo: (text) => nearestWord(text, values).word,
    parse: (text) => values.find((value) => value === text),
    format: String,
  };
}

/** Joins words as `a, b or c`. */
export function joinWithConjunction(words: readonly string[], conjunction = 'or'): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${conjunction} ${words.at(-1)}`;
}

const CLUSTERS: WorkloadKind[] = ['cluster'];
const SERVICES: WorkloadKind[] = ['cluster', 'stream'];
const ALL_KINDS: WorkloadKind[] = ['cluster', 'stream', 'training', 'batch'];

/** The questions, in the order in which they are printed. */
export const QUESTIONS: { readonly [Name in QuestionName]: Question<Answers[Name]> } = {
  data: { kinds: CLUSTERS, ...oneOf(Object.values(DataRole)) },
  onCall: { kinds: ALL_KINDS, ...oneOf(Object.values(OnCall)) },
  knows: { kinds: ALL_KINDS, ...LIST },
  mayInstallOperators: { kinds: ALL_KINDS, ...YES_OR_NO },
  mayBeManaged: { kinds: ALL_KINDS, ...YES_OR_NO },
  grows: { kinds: SERVICES, ...YES_OR_NO },
  survives: { kinds: SERVICES, ...oneOf(Object.values(Failure)) },
  keepsAcknowledgedWrites: { kinds: CLUSTERS, ...YES_OR_NO },
  servesDuringMaintenance: { kinds: SERVICES, ...YES_OR_NO },
  recoveryPoint: { kinds: CLUSTERS, ...DURATION },
  recoveryTime: { kinds: CLUSTERS, ...DURATION },
  replicas: { kinds: ['cluster', 'training'], ...COUNT },
  zones: { kinds: SERVICES, ...COUNT },
  needs: { kinds: ['stream', 'training', 'batch'], ...LIST },
  accept: { kinds: ALL_KINDS, ...LIST },
};

export const QUESTION_NAMES = Object.keys(QUESTIONS) as QuestionName[];

export const SKILLS: readonly string[] = Object.values(Skill)
  .filter((skill) => skill instanceof Skill)
  .map(({ id }) => id);

/** The ids that programs can accept. */
export const RISK_IDS: readonly string[] = [
  ...DECISION_RISKS,
  ...Object.values(Rule)
    .filter((rule) => rule instanceof Rule)
    .map(({ id }) => id),
];

/** Returns the questions that affect a system. `needs` also affects a cluster that has optional features. */
export function questionsOf({
  kind,
  features,
}: {
  readonly kind: WorkloadKind;
  readonly features?: object;
}): QuestionName[] {
  return QUESTION_NAMES.filter(
    (name) => QUESTIONS[name].kinds.includes(kind) || (name === 'needs' && features !== undefined),
  );
}

export function isListQuestion(name: QuestionName): name is ListName {
  return QUESTIONS[name].parse === LIST.parse;
}

/** Returns an answer as `--set` takes it. */
export function formatAnswer<Name extends QuestionName>(name: Name, value: Answers[Name]): string {
  return QUESTIONS[name].format(value);
}
