import { orNone, withoutUndefined } from '../../../src/core/plan/absent';

test('an undefined field does not overwrite a default, but other falsy values do', () => {
  const defaults = { replicas: 3, tls: true, prefix: 'a', limits: {}, image: 'kafka' };
  const declared = { replicas: 0, tls: false, prefix: '', limits: null, image: undefined };
  expect({ ...defaults, ...withoutUndefined(declared) }).toStrictEqual({ ...declared, image: 'kafka' });
});

test.each([[undefined], [[]], [{}], [{ labels: undefined }]])('%p is absent', (collection) => {
  expect(orNone(collection)).toBeUndefined();
});

test('a list with items stays a list, and a map loses only its undefined fields', () => {
  expect(orNone(['a'])).toStrictEqual(['a']);
  expect(orNone({ replicas: 0, emptyDir: {}, labels: undefined })).toStrictEqual({ replicas: 0, emptyDir: {} });
});
