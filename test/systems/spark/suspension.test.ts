import { driverOf, find, OPERATOR, sessions } from './declare';

test('a suspended stream has no driver, and the same one when it is resumed', () => {
  const suspended = sessions({ suspended: true });
  expect(find(suspended, 'StatefulSet').spec.replicas).toBe(0);
  expect(driverOf(suspended).pod).toEqual(driverOf(sessions()).pod);
});

test('on the operator, a pause changes only the field that does not submit the application again', () => {
  const [running, paused] = [false, true].map(
    (suspended) => find(sessions({ operator: OPERATOR, suspended }), 'SparkApplication').spec,
  );
  expect(running.suspend).toBeUndefined();
  expect(paused).toEqual({ ...running, suspend: true });
});
