import { callsOf, sandboxOfEachTest, SCRIPTS } from './box';

const box = sandboxOfEachTest((one) => {
  one.write('api/namespace', 'shop');
  one.write('api/token', 'token');
  one.command('bin/psql', { when: 'password', run: `cat >>${one.path('passwords')}` });
  api(one);
});

/** Simulates the API server. Its requests are recorded between the calls of psql. */
function api(one = box(), { post = 201, newest = 'db-setup-1' } = {}): void {
  const answer = `request=$(cat); echo "\${request%% HTTP*} \${request##*$'\\n'}" >>${one.path('calls')}
    case $request in POST*) echo 'HTTP/1.0 ${post} Status' ;; *) echo 'HTTP/1.0 200 OK {"name":"${newest}"}' ;; esac; exit`;
  one.command('bin/openssl', { when: 'rand', out: 'random\n' }, { run: answer });
}
const setup = (environment = {}) => box().runBeside(SCRIPTS, 'setup.sh', {
  API_DIR: box().path('api'),
  USERS_DIR: box().path('users'),
  CURRENT_TASK: 'db-setup-1',
  GENERATED: 'shop=db-shop-password',
  INITIALIZED: 'db-initialized',
  PAUSE_SECONDS: '0',
  ...environment,
});
const position = (text: string) => box().calls().findIndex((call) => call.includes(text));

test('the volume is recorded before users exist, and their passwords are set last, in no command line', () => {
  expect(setup().code).toBe(0);
  const steps = ['"name":"db-shop-password"', '"name":"db-initialized"', 'setup.sql', '\\password shop'].map(position);
  expect(steps[0]).toBeGreaterThan(-1);
  expect(steps).toEqual([...steps].sort((a, b) => a - b));
  expect(box().read('passwords')).toBe('random\nrandom\n');
  expect(callsOf(box(), 'psql').join()).not.toContain('random');
});

test('an existing password is kept', () => {
  api(box(), { post: 409 });
  box().write('users/shop/password', 'existing');
  expect(setup().code).toBe(0);
  expect(box().read('passwords')).toBe('existing\nexisting\n');
});

test('a password with a line break is reported, because clients would send it and the Job would not', () => {
  box().write('users/report/password', 'typed\n');
  expect(setup()).toMatchObject({ code: 1, out: expect.stringContaining('the password of report contains a line break') });
});

test('a password that exists but is not mounted yet is left to the next pod', () => {
  api(box(), { post: 409 });
  expect(setup().code).toBe(1);
  expect(box().has('passwords')).toBe(false);
});

test.each([201, 409])('with an operator, neither passwords are set nor the volume is recorded (answer %i)', (post) => {
  api(box(), { post });
  expect(setup({ INITIALIZED: '' }).code).toBe(0);
  expect([position('\\password'), position('db-initialized')]).toEqual([-1, -1]);
});

test('no user is created if the volume can not be recorded', () => {
  api(box(), { post: 403 });
  expect(setup({ GENERATED: '' })).toMatchObject({ code: 1, out: expect.stringContaining("db-initialized can't be created: HTTP/1.0 403") });
  expect(position('setup.sql')).toBe(-1);
});

test('an older Job changes nothing', () => {
  api(box(), { newest: 'db-setup-2' });
  expect(setup()).toMatchObject({ code: 0, out: 'superseded by a newer Job\n' });
  expect([position('setup.sql'), position('\\password')]).toEqual([-1, -1]);
});

test('failing SQL is repeated, and then fails the pod', () => {
  box().command('bin/psql', { when: 'setup.sql', code: 3 });
  expect(setup({ TRIES: '2' }).code).toBe(1);
  expect(callsOf(box(), 'psql').filter((call) => call.includes('setup.sql'))).toHaveLength(3);
});
