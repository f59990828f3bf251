import { readFileSync } from 'fs';
import { join } from 'path';
import { OPERATOR_CATALOGUE } from '../../../src/catalogue/operators';
import { flagUntestedVersion } from '../../../src/operators/install/operator-instance';
import { warningsOf } from '../../warnings';

test('a checked version causes a warning if the README says that the operator never ran, and no annotation', () => {
  const readme = readFileSync(join(__dirname, '../../../README.md'), 'utf8');
  const [, names] = /operators never ran: ([^.]*)\./.exec(readme)!;
  const neverRan = names.toLowerCase().split(' and ');
  const warnings = OPERATOR_CATALOGUE.flatMap((entry) =>
    warningsOf(() => expect(flagUntestedVersion('operator', entry, entry.checkedVersions[0])).toEqual({})),
  );
  expect(warnings).toEqual(neverRan.map((name) => expect.stringContaining(`no version of ${name} has run with`)));
  expect(warnings).not.toEqual([]);
});
