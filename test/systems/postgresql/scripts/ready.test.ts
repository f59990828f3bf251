import { callsOf, sandboxOfEachTest, SCRIPTS } from './box';

const box = sandboxOfEachTest((one) => one.command('bin/sleep'));

const probe = (seconds: number) =>
  box().runBeside(SCRIPTS, 'ready.sh', {}, [String(seconds), box().path('programs/pg_isready')]);

test('a server that accepts logins is asked once', () => {
  box().command('programs/pg_isready');
  expect(probe(60).code).toBe(0);
  expect(box().calls()).toHaveLength(1);
});

test('a server that ends its recovery during the probe is Ready without a further probe', () => {
  box().command('programs/pg_isready', { run: `[ "$(grep -c ^pg_isready ${box().path('calls')})" -ge 3 ]; exit` });
  expect(probe(60).code).toBe(0);
  expect(callsOf(box(), 'sleep')).toEqual(['sleep 1', 'sleep 1']);
});

test.each([
  ['rejecting connections', 1],
  ['no response', 2],
])('a server that stays in the state "%s" is not Ready, and the event says so', (out, code) => {
  box().command('programs/pg_isready', { out, code });
  expect(probe(1)).toMatchObject({ code: 1, out: `${out}\n` });
});
