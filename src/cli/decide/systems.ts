import { joinWithConjunction } from './questions';
import { SUPPORTED_SYSTEMS } from '../../catalogue/systems';
import { nearestWord } from '../../core/guarantees/nearest';
import { UsageError, throwUsageError } from '../../core/manifests/read/usage-error';
import { Skill } from '../../core/props/decision';
import { SystemProfile } from '../../support/decide/profile';

/** The systems that the library runs. Kafka is first, as in the help. */
export const SYSTEM_PROFILES = SUPPORTED_SYSTEMS.flatMap(({ profiles = [] }) => profiles).sort(
  (a, b) => Number(b.skill === Skill.KAFKA) - Number(a.skill === Skill.KAFKA),
);

/** Well-known systems without a table of operations. */
export const UNSUPPORTED_SYSTEMS = SUPPORTED_SYSTEMS.flatMap(({ withoutProfile = [] }) => withoutProfile);

/** The largest share of a name's letters that a typing error changes. */
const MAX_TYPO_SHARE = 0.4;

/** Returns the system with this name, in any case. */
export function findSystemByName(name: string): SystemProfile | undefined {
  return SYSTEM_PROFILES.find(({ id, aliases = [] }) => [id, ...aliases].includes(normalizeName(name)));
}

/** Throws the error for a system that the command has no facts about. */
export function refuseSystem(where: string, name: string): never {
  const known = joinWithConjunction(SYSTEM_PROFILES.map(({ id }) => id));
  const unknown = UNSUPPORTED_SYSTEMS.find(({ names }) => names.includes(normalizeName(name)));
  if (unknown) {
    throw new UsageError({
      path: where,
      what: 'system',
      problem: `there is no answer for ${unknown.title}: this library doesn't run it, and has no sourced table of what ${unknown.operator} can do`,
      change: 'use cdk8s-data survives, which judges its manifests',
    });
  }
  const names = [
    ...SYSTEM_PROFILES.flatMap(({ id, aliases = [] }) => [id, ...aliases]),
    ...UNSUPPORTED_SYSTEMS.flatMap((one) => one.names),
  ];
  const { word, distance } = nearestWord(normalizeName(name), names);
  const change =
    distance <= MAX_TYPO_SHARE * word.length
      ? `did you mean ${findSystemByName(word)?.id ?? word}?`
      : 'name one of them, or a folder with manifests';
  return throwUsageError(where, 'system', `'${name}'`, known, change);
}

function normalizeName(name: string): string {
  return name
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^apache-/, '');
}
