/*
 * The schedules of CronJobs. Kubernetes, the Spark operator and k8ssandra-operator read them with version 3 of
 * https://github.com/robfig/cron.
 * The cron parsers on npm have other dialects: they refuse `@every` and some valid lists or steps, and accept a 7 for
 * Sunday or a sixth field.
 */

/** A schedule with five fields. The values of each field are in ascending order. */
export interface CalendarCron {
  readonly minutes: number[];
  readonly hours: number[];
  readonly days: number[];
  readonly months: number[];
  readonly weekdays: number[];
  /**
   * Whether a date needs to match only its day of the month or its day of the week, which is so if both are restricted.
   */
  readonly matchesEitherDay: boolean;
}

/** A schedule such as `@every 90m`, which counts from the previous start. */
export interface IntervalCron {
  readonly everySeconds: number;
}

interface Field {
  readonly lowest: number;
  readonly highest: number;
  /** The names of the values, from the lowest. */
  readonly names?: readonly string[];
}

const FIELDS: readonly Field[] = [
  { lowest: 0, highest: 59 },
  { lowest: 0, highest: 23 },
  { lowest: 1, highest: 31 },
  { lowest: 1, highest: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ') },
  { lowest: 0, highest: 6, names: 'sun mon tue wed thu fri sat'.split(' ') },
];
const DAY_FIELDS = [2, 4];

const MACROS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);

/** The units of Go's durations. */
const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {
  h: 3600,
  m: 60,
  s: 1,
  ms: 1e-3,
  us: 1e-6,
  µs: 1e-6,
  ns: 1e-9,
};
const DURATION_PART = /(\d+\.?\d*|\.\d+)(h|ms|m|s|us|\u00b5s|ns)/g;

/** Returns the schedule with single spaces. */
export function normalizeCronSpaces(schedule: string): string {
  return schedule.trim().replace(/\s+/g, ' ');
}

/** Reads a schedule. Returns undefined if a CronJob would refuse it. */
export function parseCron(schedule: string): CalendarCron | IntervalCron | undefined {
  const fields = splitCronFields(schedule);
  if (fields[0] === '@every') return fields.length === 2 ? parseInterval(fields[1]) : undefined;
  if (fields.length !== FIELDS.length) return undefined;
  const [minutes, hours, days, months, weekdays] = fields.map((field, index) => parseField(field, FIELDS[index]));
  if (!minutes || !hours || !days || !months || !weekdays) return undefined;
  return { minutes, hours, days, months, weekdays, matchesEitherDay: restrictsBothDays(fields) };
}

/** Whether a schedule counts from the previous start. */
export function isIntervalSchedule(schedule: string): boolean {
  return splitCronFields(schedule)[0] === '@every';
}

/**
 * Converts a valid schedule for version 1 of robfig/cron, whose first field has seconds. That version also treats a day
 * field with an asterisk and a step as unrestricted, and would start only on dates that match both day fields.
 */
export function cronWithSeconds(schedule: string): string {
  if (isIntervalSchedule(schedule)) return normalizeCronSpaces(schedule);
  const fields = splitCronFields(schedule);
  if (restrictsBothDays(fields)) {
    for (const index of DAY_FIELDS) {
      fields[index] = fields[index].replace(/[*?]/g, `${FIELDS[index].lowest}-${FIELDS[index].highest}`);
    }
  }
  return ['0', ...fields].join(' ');
}

function splitCronFields(schedule: string): string[] {
  const normalized = normalizeCronSpaces(schedule);
  return (MACROS.get(normalized) ?? normalized).split(' ');
}

function restrictsBothDays(fields: string[]): boolean {
  return DAY_FIELDS.every((index) => !/(^|,)[*?](\/\+?0*1)?(,|$)/.test(fields[index]));
}

function parseInterval(duration: string): IntervalCron | undefined {
  if (duration.replace(DURATION_PART, '') !== '') return undefined;
  let seconds = 0;
  for (const [, amount, unit] of duration.matchAll(DURATION_PART)) seconds += Number(amount) * SECONDS_PER_UNIT[unit];
  return { everySeconds: Math.max(1, Math.floor(seconds)) };
}

function parseField(text: string, field: Field): number[] | undefined {
  const values = new Set<number>();
  for (const range of text.split(',').filter((part) => part !== '')) {
    const [matched, first, last, step] = /^(?:[*?]|(\+?\w+)(?:-(\+?\w+))?)(?:\/(\+?0*[1-9]\d*))?$/.exec(range) ?? [];
    if (!matched) return undefined;
    const from = first === undefined ? field.lowest : parseValue(first, field);
    const isOpen = first === undefined || step !== undefined;
    const end = isOpen ? field.highest : from;
    const to = last === undefined ? end : parseValue(last, field);
    if (!(field.lowest <= from && from <= to && to <= field.highest)) return undefined;
    for (let value = from; value <= to; value += Number(step ?? 1)) values.add(value);
  }
  return values.size === 0 ? undefined : [...values].sort((a, b) => a - b);
}

/** Parses a number or a name such as `mon` in a field. Returns NaN for other texts. */
function parseValue(text: string, { lowest, names = [] }: Field): number {
  if (/^\+?\d+$/.test(text)) return Number(text);
  const index = names.indexOf(text.toLowerCase());
  return index < 0 ? NaN : lowest + index;
}
