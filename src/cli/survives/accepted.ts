import { existsSync } from 'fs';
import { isWorse } from './judge/explain';
import { EventName, EVENTS, Report, SystemReport, Verdict, VERDICTS } from './report';
import { jsonText } from '../../core/manifests/json-text';
import { indexed } from '../../core/manifests/once';
import { wrong } from '../../core/manifests/read/usage-error';
import { isMap } from '../../core/manifests/value';
import { readAccepted } from '../command/accepted-file';

/** The default file, in the working directory. Its name does not end like that of a YAML file, so kubectl and GitOps tools ignore it. */
export const ACCEPTED_FILE = 'cdk8s-data.survives';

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

type Entry = Acceptance | Exemption;

const KEYS = ['system', 'event', 'verdict', 'reason'];

/** Returns the name of a system with its namespace. */
export function fullNameOf({ namespace, name }: SystemReport): string {
  return namespace === undefined ? name : `${namespace}/${name}`;
}

/** Returns the accepted findings. Only a file that is named explicitly must exist. */
export function acceptedFindings(named?: string): Entry[] {
  return named === undefined && !existsSync(ACCEPTED_FILE) ? [] : readAccepted(named ?? ACCEPTED_FILE, KEYS, checked);
}

function checked(entry: unknown, place: string): Entry {
  if (!isMap(entry)) {
    return wrong(
      place,
      'accepted finding',
      jsonText(entry),
      `a map with ${KEYS.join(', ')}`,
      'write "system: " before the system',
    );
  }
  const keys = [...(Object.hasOwn(entry, 'notJudged') ? ['notJudged', 'reason'] : KEYS), 'environment'];
  const unknown = Object.keys(entry).find((key) => !keys.includes(key));
  if (unknown !== undefined) {
    wrong(place, 'accepted finding', `the key ${unknown}`, keys.join(', '), 'correct or remove it');
  }
  const got = (key: string) => (entry[key] === undefined || entry[key] === null ? 'nothing' : jsonText(entry[key]));
  const text = (key: string, change: string): string =>
    typeof entry[key] === 'string' && entry[key].trim() !== ''
      ? entry[key].trim()
      : wrong(place, key, got(key), 'a text', change);
  const oneOf = <Value>(key: string, values: readonly Value[]) =>
    values.find((value) => value === entry[key]) ??
    wrong(place, key, got(key), `one of ${values.join(', ')}`, 'copy the entry from the output of --require');
  const environment =
    entry.environment === undefined ? undefined : text('environment', 'copy the name from the output');
  if (keys.includes('notJudged')) {
    return {
      environment,
      notJudged: text('notJudged', 'copy the name from the output'),
      reason: text('reason', 'write why it needs no verdict'),
    };
  }
  return {
    environment,
    system: text('system', 'copy the name from the output'),
    event: oneOf('event', EVENTS),
    verdict: oneOf('verdict', VERDICTS),
    reason: text('reason', 'write why the finding is acceptable'),
  };
}

/** An entry accepts its verdict and better ones. `unknown` may be any verdict, so only an entry for `unknown` or for lost data accepts it. */
function accepts({ system, event, verdict }: Acceptance, found: SystemReport): boolean {
  const is = found.events[event].verdict;
  return (
    system === fullNameOf(found) &&
    is !== 'serves' &&
    (is === verdict || (is === 'unknown' ? verdict === 'loses-data' : verdict !== 'unknown' && !isWorse(is, verdict)))
  );
}

/** Returns the report with the reasons of accepted findings, and a warning for each entry that accepts nothing. */
export function withAccepted(report: Report, entries: readonly Entry[]): { report: Report; warnings: string[] } {
  const used = new Set<Entry>();
  const byName = indexed(entries, (entry) => ['system' in entry ? entry.system : entry.notJudged]);
  const entriesFor = (name: string, environment?: string) =>
    (byName.get(name) ?? []).filter((entry) => (entry.environment ?? environment) === environment);
  const systems = report.systems.map((system) => {
    const events = { ...system.events };
    for (const entry of entriesFor(fullNameOf(system), system.environment)) {
      if (!('system' in entry) || !accepts(entry, system)) continue;
      used.add(entry);
      events[entry.event] = { ...events[entry.event], accepted: entry.reason };
    }
    return { ...system, events };
  });
  const notJudged = report.notJudged.map((one) => {
    const entry = entriesFor(one.name, one.environment).find((candidate) => 'notJudged' in candidate);
    if (entry) used.add(entry);
    return { ...one, accepted: entry?.reason };
  });
  const warnings = entries
    .filter((entry) => !used.has(entry))
    .map(
      (entry) =>
        `the accepted finding ${'system' in entry ? `${entry.system}, ${entry.event}, ${entry.verdict}` : entry.notJudged} matches no finding`,
    );
  return { report: { ...report, systems, notJudged }, warnings };
}
