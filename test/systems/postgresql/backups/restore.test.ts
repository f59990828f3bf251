import { PostgresClusterProps, PostgresVersion } from '../../../../src';
import { warningsOf } from '../../../warnings';
import { containerOf, declare, OPERATED, STORE, variables } from '../declare';

function restoring(databases: unknown, props: Partial<PostgresClusterProps> = {}) {
  return declare({ restore: { store: STORE, clusterName: 'old', databases: databases as string[] }, ...props });
}

test('the server gets the chosen databases, one on each line', () => {
  const server = containerOf(restoring(['billing', 'made by hand']).find('StatefulSet'));
  expect(variables(server).CHOSEN_DATABASES).toBe('billing\nmade by hand');
});

test('an operator restores no chosen databases', () => {
  expect(() => restoring(['billing'], OPERATED)).toThrow(
    /^c\/db: restore.databases: an operator .*\n {2}fix: remove databases/,
  );
  expect(() => restoring(undefined, OPERATED).objects()).not.toThrow();
});

test.each([
  [[], 'orders'],
  ['billing', 'billing'],
  [['billing', ''], 'billing'],
  [['a\nb'], 'orders'],
  [['a'.repeat(64)], 'orders'],
  [[1], '1'],
])('the databases %j are refused with a list that is accepted', (databases, suggested) => {
  expect(() => restoring(databases)).toThrow(`fix: restore: { databases: ['${suggested}'] }`);
  expect(() => restoring([suggested])).not.toThrow();
});

test.each([
  [['billing'], [expect.stringMatching(/^c\/db: restore.databases: it omits the declared database orders\./)]],
  [['billing', 'orders'], []],
  [undefined, []],
])('with the chosen databases %j, only an omitted declared one gets a warning', (databases, warnings) => {
  const { db } = restoring(databases);
  expect(warningsOf(() => ['billing', 'orders'].map((name) => db.addDatabase(name)))).toEqual(warnings);
});

test.each([
  ['16.4', false],
  ['17.10', true],
])('with version %s, backups, drills and restores turn transaction_timeout off: %s', (version, hasSetting) => {
  const { find } = restoring(undefined, { version: PostgresVersion.of(version), backup: { store: STORE, drill: {} } });
  for (const options of [
    variables(containerOf(find('CronJob', 'db-backup'))).PGOPTIONS,
    variables(containerOf(find('CronJob', 'db-drill'))).SESSION_OPTIONS,
    variables(containerOf(find('StatefulSet'))).SESSION_OPTIONS,
  ]) {
    expect(options).toContain('-c statement_timeout=0');
    expect(options.includes('-c transaction_timeout=0')).toBe(hasSetting);
  }
});
