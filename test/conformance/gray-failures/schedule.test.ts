import { DISK_FAULTS, FAULT_NAMES, PEER_FAULTS } from '../../../conformance/gray-failures/faults';
import {
  eachFaultAlone,
  formatSchedule,
  parseSchedule,
  seededPair,
  selectSchedules,
} from '../../../conformance/gray-failures/schedule';
import { Role } from '../../../conformance/gray-failures/target';

const ROLES: Role[] = [
  { name: 'proxy', count: 1, container: 'proxy', without: DISK_FAULTS },
  { name: 'replica', count: 2, container: 'server', sidecars: ['sentinel', 'exporter'] },
];
const PAIRS = Array.from({ length: 300 }, (_, seed) => seededPair(seed, ROLES));
const STEPS = PAIRS.flatMap(({ steps }) => steps);

test('a fault that comes alone hits the first role to which it applies, and each sidecar', () => {
  expect(Object.values(eachFaultAlone(ROLES)).map(formatSchedule)).toEqual(
    expect.arrayContaining([
      'frozen-process proxy 0-60',
      'hung-disk replica 0-60',
      'frozen-sidecar replica/sentinel 0-60',
      'frozen-sidecar replica/exporter 0-60',
      'crash proxy 0',
    ]),
  );
});

test('a single server without sidecars gets only the faults that it can have', () => {
  const alone = eachFaultAlone([{ name: 'server', count: 1, container: 'server', without: PEER_FAULTS }]);
  expect(Object.keys(alone).join(' ')).toBe('frozen-process hung-disk full-disk partition no-dns no-api-server crash');
});

test('a seed always gives the same pair', () => {
  expect(formatSchedule(seededPair(7, ROLES))).toMatchInlineSnapshot(`"no-dns proxy 0-10, no-api-server replica 8-18"`);
});

test('the pairs reach all faults, members and sidecars, with and without a rolling restart', () => {
  expect(new Set(STEPS.map(({ fault }) => fault))).toEqual(new Set(FAULT_NAMES));
  expect(new Set(STEPS.map(({ role, index }) => `${role}.${index}`))).toEqual(
    new Set(['proxy.0', 'replica.0', 'replica.1']),
  );
  expect(new Set(STEPS.map(({ sidecar }) => sidecar))).toEqual(new Set([undefined, 'sentinel', 'exporter']));
  expect(new Set(PAIRS.map(({ rollingRestart }) => rollingRestart === undefined)).size).toBe(2);
});

test('no pair has a fault that its role excludes', () => {
  expect(STEPS.filter(({ fault, role }) => role === 'proxy' && DISK_FAULTS.includes(fault))).toEqual([]);
});

test('the faults of a pair differ, and overlap unless the first is a crash', () => {
  for (const [first, second] of PAIRS.map(({ steps }) => steps)) {
    expect(second.fault).not.toBe(first.fault);
    expect(first.fault === 'crash' || second.from < first.until).toBe(true);
  }
});

test('a printed schedule can be run again', () => {
  for (const { steps, rollingRestart } of PAIRS) {
    expect(parseSchedule(formatSchedule({ steps, rollingRestart }))).toEqual({ steps, rollingRestart });
  }
});

test.each(['freeze replica 0-10', 'crash replica', 'crash 5'])('the step "%s" is refused with an example', (text) => {
  expect(() => parseSchedule(text)).toThrow('Write one like');
});

describe('a run', () => {
  const target = { roles: ROLES, kept: { once: 'no-dns replica 0-30, crash replica 1' } };
  const beyondSingleFaults = (variables: NodeJS.ProcessEnv) =>
    Object.keys(selectSchedules(target, variables)).filter((name) => !(name in eachFaultAlone(ROLES)));

  test('has the kept schedules and two pairs by default', () => {
    expect(beyondSingleFaults({})).toEqual(['once', 'pair-1', 'pair-2']);
  });

  test('takes the number of pairs and the first seed', () => {
    expect(beyondSingleFaults({ PAIRS: '3', SEED: '40' })).toEqual(['once', 'pair-40', 'pair-41', 'pair-42']);
  });

  test('has only the selected schedule', () => {
    const selected = selectSchedules(target, { SCHEDULE: 'crash replica.1 5' });
    expect(Object.values(selected).map(formatSchedule)).toEqual(['crash replica.1 5']);
  });
});
