import { python, report } from './declare';
import { warnings } from '../kafka-streams/declare';

const withCredential = (value: string) =>
  warnings(() => report({ application: python({ config: { 'spark.sql.catalog.lake.credential': value } }) }));

test('a literal credential of a catalog gets a warning that does not repeat it', () => {
  const printed = withCredential('client:hunter2');
  expect(printed).toEqual([expect.stringMatching(/lake.credential.*in the manifests.*pods.secretVariables/)]);
  expect(printed.join()).not.toContain('hunter2');
});

test.each(['env:LAKE', '${env:LAKE}', 'client:${env:SECRET}'])('the credential %s gets no warning', (value) => {
  expect(withCredential(value)).toEqual([]);
});
