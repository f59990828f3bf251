import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { readPrices } from '../../../../src/cli/cost/prices/price-file';
import { cost, inEmptyFolder, itemOf, postgres, textOf, web, write } from '../command';

inEmptyFolder();

const OWN = `currency: EUR
clouds:
  basement:
    date: 2026-11-01
    rates:
      core: 0.01
      memory:
        price: 0.001
`;

function withPrices(text: string): string[] {
  writeFileSync('own.yaml', text);
  return ['--prices', 'own.yaml'];
}

test('each list price has a source, a region and a date', () => {
  const rates = readPrices()
    .clouds.flatMap((cloud) => [cloud, ...cloud.services])
    .flatMap((owner) => [...owner.rates.values()]);
  expect(rates.length).toBeGreaterThan(35);
  expect(rates.filter(({ source, region }) => !source?.startsWith('https://') || !region)).toEqual([]);
});

test('a file replaces all list prices, and a rate that it lacks is not counted', () => {
  expect(itemOf([postgres()], ...withPrices(OWN)).cost).toEqual({
    basement: expect.objectContaining({
      total: expect.closeTo((6 * 0.01 + 24 * 0.001) * 730),
      missingRates: ['volume'],
      managed: null,
    }),
  });
  expect(textOf([postgres()], ...withPrices(OWN))).toMatch(
    /^EUR for a month basement.*the rate volume on basement, for db/s,
  );
});

test('the example of the manual is a valid file', () => {
  const [, example] = /```yaml\n(currency.*?)```/s.exec(
    readFileSync(join(__dirname, '../../../../docs/commands/access-cost-decide.md'), 'utf8'),
  )!;
  expect(Object.values<any>(itemOf([postgres()], ...withPrices(example)).cost)).toMatchObject([
    { missingRates: [], managed: { instances: 2 } },
  ]);
});

test('a rate is flagged from the day after its first anniversary, if it is used', () => {
  const on = (day: string) =>
    textOf([web()], ...withPrices(`${OWN}      bucket: { price: 1, date: 2001-01-01 }\n`), '--today', day);
  expect(on('2027-11-01')).not.toContain('older');
  expect(on('2027-11-02')).toContain(
    '2 of the 2 rates used are older than a year, back to 2026-11-01: basement core, basement memory',
  );
});

test.each([
  ['core: 0.01', 'core: 0,01', "own.yaml:6: core: got '0,01', expected a number of 0 or more"],
  ['core: 0.01', 'core: -1', "own.yaml:6: core: got '-1'"],
  ['core: 0.01', 'core: .inf', "own.yaml:6: core: got 'Infinity'"],
  ['core: 0.01', 'core:', 'own.yaml:6: core: got nothing'],
  ['core: 0.01', 'cpu: 0.01', 'own.yaml:6: cpu: got an unknown key, expected one of core, memory'],
  ['core: 0.01', 'core: 1\n      core: 2', 'own.yaml:7: prices: got an error (Map keys must be unique'],
  ['core: 0.01', '\tcore: 0.01', 'own.yaml:6: text: got a tab'],
  ['price: 0.001', 'region: here', 'own.yaml:7: memory: got no price'],
  ['price: 0.001', 'price: [1]', 'own.yaml:8: price: got a list'],
  ['2026-11-01', '2026-02-30', "own.yaml:4: date: got '2026-02-30', expected a date"],
  ['date: 2026-11-01', 'region: here', 'own.yaml:6: core: got a price without a date'],
  ['currency: EUR\n', '', 'own.yaml:1: prices: got no currency'],
  ['    rates:', '    services: { Ours: { rates: { core: 1 } } }\n    rates:', 'own.yaml:5: Ours: got no engines'],
  [
    '    rates:',
    '    services: { Ours: { engines: [postgres], rates: { core: 1 } } }\n    rates:',
    "own.yaml:5: engines: got 'postgres', expected one of",
  ],
  [OWN, '', 'own.yaml:1: prices: got nothing'],
])('%j as %j is an error with its line', (right, written, error) => {
  write('dist/all.yaml', web());
  expect(cost(...withPrices(OWN.replace(right, written)))).toEqual({
    exitCode: 2,
    out: '',
    err: expect.stringContaining(error),
  });
});

test.each([
  ['currency: EUR', 'currency:\u00a0EUR', 'own.yaml:1: text: got a no-break space (U+00A0)'],
  ['      core: 0.01', '\u00a0\u00a0\u00a0\u00a0\u00a0\u00a0core: 0.01', 'a no-break space (U+00A0)'],
  ['core: 0.01', 'core: 0.01\u200b', 'own.yaml:6: text: got an invisible character (U+200B)'],
  ['2026-11-01', '2026\u201311\u201301', 'own.yaml:4: text: got a typographic dash (U+2013)'],
  ['core: 0.01', 'core: cheap # a\u00a0comment', "got 'cheap'"],
])('if %j is pasted as %j, the error names the cause', (written, pasted, error) => {
  write('dist/all.yaml', web());
  expect(cost(...withPrices(OWN.replace(written, pasted))).err).toContain(error);
});

test('totals are not compared if one of them lacks a rate', () => {
  write('deployed/all.yaml', postgres({ storage: { size: '100Gi', storageClass: 'slow' } }));
  const prices = withPrices(OWN.replace('core: 0.01', 'core: 0.01\n      volume/slow: 0.1'));
  const text = textOf(
    [postgres({ storage: { size: '100Gi', storageClass: 'fast' } })],
    '--previous',
    'deployed',
    ...prices,
  );
  expect(text).toContain('total not counted');
  expect(text).toContain('db: a part without a rate changes');
  expect(text).not.toContain('-30');
});
