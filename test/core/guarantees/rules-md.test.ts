import { readFileSync } from 'fs';
import { join } from 'path';
import { rulesMarkdown } from '../../../build/rules-md';
import { RULES } from '../../../src/core/guarantees/rules';

const COMMITTED = readFileSync(join(__dirname, '../../../docs/reference/rules.md'), 'utf8');

test('docs/reference/rules.md is up to date (npm run generate updates it)', () => {
  expect(COMMITTED).toBe(rulesMarkdown());
});

test('every rule has one line with an anchor', () => {
  for (const rule of RULES) {
    expect(COMMITTED.split(`<a id="${rule.id.replace('/', '-')}"></a>`)).toHaveLength(2);
  }
});
