import { shown, written } from './values';
import { refuse } from '../guarantees/message';
import { SchedulePlan } from '../plan';

/** The lowest and highest value of each field: minute, hour, day of the month, month, day of the week. */
const RANGES = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12],
  [0, 6],
];
const DAY = 24 * 3600;
/** After 28 years, dates have the same days of the week again. */
const DAYS_OF_CYCLE = 28 * 365 + 7;
/** The dates for the last three fields of a schedule. Finding them takes milliseconds, and most schedules are daily. */
const knownDates = new Map<string, number[]>();

/** Returns the values of one field in ascending order, or undefined if it is not valid. */
function valuesOf(field: string, [lowest, highest]: number[]): number[] | undefined {
  const values = new Set<number>();
  for (const part of field.split(',')) {
    const [matched, first, last, step] = /^(?:\*|(\d+)(?:-(\d+))?)(?:\/([1-9]\d*))?$/.exec(part) ?? [];
    const from = Number(first ?? lowest);
    const to = Number(last ?? (first === undefined || step !== undefined ? highest : first));
    if (!matched || from < lowest || to > highest || from > to) return undefined;
    for (let value = from; value <= to; value += Number(step ?? 1)) values.add(value);
  }
  return [...values].sort((a, b) => a - b);
}

/** Returns the seconds after midnight at which a schedule starts, and the numbers of the days of one cycle on which it does. */
function startsOf(
  path: string,
  what: string,
  schedule: string,
): { readonly times: number[]; readonly dates: number[] } {
  const complaint = {
    path,
    what,
    got: shown(schedule),
    change: `write ${written(what, "'0 3 * * *'")} for 03:00 on each day`,
  };
  const fields = typeof schedule === 'string' ? schedule.split(' ') : [];
  const [minutes, hours, days, months, weekdays] =
    fields.length === 5 ? fields.map((field, at) => valuesOf(field, RANGES[at])) : [];
  if (!minutes || !hours || !days || !months || !weekdays) {
    return refuse({
      ...complaint,
      expected: 'five fields with numbers: minute, hour, day of the month, month, day of the week (0 is Sunday)',
    });
  }
  // If both fields for days are restricted, one of them must match.
  const either = [fields[2], fields[4]].every((field) => !/(^|,)\*(\/1)?(,|$)/.test(field));
  const times = hours.flatMap((hour) => minutes.map((minute) => hour * 3600 + minute * 60));
  const key = fields.slice(2).join(' ');
  const dates = knownDates.get(key) ?? datesOf(days, months, weekdays, either);
  knownDates.set(key, dates);
  return dates.length === 0 ? refuse({ ...complaint, expected: 'a date that exists' }) : { times, dates };
}

function datesOf(days: number[], months: number[], weekdays: number[], either: boolean): number[] {
  const dates: number[] = [];
  for (let day = 0; day < DAYS_OF_CYCLE + 366; day++) {
    const date = new Date(day * DAY * 1000);
    const matches = [days.includes(date.getUTCDate()), weekdays.includes(date.getUTCDay())];
    if (months.includes(date.getUTCMonth() + 1) && (either ? matches.includes(true) : !matches.includes(false))) {
      dates.push(day);
    }
  }
  return dates;
}

/**
 * Returns the longest time between two starts of a cron schedule in UTC, in seconds.
 * https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
 * @throws if it does not consist of five numeric fields, or never starts
 */
export function longestInterval(path: string, what: string, schedule: string): number {
  return Math.max(...intervalsOf(path, what, schedule));
}

/** Returns the different times between two starts of a cron schedule in UTC, in seconds. @throws as `longestInterval` does */
export function intervalsOf(path: string, what: string, schedule: string): number[] {
  const { times, dates } = startsOf(path, what, schedule);
  const gaps = (values: number[]) => values.slice(1).map((value, at) => value - values[at]);
  return [...new Set([...gaps(times), ...gaps(dates).map((days) => days * DAY + times[0] - times[times.length - 1])])];
}

/** Returns how often a cron schedule starts at most on a number of consecutive days. @throws as `longestInterval` does */
export function mostStarts(path: string, what: string, schedule: string, days: number): number {
  const { times, dates } = startsOf(path, what, schedule);
  let most = 0;
  for (let first = 0, last = 0; last < dates.length; last++) {
    while (dates[last] - dates[first] >= days) first++;
    most = Math.max(most, last - first + 1);
  }
  return most * times.length;
}

/** The props of work that may have a schedule. */
interface Scheduled {
  readonly schedule?: string;
  readonly timeZone?: string;
  readonly concurrentRuns?: boolean;
}

/** Returns the schedule of work, if it has one. @throws if it is not valid, or never starts */
export function checkedSchedule(
  path: string,
  { schedule, timeZone, concurrentRuns }: Scheduled,
): SchedulePlan | undefined {
  if (schedule === undefined) {
    const [what] = Object.entries({ timeZone, concurrentRuns }).find(([, value]) => value !== undefined) ?? [];
    return what === undefined
      ? undefined
      : refuse({
          path,
          what,
          problem: 'it has no effect without a schedule',
          change: `remove ${what}, or write schedule: '0 3 * * *'`,
        });
  }
  startsOf(path, 'schedule', schedule);
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    refuse({
      path,
      what: 'timeZone',
      got: shown(timeZone),
      expected: 'a name from the IANA time zone database',
      change: "write timeZone: 'Europe/Berlin'",
    });
  }
  return { cron: schedule, timeZone: timeZone ?? 'Etc/UTC', ...(concurrentRuns && { concurrent: true }) };
}

/** JavaScript also accepts offsets, abbreviations such as PST, and names in lower case. Kubernetes does not. */
function isTimeZone(name: string): boolean {
  if (!/^(UTC|[A-Z][A-Za-z]+(\/[A-Z][\w+-]*)+)$/.test(name)) return false;
  try {
    const known = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
    return known === name || known.toLowerCase() !== name.toLowerCase();
  } catch {
    return false;
  }
}
