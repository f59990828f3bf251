import { checkedSchedule, longestInterval, mostStarts } from '../../../src/core/props/schedule';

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
])('the longest interval of %s is %i s', (schedule, seconds) => {
  expect(longestInterval('db', 'schedule', schedule)).toBe(seconds);
});

test.each([
  '',
  '@daily',
  '0 3 * *',
  '0 0 3 * * *',
  '60 3 * * *',
  '0 3 * * 7',
  '0 5-3 * * *',
  '*/0 * * * *',
  '0 3 0 * *',
  '0 3 * * MON',
  3,
])('%j is no schedule', (schedule) => {
  expect(() => longestInterval('db', 'backup.schedule', schedule as string)).toThrow(
    /five fields.*Write backup: \{ schedule: '0 3 \* \* \*' \}/,
  );
});

test('a schedule that never starts is refused', () => {
  expect(() => longestInterval('db', 'schedule', '0 3 30 2 *')).toThrow('a date that exists');
});

describe('the schedule of work', () => {
  test('is in UTC and forbids concurrent runs by default', () => {
    expect(checkedSchedule('job', { schedule: '0 3 * * *' })).toEqual({ cron: '0 3 * * *', timeZone: 'Etc/UTC' });
  });

  test.each(['Europe/Berlin', 'UTC', 'Etc/GMT+5', 'Asia/Kolkata', 'America/Argentina/Buenos_Aires'])(
    'accepts the time zone %s',
    (timeZone) => {
      expect(checkedSchedule('job', { schedule: '0 3 * * *', timeZone, concurrentRuns: true })).toEqual({
        cron: '0 3 * * *',
        timeZone,
        concurrent: true,
      });
    },
  );

  test.each(['Europe/Berln', 'Europe/BERLIN', 'PST', '+01:00', 'Local', ''])(
    "refuses the time zone '%s'",
    (timeZone) => {
      expect(() => checkedSchedule('job', { schedule: '0 3 * * *', timeZone })).toThrow(
        'expected a name from the IANA time zone database',
      );
    },
  );

  test('refuses a time zone without a schedule', () => {
    expect(() => checkedSchedule('job', { timeZone: 'UTC' })).toThrow(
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
])('%s starts on %i days at most %i times', (schedule, days, starts) => {
  expect(mostStarts('db', 'schedule', schedule, days)).toBe(starts);
});
