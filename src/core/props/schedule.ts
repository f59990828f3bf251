import { CalendarCron, IntervalCron, parseCron, normalizeCronSpaces } from './cron';
import { formatValue, formatPropCode } from './values';
import { refuse } from '../guarantees/message';
import { nearestWord } from '../guarantees/nearest';
import { memoize } from '../manifests/lookups';
import { SchedulePlan } from '../plan';

const SECONDS_PER_DAY = 24 * 3600;
/** After 28 years, dates have the same days of the week again. */
const DAYS_OF_CYCLE = 28 * 365 + 7;
/** The name of a CronJob's Job ends in the minute of its start, so there is at most one in a minute. */
const MIN_INTERVAL_SECONDS = 60;
/** The dates for the last three fields of a schedule. Finding them takes milliseconds, and most schedules are daily. */
const datesCache = new Map<string, number[]>();

/** The seconds after midnight at which a schedule starts, and the numbers of the days of one cycle on which it does. */
interface CalendarStarts {
  readonly times: number[];
  readonly dates: number[];
}

function resolveStartTimes(path: string, what: string, schedule: string): CalendarStarts | IntervalCron {
  const errorParts = { path, what, got: formatValue(schedule) };
  const cron = parseCron(schedule);
  if (cron === undefined) {
    return refuse({
      ...errorParts,
      expected:
        'five fields (minute, hour, day of the month, month, day of the week from 0 to 6), a macro such as @daily, or an interval such as @every 90m',
      change: suggestCronSyntax(what, String(schedule)),
    });
  }
  if ('everySeconds' in cron) return cron;
  const times = cron.hours.flatMap((hour) => cron.minutes.map((minute) => hour * 3600 + minute * 60));
  const key = [cron.days, cron.months, cron.weekdays, cron.matchesEitherDay].join(' ');
  const dates = datesCache.get(key) ?? matchingDates(cron);
  datesCache.set(key, dates);
  if (dates.length === 0) {
    refuse({ ...errorParts, expected: 'a date that exists', change: 'correct the day or the month' });
  }
  return { times, dates };
}

/** Returns a hint with the same times in the syntax of CronJobs, if the schedule is in another known syntax. */
function suggestCronSyntax(what: string, input: string): string {
  const [, timeZone, schedule] = /^(?:(?:CRON_)?TZ=(\S+) )?(.*)$/.exec(normalizeCronSpaces(input))!;
  const withoutSeconds = schedule.replace(/^\d+ (?=(\S+ ){4}\S+$)/, '');
  const suggestion = [
    withoutSeconds.replace(/ \S+$/, withSundayAsZero),
    schedule.toLowerCase().replace(/^@?/, '@'),
    schedule.replace(/^@?every (\d+) ?d(ays?)?$/i, (_, days) => `@every ${days * 24}h`),
    schedule.replace(/^(\d\d?):(\d\d)$/, (_, hour, minute) => `${Number(minute)} ${Number(hour)} * * *`),
  ].find(parseCron);
  if (suggestion === undefined) {
    return `correct it; for example, ${formatPropCode(what, "'0 3 * * *'")} starts at 03:00 on each day`;
  }
  const change = `write ${formatPropCode(what, formatValue(suggestion))}`;
  if (timeZone === undefined) return change;
  return what === 'schedule' ? `${change}, timeZone: '${timeZone}'` : `${change}, with its hours converted to UTC`;
}

/** Rewrites Sunday in the weekday field as 0. Other cron dialects take a 7 for it, also at the end of a range. */
function withSundayAsZero(weekdays: string): string {
  return weekdays.replace(/-(7|sun)(?=,|$)/i, '-6,0').replace(/(?<=[ ,])7(?=,|$)/, '0');
}

function matchingDates({ days, months, weekdays, matchesEitherDay }: CalendarCron): number[] {
  const dates: number[] = [];
  const startOf = (month: number) => Date.UTC(1970, month) / 1000 / SECONDS_PER_DAY;
  for (let month = 0; startOf(month) < DAYS_OF_CYCLE + 366; month++) {
    if (!months.includes((month % 12) + 1)) continue;
    const [first, end] = [startOf(month), Math.min(startOf(month + 1), DAYS_OF_CYCLE + 366)];
    for (let day = first; day < end; day++) {
      const isDay = days.includes(day - first + 1);
      const isWeekday = weekdays.includes((day + 4) % 7); // 1970 began on a Thursday
      if (matchesEitherDay ? isDay || isWeekday : isDay && isWeekday) dates.push(day);
    }
  }
  return dates;
}

/**
 * Returns a schedule for manifests.
 * https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
 * @throws if a CronJob would refuse it, or it never starts
 */
export function checkCron(path: string, what: string, schedule: string): string {
  resolveStartTimes(path, what, schedule);
  return normalizeCronSpaces(schedule);
}

/** Returns the longest time between two starts of a cron schedule in UTC, in seconds. @throws as `checkCron` does */
export function maxCronIntervalSeconds(path: string, what: string, schedule: string): number {
  return Math.max(...cronIntervalsSeconds(path, what, schedule));
}

/** Returns the different times between two starts of a cron schedule in UTC, in seconds. @throws as `checkCron` does */
export function cronIntervalsSeconds(path: string, what: string, schedule: string): number[] {
  const starts = resolveStartTimes(path, what, schedule);
  if ('everySeconds' in starts) return [Math.max(MIN_INTERVAL_SECONDS, starts.everySeconds)];
  const { times, dates } = starts;
  return [
    ...new Set([
      ...distinctGaps(times),
      ...distinctGaps(dates).map((days) => days * SECONDS_PER_DAY + times[0] - times[times.length - 1]),
    ]),
  ];
}

/** Returns the different distances between neighbours. They are kept, because a schedule has up to 10,000 dates. */
const distinctGaps = memoize((values: readonly number[]) => [
  ...new Set(values.slice(1).map((value, index) => value - values[index])),
]);

/** Returns how often a cron schedule starts at most on a number of consecutive days. @throws as `checkCron` does */
export function maxStartsWithinDays(path: string, what: string, schedule: string, days: number): number {
  const starts = resolveStartTimes(path, what, schedule);
  if ('everySeconds' in starts) return Math.ceil((days * SECONDS_PER_DAY) / starts.everySeconds);
  const { times, dates } = starts;
  let maxDates = 0;
  for (let first = 0, last = 0; last < dates.length; last++) {
    while (dates[last] - dates[first] >= days) first++;
    maxDates = Math.max(maxDates, last - first + 1);
  }
  return maxDates * times.length;
}

/** The props of work that may have a schedule. */
interface ScheduleProps {
  readonly schedule?: string;
  readonly timeZone?: string;
  readonly concurrentRuns?: boolean;
}

/** Returns the schedule of work, if it has one. @throws if it is not valid, or never starts */
export function resolveSchedule(
  path: string,
  { schedule, timeZone, concurrentRuns }: ScheduleProps,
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
  const cron = checkCron(path, 'schedule', schedule);
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    refuse({
      path,
      what: 'timeZone',
      got: formatValue(timeZone),
      expected: 'a name from the IANA time zone database',
      change: suggestTimeZone(String(timeZone)),
    });
  }
  return { cron, timeZone: timeZone ?? 'Etc/UTC', ...(concurrentRuns && { concurrent: true }) };
}

/** The names in the IANA database that have no area. */
const ZONES_WITHOUT_AREA = `
  CET CST6CDT Cuba EET EST EST5EDT Egypt Eire GB GB-Eire GMT GMT+0 GMT-0 GMT0 Greenwich HST Hongkong Iceland Iran Israel Jamaica Japan Kwajalein
  Libya MET MST MST7MDT NZ NZ-CHAT Navajo PRC PST8PDT Poland Portugal ROC ROK Singapore Turkey UCT UTC Universal W-SU WET Zulu`
  .trim()
  .split(/\s+/);

/**
 * Whether Kubernetes accepts the name of a time zone. JavaScript also accepts offsets, abbreviations such as PST, and
 * names in lower case.
 */
function isTimeZone(name: string): boolean {
  if (ZONES_WITHOUT_AREA.includes(name)) return true;
  const canonical = /^[A-Z][A-Za-z]+(\/[A-Z][\w+-]*)+$/.test(name) ? canonicalZone(name) : undefined;
  return canonical !== undefined && (canonical === name || canonical.toLowerCase() !== name.toLowerCase());
}

function canonicalZone(name: string): string | undefined {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    return undefined;
  }
}

function suggestTimeZone(input: string): string {
  const name = input.trim().replace(/ /g, '_');
  const zones = Intl.supportedValuesOf('timeZone');
  const { word, distance } = nearestWord(name, zones);
  const suggestion = [
    canonicalZone(name),
    zones.find((zone) => zone.toLowerCase().endsWith(`/${name.toLowerCase()}`)),
    distance <= 2 ? word : undefined,
  ].find((zone) => zone !== undefined && isTimeZone(zone));
  return suggestion
    ? `write timeZone: '${suggestion}'`
    : "write the area and the city of your zone, such as 'Europe/Berlin'";
}
