// Schedules of faults, and their notation: `no-dns primary 0-30, crash replica.1 10, rolling-restart 5`.
// A step has a fault, a role, and the seconds at which it begins and ends. `.1` selects the second member of the role,
// and `/proxy` a sidecar.
import { hash } from 'crypto';
import { FAULT_NAMES, FaultName } from './faults';
import { Role, Target } from './target';

export interface Step {
  readonly fault: FaultName;
  readonly role: string;
  readonly index: number;
  readonly sidecar?: string;
  readonly from: number;
  readonly until: number;
}

export interface Schedule {
  readonly steps: readonly Step[];
  /** The second at which a rolling restart begins. */
  readonly rollingRestart?: number;
  /** The seed from which it was generated. */
  readonly seed?: number;
}

/** The duration of a fault that comes alone. */
export const ALONE_SECONDS = 60;
/** The number of seeded pairs that run by default. */
export const DEFAULT_PAIRS = 2;

const ROLLING_RESTART = 'rolling-restart';
const PAIR_SECONDS = [10, 30, 60];
const DELAY_SECONDS = [0, 3, 8, 20];

function applies(fault: FaultName, { sidecars = [], without = [] }: Role): boolean {
  return !without.includes(fault) && (fault !== 'frozen-sidecar' || sidecars.length > 0);
}

function possibleFaults(roles: readonly Role[]): FaultName[] {
  return FAULT_NAMES.filter((fault) => roles.some((role) => applies(fault, role)));
}

function endOf(fault: FaultName, from: number, seconds: number): number {
  return fault === 'crash' ? from : from + seconds;
}

/** Returns a schedule for each fault, and for each sidecar, by the name of its experiment. */
export function eachFaultAlone(roles: readonly Role[]): Record<string, Schedule> {
  const schedules: Record<string, Schedule> = {};
  for (const fault of possibleFaults(roles)) {
    const role = roles.find((each) => applies(fault, each))!;
    const step = { fault, role: role.name, index: 0, from: 0, until: endOf(fault, 0, ALONE_SECONDS) };
    if (fault === 'frozen-sidecar') {
      role.sidecars!.forEach((sidecar) => (schedules[`frozen-${sidecar}`] = { steps: [{ ...step, sidecar }] }));
    } else {
      schedules[fault] = { steps: [step] };
    }
  }
  return schedules;
}

/**
 * Returns two different faults, of which the second begins before the first has ended or soon after a crash. A third of
 * the pairs have a rolling restart.
 */
export function seededPair(seed: number, roles: readonly Role[]): Schedule {
  let draws = 0;
  const pick = <T>(choices: readonly T[]) =>
    choices[hash('sha256', `${seed} ${draws++}`, 'buffer').readUInt32BE() % choices.length];
  const pickStep = (faults: readonly FaultName[], from: number): Step => {
    const fault = pick(faults);
    const role = pick(roles.filter((each) => applies(fault, each)));
    return {
      fault,
      role: role.name,
      index: pick([...Array(role.count).keys()]),
      sidecar: fault === 'frozen-sidecar' ? pick(role.sidecars!) : undefined,
      from,
      until: endOf(fault, from, pick(PAIR_SECONDS)),
    };
  };
  const faults = possibleFaults(roles);
  const first = pickStep(faults, 0);
  const delay = pick(DELAY_SECONDS.filter((seconds) => first.fault === 'crash' || seconds < first.until));
  const second = pickStep(
    faults.filter((fault) => fault !== first.fault),
    delay,
  );
  return { steps: [first, second], rollingRestart: pick([undefined, undefined, pick([0, delay])]), seed };
}

/**
 * Returns a schedule in which these members restart on full disks. Replicas grow at the same rate, so their disks fill
 * together.
 */
export function restartOnFullDisks(...members: string[]): string {
  return members.map((member) => `full-disk ${member} 0-${ALONE_SECONDS}, crash ${member} 10`).join(', ');
}

export function formatSchedule({ steps, rollingRestart }: Schedule): string {
  const parts = steps.map(({ fault, role, index, sidecar, from, until }) => {
    const place = `${role}${index > 0 ? `.${index}` : ''}${sidecar ? `/${sidecar}` : ''}`;
    return `${fault} ${place} ${from}${until > from ? `-${until}` : ''}`;
  });
  if (rollingRestart !== undefined) {
    parts.push(`${ROLLING_RESTART} ${rollingRestart}`);
  }
  return parts.join(', ');
}

export function parseSchedule(text: string): Schedule {
  const steps: Step[] = [];
  let rollingRestart: number | undefined;
  for (const part of text.split(',').map((each) => each.trim())) {
    const restart = new RegExp(`^${ROLLING_RESTART} (\\d+)$`).exec(part);
    if (restart) {
      rollingRestart = Number(restart[1]);
    } else {
      steps.push(parseStep(part));
    }
  }
  return { steps, rollingRestart };
}

function parseStep(text: string): Step {
  const [, name, role, index = 0, sidecar, from, until = from] =
    /^(\S+) ([\w-]+)(?:\.(\d+))?(?:\/([\w-]+))? (\d+)(?:-(\d+))?$/.exec(text) ?? [];
  const fault = FAULT_NAMES.find((each) => each === name);
  if (!fault) {
    throw new Error(`"${text}" is no step. Write one like "hung-disk primary 0-30", with ${FAULT_NAMES.join(', ')}.`);
  }
  return { fault, role, index: Number(index), sidecar, from: Number(from), until: Number(until) };
}

/**
 * Returns the schedules of a run, by the names of their experiments.
 * `SCHEDULE` selects one schedule. `PAIRS` is the number of seeded pairs, and `SEED` the seed of the first.
 */
export function selectSchedules(
  { roles, kept }: Pick<Target, 'roles' | 'kept'>,
  { SCHEDULE, PAIRS, SEED }: NodeJS.ProcessEnv = {},
): Record<string, Schedule> {
  if (SCHEDULE) {
    return { selected: parseSchedule(SCHEDULE) };
  }
  const seeds = Array.from({ length: Number(PAIRS ?? DEFAULT_PAIRS) }, (_, i) => Number(SEED ?? 1) + i);
  return {
    ...eachFaultAlone(roles),
    ...Object.fromEntries(Object.entries(kept).map(([name, text]) => [name, parseSchedule(text)])),
    ...Object.fromEntries(seeds.map((seed) => [`pair-${seed}`, seededPair(seed, roles)])),
  };
}
