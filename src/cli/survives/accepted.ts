import { existsSync } from 'fs';
import { ACCEPTED_FILE } from './usage';
import { stringifyJson } from '../../core/manifests/json-text';
import { groupByKeys } from '../../core/manifests/lookups';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { Fields } from '../../core/manifests/value';
import { Verdict, VERDICTS } from '../../support/model/verdict';
import { checkEntryKeys, readAcceptedFile } from '../command/accepted-file';
import { misspellingHint } from '../command/misspelling';
import { isWorseVerdict } from '../model/judge/explain';
import { EventName, EVENTS, Report, SystemReport } from '../model/report';

/** A finding that a person reviewed. */
interface Acceptance {
  /** The system as in the text output: `shop/db`. */
  readonly system: string;
  readonly event: EventName;
  readonly verdict: Verdict;
  readonly reason: string;
  /** Without it, the entry applies to all environments. */
  readonly environment?: string;
}

/** An object or a file that was not judged, and that a person reviewed. */
interface Exemption extends Pick<Acceptance, 'reason' | 'environment'> {
  /** Its name in the text output: `shop/Deployment/notes`. */
  readonly notJudged: string;
}

type AcceptedEntry = Acceptance | Exemption;

const ACCEPTANCE_KEYS = ['system', 'event', 'verdict', 'reason'];

/** Returns the name of a system with its namespace. */
export function qualifiedSystemName({ namespace, name }: SystemReport): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Returns the accepted findings. Only a file that is named explicitly must exist. */
export function readAcceptedFindings(file?: string): AcceptedEntry[] {
  return file === undefined && !existsSync(ACCEPTED_FILE)
    ? []
    : readAcceptedFile(file ?? ACCEPTED_FILE, ACCEPTANCE_KEYS, parseAcceptedEntry);
}

function parseAcceptedEntry(entry: Fields, place: string): AcceptedEntry {
  const keys = [...(Object.hasOwn(entry, 'notJudged') ? ['notJudged', 'reason'] : ACCEPTANCE_KEYS), 'environment'];
  checkEntryKeys(entry, place, keys);
  const formatField = (key: string) =>
    entry[key] === undefined || entry[key] === null ? 'nothing' : stringifyJson(entry[key]);
  const readText = (key: string, change: string): string =>
    typeof entry[key] === 'string' && entry[key].trim() !== ''
      ? entry[key].trim()
      : throwUsageError(place, key, formatField(key), 'a text', change);
  const readChoice = <Value extends string>(key: string, values: readonly Value[]) =>
    values.find((value) => value === entry[key]) ??
    throwUsageError(
      place,
      key,
      formatField(key),
      `one of ${values.join(', ')}`,
      misspellingHint(String(entry[key]), values) ?? 'copy the entry from the output of --require',
    );
  const environment =
    entry.environment === undefined ? undefined : readText('environment', 'copy the name from the output');
  if (keys.includes('notJudged')) {
    return {
      environment,
      notJudged: readText('notJudged', 'copy the name from the output'),
      reason: readText('reason', 'write why it needs no verdict'),
    };
  }
  return {
    environment,
    system: readText('system', 'copy the name from the output'),
    event: readChoice('event', EVENTS),
    verdict: readChoice('verdict', VERDICTS),
    reason: readText('reason', 'write why the finding is acceptable'),
  };
}

/**
 * Whether an entry accepts a finding of the system. It accepts its verdict and better ones. `unknown` may be any
 * verdict, so only an entry for `unknown` or for lost data accepts it.
 */
function acceptsFinding({ system, event, verdict }: Acceptance, report: SystemReport): boolean {
  const actual = report.events[event].verdict;
  return (
    system === qualifiedSystemName(report) &&
    actual !== 'serves' &&
    (actual === verdict ||
      (actual === 'unknown' ? verdict === 'loses-data' : verdict !== 'unknown' && !isWorseVerdict(actual, verdict)))
  );
}

/** Returns the report with the reasons of accepted findings, and a warning for each entry that accepts nothing. */
export function withAcceptedFindings(
  report: Report,
  entries: readonly AcceptedEntry[],
): { report: Report; warnings: string[] } {
  const used = new Set<AcceptedEntry>();
  const byName = groupByKeys(entries, (entry) => ['system' in entry ? entry.system : entry.notJudged]);
  const entriesFor = (name: string, environment?: string) =>
    (byName.get(name) ?? []).filter((entry) => (entry.environment ?? environment) === environment);
  const systems = report.systems.map((system) => {
    const events = { ...system.events };
    for (const entry of entriesFor(qualifiedSystemName(system), system.environment)) {
      if (!('system' in entry) || !acceptsFinding(entry, system)) continue;
      used.add(entry);
      events[entry.event] = { ...events[entry.event], accepted: entry.reason };
    }
    return { ...system, events };
  });
  const notJudged = report.notJudged.map((item) => {
    const entry = entriesFor(item.name, item.environment).find((candidate) => 'notJudged' in candidate);
    if (entry) used.add(entry);
    return { ...item, accepted: entry?.reason };
  });
  const warnings = entries
    .filter((entry) => !used.has(entry))
    .map(
      (entry) =>
        `the accepted finding ${'system' in entry ? `${entry.system}, ${entry.event}, ${entry.verdict}` : entry.notJudged} matches no finding`,
    );
  return { report: { ...report, systems, notJudged }, warnings };
}
