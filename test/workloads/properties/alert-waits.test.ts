// No alert comes late or never because of the size of a declaration.
import { AlertRule, allAlerts, LARGEST, namesOf, USUAL } from './all-alerts';
import { Metrics } from '../../../src';

const HOUR = 3600;
const [usual, largest] = [USUAL, LARGEST].map((scale) => allAlerts(Metrics.ofSystem(), scale));

function seconds(duration = '0s'): number {
  return parseInt(duration) * { s: 1, m: 60, h: HOUR }[duration.at(-1)!]!;
}

function ranges({ expr }: AlertRule): number[] {
  return [...expr.matchAll(/\[(\d+[smh])[:\]]/g)].map(([, range]) => seconds(range));
}

/** The time for which an alert waits, looks back, and lets the last success age. */
function delay(rule: AlertRule): number {
  const [, age = 0] = /^\(?time\(\) - .*?\) > (\d\d+)/.exec(rule.expr) ?? [];
  return seconds(rule.for) + Math.max(Number(age), ...ranges(rule));
}

test('only these alerts come later for the largest declarations, within what those allow', () => {
  const checkpoint = 60 * LARGEST.checkpointMinutes;
  /** A full volume at the default speed of backups. */
  const copy = (1024 * LARGEST.gibibytes) / 10;
  const limits: Record<string, number> = {
    FlinkCheckpointsFailing: 5 * checkpoint + HOUR,
    FlinkCheckpointsMissing: 5 * checkpoint + HOUR,
    PostgresArchiveBehind: 2 * HOUR,
    // A backup or a drill that fails has its own alert, without such a wait.
    PostgresBackupOld: 2 * copy + HOUR,
    PostgresDrillOverdue: 8 * copy + 8 * 24 * HOUR,
    // A snapshot waits for a running base backup.
    PostgresSnapshotOld: copy + 25 * HOUR,
    StreamLagging: 60 * LARGEST.maxLagMinutes + HOUR,
    TrainingCheckpointStale: 2 * checkpoint + HOUR,
  };
  expect(largest.map(({ alert }) => alert)).toEqual(usual.map(({ alert }) => alert));
  const later = largest.filter((rule, index) => delay(rule) > delay(usual[index]));
  expect(namesOf(later)).toEqual(Object.keys(limits));
  expect(namesOf(later.filter((rule) => delay(rule) > limits[rule.alert]))).toEqual([]);
});

test('the next backup does not hide a missed daily one on CloudNativePG', () => {
  const rule = largest.find(({ alert, expr }) => alert === 'PostgresBackupOld' && expr.includes('barman'))!;
  expect(delay(rule)).toBe(36 * HOUR);
});

test('a failed scrape does not restart a wait of more than an hour', () => {
  const long = largest.filter((rule) => seconds(rule.for) > HOUR);
  // Such a series disappears at a failed scrape. Its absence must not end the condition.
  const withoutGuards = ({ expr }: AlertRule) => expr.replace(/absent\([^)]*\)|\(max\([^)]*\) or vector\(0\)\)/g, '');
  expect(long.length).toBeGreaterThan(0);
  expect(namesOf(long.filter((rule) => /\}(?!\[)/.test(withoutGuards(rule))))).toEqual([]);
});

test('each range has two scrapes at the longest interval', () => {
  expect(namesOf([...usual, ...largest].filter((rule) => Math.min(...ranges(rule)) < 120))).toEqual([]);
});
