import { readFileSync } from 'fs';
import { join } from 'path';
import { changesMarkdown } from '../../../build/changes-md';
import { CHANGE_RULES } from '../../../src/cli/check/rules';

const COMMITTED = readFileSync(join(__dirname, '../../../docs/reference/changes.md'), 'utf8');

test('docs/reference/changes.md is up to date (npm run generate updates it)', () => {
  expect(COMMITTED).toBe(changesMarkdown());
});

test('every rule has one line with an anchor', () => {
  for (const { id } of CHANGE_RULES) expect(COMMITTED.split(`<a id="${id.replace('/', '-')}"></a>`)).toHaveLength(2);
});
