import {
  joinWithConjunction,
  isListQuestion,
  ListName,
  QuestionName,
  QUESTIONS,
  questionsOf,
  RISK_IDS,
  SKILLS,
} from './questions';
import { nearestWord } from '../../core/guarantees/nearest';
import { UsageError, throwUsageError } from '../../core/manifests/read/usage-error';
import { Failure } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';
import { Answers, isService, SystemProfile } from '../../support/decide/profile';
import { readingsOfAmount } from '../command/amount';

/** The answers that were given. The others have defaults. */
export type GivenAnswers = Partial<Answers>;

const DEFAULT_REPLICAS = 3;
const DEFAULT_TRAINING_PODS = 4;
const DEFAULT_ZONES = 3;

/** Fills in the defaults. A default never contradicts a given answer: one replica, for example, survives no failure. */
export function withDefaultAnswers(system: SystemProfile, given: GivenAnswers): Answers {
  const { kind } = system;
  const data = given.data ?? system.defaultDataRole ?? DataRole.REBUILDABLE;
  const survives = given.survives ?? defaultSurvives(system, given);
  const servesDuringMaintenance = given.servesDuringMaintenance ?? (kind === 'cluster' && survives !== Failure.NONE);
  const replicated = survives !== Failure.NONE || servesDuringMaintenance;
  return {
    data,
    onCall: OnCall.OFFICE,
    knows: [Skill.KUBERNETES, Skill.OPERATORS, ...(kind === 'cluster' ? [Skill.RESTORES] : []), system.skill]
      .map(({ id }) => id)
      .sort(),
    mayInstallOperators: false,
    mayBeManaged: true,
    grows: false,
    survives,
    keepsAcknowledgedWrites:
      kind === 'cluster' &&
      (data === DataRole.RECORD || (data === DataRole.REBUILDABLE && !system.replicatesAsynchronously)),
    servesDuringMaintenance,
    recoveryPoint: Infinity,
    recoveryTime: Infinity,
    replicas: defaultReplicas(system, replicated),
    zones: DEFAULT_ZONES,
    needs: [],
    accept: [],
    ...given,
  };
}

function defaultSurvives(system: SystemProfile, given: GivenAnswers): Failure {
  const single = given.replicas === 1 || !isService(system);
  if (single) return Failure.NONE;
  return given.zones === 1 ? Failure.NODE : Failure.ZONE;
}

function defaultReplicas({ kind }: SystemProfile, replicated: boolean): number {
  if (kind === 'training') return DEFAULT_TRAINING_PODS;
  return replicated ? DEFAULT_REPLICAS : 1;
}

/** Parses one answer. `where`: its origin, for errors. */
export function parseAnswer<Name extends QuestionName>(
  where: string,
  system: SystemProfile,
  name: Name,
  text: string,
): Answers[Name] {
  const { parse, expected, format, nearestTo } = QUESTIONS[name];
  const value = parse(text.trim().toLowerCase());
  if (value === undefined) {
    const meant = readingsOfAmount(text.trim().toLowerCase())
      .map((typed) => parse(typed) ?? parse(nearestTo?.(typed) ?? ''))
      .filter((one) => one !== undefined);
    const suggestions = meant.length > 0 ? meant : [withDefaultAnswers(system, {})[name]];
    throwUsageError(
      where,
      name,
      `'${text}'`,
      expected,
      `write ${name}=${suggestions.map((one) => format(one)).join(' or ')}`,
    );
  }
  if (isListQuestion(name)) checkItems(where, system, name, value as readonly string[]);
  return value;
}

/**
 * Parses the answers of a program or a record. It ignores those that don't affect the system, because one object can
 * describe a team for all workloads.
 */
export function parseAnswers(
  where: string,
  system: SystemProfile,
  texts: Readonly<Record<string, string>>,
): GivenAnswers {
  const given = questionsOf(system).filter((name) => Object.hasOwn(texts, name));
  return Object.fromEntries(given.map((name) => [name, parseAnswer(where, system, name, texts[name])]));
}

/** The valid items of a list. */
export function validListItems(system: SystemProfile, name: ListName): readonly string[] {
  return { knows: SKILLS, accept: RISK_IDS, needs: Object.keys(system.features ?? {}) }[name];
}

function checkItems(where: string, system: SystemProfile, name: ListName, items: readonly string[]): void {
  const known = validListItems(system, name);
  for (const item of items.filter((one) => !known.includes(one))) {
    const expected = name === 'accept' ? 'the id of a risk' : joinWithConjunction([...known, 'none']);
    throwUsageError(where, name, `'${item}'`, expected, `did you mean ${nearestWord(item, [...known, 'none']).word}?`);
  }
}

/** Returns the given answers that can't both be true, with the reason. */
export function findContradiction(
  given: GivenAnswers,
): { names: [QuestionName, QuestionName]; because: string } | undefined {
  const {
    data,
    survives = Failure.NONE,
    servesDuringMaintenance,
    recoveryPoint = Infinity,
    recoveryTime = Infinity,
    replicas,
    zones,
  } = given;
  const recovery = firstRecoveryObjective(recoveryPoint, recoveryTime);
  if (data === DataRole.CACHE && recovery) {
    return { names: ['data', recovery], because: 'a cache fills again, and is not restored' };
  }
  // Synthesis permits the others with an accepted risk.
  if (given.accept?.some((id) => /^(availability|placement|quorum|replication)\//.test(id))) return undefined;
  if (zones === 1 && survives === Failure.ZONE) {
    return { names: ['zones', 'survives'], because: 'no zone is left when the only one is lost' };
  }
  if (replicas === 1 && survives !== Failure.NONE) {
    return { names: ['replicas', 'survives'], because: 'no member is left when the only one is lost' };
  }
  if (replicas === 1 && servesDuringMaintenance) {
    return { names: ['replicas', 'servesDuringMaintenance'], because: 'no member serves while the only one restarts' };
  }
  return undefined;
}

function firstRecoveryObjective(recoveryPoint: number, recoveryTime: number): QuestionName | undefined {
  if (recoveryPoint < Infinity) return 'recoveryPoint';
  return recoveryTime < Infinity ? 'recoveryTime' : undefined;
}

/** @throws if two answers contradict each other */
export function checkConsistent(where: string, given: GivenAnswers): void {
  const found = findContradiction(given);
  if (found === undefined) return;
  const [one, other] = found.names.map(
    <Name extends QuestionName>(name: Name) => `${name}=${QUESTIONS[name].format(given[name]!)}`,
  );
  throw new UsageError({
    path: where,
    what: 'answers',
    problem: `${one} contradicts ${other}, because ${found.because}`,
    change: 'change one of them',
  });
}
