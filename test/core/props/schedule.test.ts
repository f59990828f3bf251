import { cronWithSeconds } from '../../../src/core/props/cron';
import { resolveSchedule, maxCronIntervalSeconds, maxStartsWithinDays } from '../../../src/core/props/schedule';

const [HOUR, DAY] = [3600, 24 * 3600];

test.each([
  ['* * * * *', 60],
  ['*/25 * * * *', 25 * 60],
  ['0 3 * * *', DAY],
  ['0 9-17/4 * * *', 16 * HOUR],
  ['30 1,2 * * *', 23 * HOUR],
  ['0 3 * * 1-5', 3 * DAY],
  ['0 3 1 * *', 31 * DAY],
  ['0 3 1 * 0', 7 * DAY],
  ['0 3 31 * *', 61 * DAY],
  ['0 3 29 2 *', 1461 * DAY],
  ['@hourly', HOUR],
  ['@midnight', DAY],
  ['@weekly', 7 * DAY],
  ['@yearly', 366 * DAY],
  ['0 6 * * MON-FRI', 3 * DAY],
  ['0 6 ? * sun', 7 * DAY],
  ['0 6 1 Jan,JUL ?', 184 * DAY],
  [' 0  3 * * *\n', DAY],
  ['*/90 1,1, * * *', DAY],
  ['@every 1h30m', 90 * 60],
  ['@every 10s', 60],
])('the longest interval of %s is %i s', (schedule, seconds) => {
  expect(maxCronIntervalSeconds('db', 'schedule', schedule)).toBe(seconds);
});

test.each([
  '',
  '@reboot',
  '0 3 * *',
  '60 3 * * *',
  '0 3 L * *',
  '0 5-3 * * *',
  '*/0 * * * *',
  '0 3 0 * *',
  '0 3 * MON *',
  '@every',
])('%j is no schedule', (schedule) => {
  expect(() => maxCronIntervalSeconds('db', 'backup.schedule', schedule)).toThrow(
    /five fields.*\n {2}fix: correct it; for example, backup: \{ schedule: '0 3 \* \* \*' \}/,
  );
});

test.each([
  ['0 30 4 * * MON', "'30 4 * * MON'"],
  ['15 4 * * 7', "'15 4 * * 0'"],
  ['15 4 * * 5-7', "'15 4 * * 5-6,0'"],
  ['15 4 * * FRI-SUN', "'15 4 * * FRI-6,0'"],
  ['Weekly', "'@weekly'"],
  ['@every 2d', "'@every 48h'"],
  ['04:30', "'30 4 * * *'"],
  ['CRON_TZ=Asia/Tokyo 30 4 * * *', "'30 4 * * *', timeZone: 'Asia/Tokyo'"],
])('the hint for %j has the same times', (schedule, hint) => {
  expect(() => resolveSchedule('job', { schedule })).toThrow(`fix: schedule: ${hint}`);
});

test.each([
  ['0 3 * * *', '0 0 3 * * *'],
  ['@weekly', '0 0 0 * * 0'],
  ['0 6 * * MON-FRI', '0 0 6 * * MON-FRI'],
  ['@every 6h', '@every 6h'],
  ['0 3 */2 * *', '0 0 3 */2 * *'],
  ['0 3 */10 * 1', '0 0 3 1-31/10 * 1'],
])('%s is %s for a parser with seconds', (schedule, converted) => {
  expect(cronWithSeconds(schedule)).toBe(converted);
});

test('a schedule that never starts is refused', () => {
  expect(() => maxCronIntervalSeconds('db', 'schedule', '0 3 30 2 *')).toThrow('a date that exists');
});

describe('the schedule of work', () => {
  test('is in UTC and forbids concurrent runs by default', () => {
    expect(resolveSchedule('job', { schedule: '0 3 * * *' })).toEqual({ cron: '0 3 * * *', timeZone: 'Etc/UTC' });
  });

  test.each(['Europe/Berlin', 'CET', 'Japan', 'UTC', 'Etc/GMT+5', 'Asia/Kolkata', 'America/Argentina/Buenos_Aires'])(
    'accepts the time zone %s',
    (timeZone) => {
      expect(resolveSchedule('job', { schedule: '0 3 * * *', timeZone, concurrentRuns: true })).toEqual({
        cron: '0 3 * * *',
        timeZone,
        concurrent: true,
      });
    },
  );

  test.each(['Europe/Berln', 'Europe/BERLIN', 'PST', '+01:00', 'Local', ''])(
    "refuses the time zone '%s'",
    (timeZone) => {
      expect(() => resolveSchedule('job', { schedule: '0 3 * * *', timeZone })).toThrow(
        'expected a name from the IANA time zone database',
      );
    },
  );

  test.each([
    ['asia/tokyo', 'Asia/Tokyo'],
    ['Asia/Tokio', 'Asia/Tokyo'],
    ['New York', 'America/New_York'],
  ])("corrects the time zone '%s' in the hint", (timeZone, meant) => {
    expect(() => resolveSchedule('job', { schedule: '@daily', timeZone })).toThrow(`fix: timeZone: '${meant}'`);
  });

  test('refuses a time zone without a schedule', () => {
    expect(() => resolveSchedule('job', { timeZone: 'UTC' })).toThrow(
      'job: timeZone: it has no effect without a schedule',
    );
  });
});

test.each([
  ['0 3 * * *', 30, 30],
  ['0 */6 * * *', 2, 8],
  ['0 3 * * 0', 30, 5],
  ['0 3 * * 1-5', 30, 22],
  ['0 3 1 * *', 1, 1],
  ['@every 7h', 2, 7],
])('%s starts on %i days at most %i times', (schedule, days, starts) => {
  expect(maxStartsWithinDays('db', 'schedule', schedule, days)).toBe(starts);
});
