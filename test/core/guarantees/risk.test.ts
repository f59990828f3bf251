import { Risk, Rule } from '../../../src/core/guarantees';

test('an accepted risk has a rule and a reason without surrounding spaces', () => {
  const risk = Risk.accept(Rule.STORAGE_DURABLE, '  rebuilt from the log in 5 minutes ');
  expect(risk.rule.id).toBe('storage/durable');
  expect(risk.reason).toBe('rebuilt from the log in 5 minutes');
});

test.each(['', '         ', 'why not'])("a reason that is too short is refused: '%s'", (reason) => {
  expect(() => Risk.accept(Rule.STORAGE_DURABLE, reason)).toThrow(
    /storage\/durable: got the reason '.*', expected at least 10 characters\n {2}fix: explain why/,
  );
});

test('Rule.of() returns the rule with an ID', () => {
  expect(Rule.of('storage/durable').toString()).toBe(Rule.STORAGE_DURABLE.toString());
});

test.each(['', 'durable', 'Storage/Durable', 'storage/durable ', 'a/b/c'])(
  "an ID in the wrong format is refused: '%s'",
  (id) => {
    expect(() => Rule.of(id)).toThrow(`Rule.of: id: got '${id}', expected an area and a name`);
  },
);
