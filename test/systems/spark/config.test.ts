import { python, report } from './declare';
import { errorOf } from '../../risks';
import { warnings } from '../kafka-streams/declare';

const withCredential = (value: string) =>
  warnings(() => report({ application: python({ config: { 'spark.sql.catalog.lake.credential': value } }) }));

test('a literal credential of a catalog is refused, and not repeated', () => {
  const error = errorOf(() => withCredential('client:hunter2'));
  expect(error).toMatch(/lake.credential.*in the manifests(.|\n )*pods.secretVariables/);
  expect(error).not.toContain('hunter2');
});

test.each(['env:LAKE', '${env:LAKE}', 'client:${env:SECRET}'])('the credential %s gets no warning', (value) => {
  expect(withCredential(value)).toEqual([]);
});
