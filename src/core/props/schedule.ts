import { CalendarCron, IntervalCron, parseCron, tidyCron } from './cron';
import { shown, written } from './values';
import { refuse } from '../guarantees/message';
import { nearest } from '../guarantees/nearest';
import { SchedulePlan } from '../plan';

const DAY = 24 * 3600;
/** After 28 years, dates have the same days of the week again. */
const DAYS_OF_CYCLE = 28 * 365 + 7;
/** The name of a CronJob's Job ends in the minute of its start, so there is at most one in a minute. */
const LEAST_INTERVAL = 60;
/** The dates for the last three fields of a schedule. Finding them takes milliseconds, and most schedules are daily. */
const knownDates = new Map<string, number[]>();

/** The seconds after midnight at which a schedule starts, and the numbers of the days of one cycle on which it does. */
interface CalendarStarts {
  readonly times: number[];
  readonly dates: number[];
}

function startsOf(path: string, what: string, schedule: string): CalendarStarts | IntervalCron {
  const complaint = { path, what, got: shown(schedule) };
  const cron = typeof schedule === 'string' ? parseCron(schedule) : undefined;
  if (cron === undefined) {
    return refuse({
      ...complaint,
      expected:
        'five fields (minute, hour, day of the month, month, day of the week from 0 to 6), a macro such as @daily, or an interval such as @every 90m',
      change: correction(what, String(schedule)),
    });
  }
  if ('everySeconds' in cron) return cron;
  const times = cron.hours.flatMap((hour) => cron.minutes.map((minute) => hour * 3600 + minute * 60));
  const key = [cron.days, cron.months, cron.weekdays, cron.eitherDay].join(' ');
  const dates = knownDates.get(key) ?? datesOf(cron);
  knownDates.set(key, dates);
  if (dates.length === 0) {
    refuse({ ...complaint, expected: 'a date that exists', change: 'correct the day or the month' });
  }
  return { times, dates };
}

/** Returns a hint with the same times in the syntax of CronJobs, if the schedule is in another known syntax. */
function correction(what: string, typed: string): string {
  const [, timeZone, schedule] = /^(?:(?:CRON_)?TZ=(\S+) )?(.*)$/.exec(tidyCron(typed))!;
  const withoutSeconds = schedule.replace(/^\d+ (?=(\S+ ){4}\S+$)/, '');
  const meant = [
    withoutSeconds.replace(/ \S+$/, withSundayAsZero),
    schedule.toLowerCase().replace(/^@?/, '@'),
    schedule.replace(/^@?every (\d+) ?d(ays?)?$/i, (_, days) => `@every ${days * 24}h`),
    schedule.replace(/^(\d\d?):(\d\d)$/, (_, hour, minute) => `${Number(minute)} ${Number(hour)} * * *`),
  ].find(parseCron);
  if (meant === undefined) {
    return `correct it; for example, ${written(what, "'0 3 * * *'")} starts at 03:00 on each day`;
  }
  const change = `write ${written(what, shown(meant))}`;
  if (timeZone === undefined) return change;
  return what === 'schedule' ? `${change}, timeZone: '${timeZone}'` : `${change}, with its hours converted to UTC`;
}

/** Other crons take a 7 for Sunday, also at the end of a range. */
function withSundayAsZero(weekdays: string): string {
  return weekdays.replace(/-(7|sun)(?=,|$)/i, '-6,0').replace(/(?<=[ ,])7(?=,|$)/, '0');
}

function datesOf({ days, months, weekdays, eitherDay }: CalendarCron): number[] {
  const dates: number[] = [];
  for (let day = 0; day < DAYS_OF_CYCLE + 366; day++) {
    const date = new Date(day * DAY * 1000);
    const matches = [days.includes(date.getUTCDate()), weekdays.includes(date.getUTCDay())];
    if (months.includes(date.getUTCMonth() + 1) && (eitherDay ? matches.includes(true) : !matches.includes(false))) {
      dates.push(day);
    }
  }
  return dates;
}

/**
 * Returns a schedule for manifests. https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax
 * @throws if a CronJob would refuse it, or it never starts
 */
export function checkedCron(path: string, what: string, schedule: string): string {
  startsOf(path, what, schedule);
  return tidyCron(schedule);
}

/** Returns the longest time between two starts of a cron schedule in UTC, in seconds. @throws as `checkedCron` does */
export function longestInterval(path: string, what: string, schedule: string): number {
  return Math.max(...intervalsOf(path, what, schedule));
}

/** Returns the different times between two starts of a cron schedule in UTC, in seconds. @throws as `checkedCron` does */
export function intervalsOf(path: string, what: string, schedule: string): number[] {
  const starts = startsOf(path, what, schedule);
  if ('everySeconds' in starts) return [Math.max(LEAST_INTERVAL, starts.everySeconds)];
  const { times, dates } = starts;
  const gaps = (values: number[]) => values.slice(1).map((value, at) => value - values[at]);
  return [...new Set([...gaps(times), ...gaps(dates).map((days) => days * DAY + times[0] - times[times.length - 1])])];
}

/** Returns how often a cron schedule starts at most on a number of consecutive days. @throws as `checkedCron` does */
export function mostStarts(path: string, what: string, schedule: string, days: number): number {
  const starts = startsOf(path, what, schedule);
  if ('everySeconds' in starts) return Math.ceil((days * DAY) / starts.everySeconds);
  const { times, dates } = starts;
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
  const cron = checkedCron(path, 'schedule', schedule);
  if (timeZone !== undefined && !isTimeZone(timeZone)) {
    refuse({
      path,
      what: 'timeZone',
      got: shown(timeZone),
      expected: 'a name from the IANA time zone database',
      change: timeZoneCorrection(String(timeZone)),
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

/** JavaScript also accepts offsets, abbreviations such as PST, and names in lower case. Kubernetes does not. */
function isTimeZone(name: string): boolean {
  if (ZONES_WITHOUT_AREA.includes(name)) return true;
  const known = /^[A-Z][A-Za-z]+(\/[A-Z][\w+-]*)+$/.test(name) ? canonicalZone(name) : undefined;
  return known !== undefined && (known === name || known.toLowerCase() !== name.toLowerCase());
}

function canonicalZone(name: string): string | undefined {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    return undefined;
  }
}

function timeZoneCorrection(typed: string): string {
  const name = typed.trim().replace(/ /g, '_');
  const zones = Intl.supportedValuesOf('timeZone');
  const { word, distance } = nearest(name, zones);
  const meant = [
    canonicalZone(name),
    zones.find((zone) => zone.toLowerCase().endsWith(`/${name.toLowerCase()}`)),
    distance <= 2 ? word : undefined,
  ].find((zone) => zone !== undefined && isTimeZone(zone));
  return meant ? `write timeZone: '${meant}'` : "write the area and the city of your zone, such as 'Europe/Berlin'";
}
