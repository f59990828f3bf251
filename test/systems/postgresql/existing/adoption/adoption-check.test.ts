import { Testing } from 'cdk8s';
import { PostgresDatabaseOptions } from '../../../../../src';
import { postgres, shop } from '../../../../workloads/grantees/shop';
import { CONNECT, existing, MANAGE } from '../declare';

const adopt = { owner: 'legacy' };

test.each<[string, unknown, string]>([
  ['an owner with a quote', { adopt: { owner: "it's" } }, 'adopt.owner: got'],
  ['an owner with a comma', { adopt: { owner: 'a,b' } }, 'adopt.owner: got'],
  ['an owner with the name of a group', { adopt: { owner: 'crm_owner' } }, 'RENAME TO old_crm_owner'],
  ['a kept object without its kind', { adopt: { ...adopt, keep: ['public.totals'] } }, "keep: ['view public.totals']"],
  ['a kept object with a line break', { adopt: { ...adopt, keep: ['view a\nb'] } }, 'adopt.keep: got'],
  ['a locale', { adopt, locale: 'C' }, 'fix: remove locale'],
  ['initSql', { adopt, initSql: ['SELECT'] }, 'fix: remove initSql'],
])('%s is refused', (_, options, message) => {
  expect(() => existing(shop(), MANAGE).addDatabase('crm', options as PostgresDatabaseOptions)).toThrow(message);
});

test('a declared cluster refuses the request', () => {
  expect(() => postgres(shop()).addDatabase('crm', { adopt })).toThrow('write importFrom');
});

test('a server without an administrator refuses the request', () => {
  expect(() => existing(shop(), CONNECT).addDatabase('crm', { adopt })).toThrow('fix: write admin instead of login');
});

test('only a Job with a request has the files of the adoption', () => {
  const filesOf = (options: PostgresDatabaseOptions) => {
    const chart = shop();
    existing(chart, MANAGE).addDatabase('crm', options);
    return Testing.synth(chart).flatMap(({ data = {} }) => Object.keys(data));
  };
  expect(filesOf({ adopt, extensions: ['citext'], initSql: [] })).toContain('adoption.sql');
  expect(filesOf({}).filter((name) => name.startsWith('adoption'))).toEqual([]);
});
