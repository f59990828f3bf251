import { compareManifests } from '../../../../src/cli/check/compare';
import { reportOfObjects } from '../../../../src/cli/check/output/report';
import { formatTextReport } from '../../../../src/cli/check/output/text';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { definition } from '../objects';

const FIELDS = 2000;

function withFields(field: (i: number) => object | undefined) {
  const properties = Object.fromEntries(Array.from({ length: FIELDS }, (_, i) => [`field${i}`, field(i)]));
  return definition([
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties } } },
  ]);
}

test('thousands of changed fields are judged one by one and reported in a few lines', () => {
  const before = withFields((i) => ({ type: 'string', description: `The field ${i}.` }));
  const after = withFields(
    (i) =>
      [
        undefined,
        { type: 'integer', description: `The field ${i}.` },
        { type: 'string', description: 'The field.' },
        { type: 'string', description: `The field ${i}.` },
      ][i % 4],
  );
  const findings = compareManifests([before], [after]);
  const count = (rule: string) => findings.filter((finding) => finding.rule === rule).length;
  expect([count('change/resource-schema'), findings.length]).toEqual([FIELDS / 2, (3 * FIELDS) / 4]);
  expect(formatTextReport(reportOfObjects(decideVerdict(findings, [])), []).split('\n').length).toBeLessThan(40);
});
