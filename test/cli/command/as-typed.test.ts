import { OPERATOR_CATALOGUE } from '../../../src/catalogue/operators';
import { resolveCostOptions } from '../../../src/cli/cost/options';
import { parseAnswer } from '../../../src/cli/decide/answers';
import { QUESTIONS } from '../../../src/cli/decide/questions';
import { SYSTEM_PROFILES } from '../../../src/cli/decide/systems';
import { parseArguments } from '../../../src/cli/survives/arguments';
import { parseArguments as parseRelease } from '../../../src/cli/vendor/command';

const cost = (options: Parameters<typeof resolveCostOptions>[0]) => resolveCostOptions(options, '2027-01-01');

test('clouds may have capital letters', () => {
  expect(cost({ on: ['AWS,Azure,aws'] }).prices.clouds.map(({ name }) => name)).toEqual(['aws', 'azure']);
});

test.each([
  ['500Gi', '500GiB'],
  ['500gib', '500GiB'],
  ['2T', '2TB'],
  ['0.5 Ti', '512GiB'],
])('the size %s is %s', (typed, size) => {
  expect(cost({ backups: [`db=${typed}`] }).facts).toEqual(cost({ backups: [`db=${size}`] }).facts);
});

test.each([
  [{ backups: ['db=37'] }, 'Write --backups db=37GiB'],
  [{ backups: ['37Gi'] }, 'Write --backups events=37Gi'],
  [{ writes: ['events=37'] }, 'Write --writes events=37MB/s'],
])('the hint for %j keeps the number', (options, hint) => {
  expect(() => cost(options)).toThrow(hint);
});

test('events and domains may have capital letters, and names keep theirs', () => {
  expect(parseArguments(['--require', 'Node,ZONE=Pauses']).required).toEqual(
    parseArguments(['--require', 'node,zone=pauses']).required,
  );
  expect(parseArguments(['--without', 'Zone=West-A']).incident?.lostZones).toEqual(['West-A']);
});

test('the hint for a misspelled event has that event', () => {
  expect(() => parseArguments(['--require', 'drains'])).toThrow('Write --require drain');
});

test('a duration may have several units, and their names', () => {
  expect(['1h30m', '90 min'].map(QUESTIONS.recoveryTime.parse)).toEqual([5400, 5400]);
});

test.each([
  ['recoveryPoint', '5', 'Write recoveryPoint=5m'],
  ['survives', 'nodes', 'Write survives=node'],
] as const)('the hint for the answer %s=%s is no default', (name, text, hint) => {
  expect(() => parseAnswer('--set', SYSTEM_PROFILES[0], name, text)).toThrow(hint);
});

test('a release may be written like its Git tag', () => {
  expect(parseRelease(OPERATOR_CATALOGUE, ['Strimzi@v1.2.0'])).toEqual(
    parseRelease(OPERATOR_CATALOGUE, ['strimzi@1.2.0']),
  );
});
