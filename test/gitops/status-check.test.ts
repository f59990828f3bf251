import { StatusCheck } from '../../src';

test('a path selects a nested field', () => {
  const check = StatusCheck.field('currentState.summary', ['Up', 'Done']);
  expect(check._cel).toBe("string(status.?currentState.?summary.orValue('')) in ['Up', 'Done']");
  expect(check._lua).toBe('field({ "currentState", "summary" }, { "Up", "Done" })');
});

test('a condition can exclude a reason', () => {
  const check = StatusCheck.condition('Ready', { status: 'False', exceptReason: 'Creating' });
  expect(check._cel).toBe(
    "status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'False' && c.?reason.orValue('') != 'Creating')",
  );
  expect(check._lua).toBe('condition("Ready", "False", "Creating")');
});

test('an excluded reason is refused beside an expected one', () => {
  expect(() => StatusCheck.condition('Ready', { reason: 'Done', exceptReason: 'Creating' })).toThrow(
    'fix: remove exceptReason',
  );
});

test('checks can be combined with anyOf() and not()', () => {
  const held = StatusCheck.condition('Active', { status: 'False', reason: 'Stopped' });
  const check = StatusCheck.anyOf([StatusCheck.condition('Active'), StatusCheck.not(held)]);
  expect(check._cel).toBe(
    "(status.?conditions.orValue([]).exists(c, c.type == 'Active' && c.status == 'True')" +
      " || !(status.?conditions.orValue([]).exists(c, c.type == 'Active' && c.status == 'False' && c.?reason.orValue('') == 'Stopped')))",
  );
  expect(check._lua).toBe('(condition("Active", "True") or not (conditionBecause("Active", "False", "Stopped")))');
  expect(() => StatusCheck.anyOf([])).toThrow('StatusCheck.anyOf: checks: got none');
});

test.each([
  [() => StatusCheck.condition("Ready' || true"), "StatusCheck.condition: word: got 'Ready' || true'"],
  [() => StatusCheck.condition('Ready', { status: '' }), "word: got ''"],
  [() => StatusCheck.field('phase', ['"']), "StatusCheck.field: word: got '\"'"],
  [() => StatusCheck.field('phase', []), 'StatusCheck.field: values: got none'],
  [() => StatusCheck.field('status[0]', ['x']), "StatusCheck.field: path: got 'status[0]'"],
])('an argument that is empty or contains special characters is refused (%#)', (wrong, message) => {
  expect(wrong).toThrow(message);
});

test.each([
  [StatusCheck.condition('Ready', { status: 'False' }), true],
  [StatusCheck.condition('Ready'), false],
  [StatusCheck.condition('Ready', { status: 'False', reason: 'Failed' }), false],
  [StatusCheck.condition('Ready', { status: 'False', exceptReason: 'Creating' }), false],
  [StatusCheck.field('job.applied', ['true']), true],
  [StatusCheck.anyOf([StatusCheck.field('phase', ['Up']), StatusCheck.not(StatusCheck.condition('Done'))]), true],
])('a check is evaluated on a status, case %#', (check, holds) => {
  const status = { conditions: [{ type: 'Ready', status: 'False', reason: 'Creating' }], job: { applied: true } };
  expect(check._holds(status)).toBe(holds);
});
