import { refuse } from './arguments';

/** Whether a text is a day of the calendar, such as `2027-03-01`. */
export function isDate(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.slice(0, 10) === text;
}

/** Returns the value of `--today`, or the current day. */
export function resolveToday(given?: string): string {
  if (given !== undefined && !isDate(given)) {
    refuse(`--today ${given}`, 'a date as year-month-day', 'write --today 2027-03-01');
  }
  return given ?? new Date().toISOString().slice(0, 10);
}
