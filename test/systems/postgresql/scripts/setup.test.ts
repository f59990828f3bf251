import { ApiAnswers, callsOf, sandboxOfEachTest, SCRIPTS, simulateApi } from './box';
import { Answer } from '../../../render/builtin/scripts/sandbox';

const [OWN, OTHER] = ['db-setup-1111111111', 'db-setup-2222222222'];

const box = sandboxOfEachTest((one) => {
  one.write('newest', OWN);
  one.write('holder', 'locked\n');
  psql([], one);
  api({}, one);
});

function psql(answers: Answer[], one = box()): void {
  const lock = `while read -r sql; do case $sql in
      *pg_try_advisory*) echo pg_try_advisory_xact_lock >>${one.path('calls')}; cat ${one.path('holder')} ;;
      ROLLBACK*) echo unlocked >>${one.path('calls')} ;;
    esac; done`;
  one.command(
    'bin/psql',
    ...answers,
    { when: 'to_regnamespace', out: 'f\n' },
    { when: '_timeout', out: 'lock_timeout|client\n' },
    { when: '--field-separator', run: 'cat >/dev/null' },
    { when: 'password', run: `cat >>${one.path('passwords')}` },
    { when: '--tuples-only', run: lock },
  );
}

function api(answers: ApiAnswers, one = box()): void {
  simulateApi(one, {
    'POST*': '201 Created',
    'GET*configmaps/db-setup-current*': `200 OK {"name":"$(cat ${one.path('newest')})"}`,
    'GET*jobs*': `200 OK [{"name":"${OWN}"},{"name":"${OTHER}","job-name":"${OTHER}"}]`,
    ...answers,
  });
}

const setup = (environment = {}) =>
  box().runBeside(SCRIPTS, 'setup.sh', {
    USERS_DIR: box().path('users'),
    CURRENT_TASK: OWN,
    CURRENT_MAP: 'db-setup-current',
    TASK_JOBS: 'instance=db',
    DATABASES: 'archive orders',
    GENERATED: 'shop=db-shop-password',
    INITIALIZED: 'db-initialized',
    NEWEST_BACKUP: 'db-newest-backup',
    CLUSTER: 'db',
    ...environment,
  });
const position = (text: string) =>
  box()
    .calls()
    .findIndex((call) => call.includes(text));
const deletedJobs = () =>
  callsOf(box(), 'DELETE').flatMap((call) => /jobs\/(.*)\?propagationPolicy=Background/.exec(call)?.[1] ?? []);

test('other Jobs are deleted first, the volume is recorded before users exist, and their passwords are set last, in no command line', () => {
  expect(setup().code).toBe(0);
  const steps = [
    `jobs/${OTHER}`,
    '"name":"db-shop-password"',
    'pg_try_advisory_xact_lock',
    '"name":"db-initialized"',
    'configmaps/db-newest-backup',
    'roles.sql',
    'user-properties.sql',
    'successors.sql',
    'orders.database.sql',
    'database-properties.sql',
    '\\password shop',
    'unlocked',
  ].map(position);
  expect(steps[0]).toBeGreaterThan(-1);
  expect(steps).toEqual([...steps].sort((a, b) => a - b));
  expect(deletedJobs()).toEqual([OTHER]);
  expect(box().read('passwords')).toBe('random\nrandom\n');
  expect(callsOf(box(), 'psql').join()).not.toContain('random');
});

test('all parts of a list are read, also if together they are too long for the variable of a program', () => {
  box().write('lists/0/GENERATED', `shop=db-shop-password${'\n'.repeat(128 * 1024)}`);
  box().write('lists/1/GENERATED', 'web=db-web-password\n');
  box().write('users/report/password', 'own');
  const environment = { GENERATED: '', OWN_SECRETS: 'report=given', LISTS_DIR: box().path('lists') };
  expect(setup(environment).code).toBe(0);
  expect(callsOf(box(), 'psql').flatMap((call) => /\\password (\w+)/.exec(call)?.[1] ?? [])).toEqual([
    'shop',
    'web',
    'report',
  ]);
});

test('an existing password is kept', () => {
  api({ 'POST*': '409 Conflict' });
  box().write('users/shop/password', 'existing');
  expect(setup().code).toBe(0);
  expect(box().read('passwords')).toBe('existing\nexisting\n');
});

test.each([
  ['typed\n', 'has a line break'],
  ['typed\r', 'has a line break'],
  ['ty\0ped', 'has a NUL byte'],
  ['', 'does not exist, or has no password'],
  [undefined, 'does not exist'],
])('the password %j delays no revocation and no other user, and fails the Job at the end', (password, problem) => {
  if (password !== undefined) box().write('users/report/password', password);
  box().write('users/web/password', ' pä\\ss ');
  const environment = { OWN_SECRETS: 'report=broken web=intact', SKIPPED_PASSWORDS: box().path('skipped') };
  expect(setup(environment)).toMatchObject({
    code: 1,
    out: expect.stringContaining(`the password of report is unchanged: the Secret broken ${problem}`),
  });
  expect(['roles.sql', 'orders.database.sql'].map(position)).not.toContain(-1);
  expect(box().read('passwords')).toBe('random\nrandom\n pä\\ss \n pä\\ss \n');
  expect(box().read('skipped')).toBe('broken\n');
});

test('a password that exists but is not mounted yet is left to the next pod', () => {
  api({ 'POST*': '409 Conflict' });
  expect(setup().code).toBe(1);
  expect(box().has('passwords')).toBe(false);
  expect(position('roles.sql')).toBeGreaterThan(-1);
});

test.each(['201 Created', '409 Conflict'])(
  'with an operator, neither roles nor passwords are set, nor is the volume recorded (answer %s)',
  (post) => {
    api({ 'POST*': post });
    expect(setup({ INITIALIZED: '' }).code).toBe(0);
    expect(['roles.sql', '\\password', 'db-initialized'].map(position)).toEqual([-1, -1, -1]);
  },
);

test('no user is created if the volume can not be recorded', () => {
  api({ 'POST*': '403 Forbidden' });
  expect(setup({ GENERATED: '' })).toMatchObject({
    code: 1,
    out: expect.stringContaining('POST /api/v1/namespaces/shop/secrets (status: 403)'),
  });
  expect(position('.sql')).toBe(-1);
});

test('a request is repeated while the API server is unavailable, and nothing changes without its answer', () => {
  api({ 'GET*jobs*': '503 Unavailable' });
  expect(setup().code).toBe(1);
  expect(callsOf(box(), 'GET').filter((call) => call.includes('jobs'))).toHaveLength(20);
  expect([...callsOf(box(), 'POST'), ...callsOf(box(), 'psql')]).toEqual([]);
});

test('an older Job changes nothing, and deletes only itself, so that its declaration can be applied again', () => {
  box().write('newest', OTHER);
  expect(setup()).toMatchObject({ code: 0, out: 'superseded by a newer Job\n' });
  expect([...callsOf(box(), 'POST'), ...callsOf(box(), 'psql')]).toEqual([]);
  expect(deletedJobs()).toEqual([OWN]);
});

test.each([
  ['waits for the server', '--command=', 'exit 2', 'roles.sql'],
  ['runs a step', 'archive.database.sql', 'exit 0', 'orders.database.sql'],
])('a Job that is superseded while it %s runs no further step', (_, when, end, next) => {
  psql([{ when, run: `echo ${OTHER} >${box().path('newest')}; ${end}` }]);
  expect(setup()).toMatchObject({ code: 0, out: expect.stringContaining('superseded') });
  expect([next, '\\password'].map(position)).toEqual([-1, -1]);
});

test('a failing database is repeated and fails the pod, but delays neither the next database nor the passwords', () => {
  psql([{ when: 'archive.database.sql', code: 3 }]);
  expect(setup({ TRIES: '2' })).toMatchObject({
    code: 1,
    out: expect.stringContaining('failed to set up the database archive'),
  });
  const round = ['roles.sql', 'archive.database.sql', 'orders.database.sql', 'password shop'];
  expect(callsOf(box(), 'psql').flatMap((call) => round.filter((step) => call.endsWith(step)))).toEqual([
    ...round,
    ...round,
    ...round,
  ]);
});

test.each([
  ['successors.sql', ['shop']],
  ['user-properties.sql', ['shop', 'shop2']],
])('if %s fails, the databases are set up, and the passwords of %j', (when, users) => {
  psql([{ when, code: 3 }]);
  expect(
    setup({ GENERATED: 'shop=db-shop-password shop2=db-shop2-password', SUCCESSORS: 'shop2', TRIES: '0' }).code,
  ).toBe(1);
  expect(position('orders.database.sql')).toBeGreaterThan(-1);
  expect(callsOf(box(), 'psql').flatMap((call) => /\\password (\w+)/.exec(call)?.[1] ?? [])).toEqual(users);
});

test.each(['roles.sql', 'database-properties.sql', 'password shop'])('the pod fails if %s fails', (when) => {
  psql([{ when, code: 3 }]);
  expect(setup({ TRIES: '0' }).code).toBe(1);
});

test.each(['Connection refused', 'password authentication failed for user "app"', 'database "app" does not exist'])(
  'the Job keeps waiting for a declared server that answers: %s',
  (error) => {
    const tries = box().path('tries');
    const run = `echo >>${tries}; [ "$(wc -l <${tries})" -gt 3 ] || { echo '${error}'; exit 2; }`;
    psql([{ when: '_timeout', run }]);
    box().command('bin/sleep');
    expect(setup({ INITIALIZED: '', WAIT_SECONDS: '0' })).toMatchObject({
      code: 0,
      out: `deleted the earlier Job ${OTHER}\nwaiting for the server: ${error}\neverything is as declared\n`,
    });
  },
);

test('a Job that does not get the lock changes nothing, and keeps its users out of the connection Secrets', () => {
  box().write('holder', 'pid 7 (user app)\n');
  expect(setup({ LOCK_SECONDS: '0', SKIPPED_PASSWORDS: box().path('skipped') })).toMatchObject({
    code: 1,
    out: expect.stringContaining('is held by pid 7 (user app)'),
  });
  expect([position('roles.sql'), box().read('skipped')]).toEqual([-1, 'db-shop-password\n']);
});

test.each([
  ['roles.sql', true],
  ['orders.database.sql', false],
])('if %s fails, the connection Secrets keep their former logins: %s', (when, areKept) => {
  psql([{ when, code: 3 }]);
  setup({ TRIES: '0', SKIPPED_PASSWORDS: box().path('skipped') });
  expect(box().has('skipped')).toBe(areKept);
});

test('a Job that is superseded while it waits for the lock ends', () => {
  box().write('holder', 'pid 7 (user app)\n');
  box().command('bin/sleep', { run: `echo ${OTHER} >${box().path('newest')}` });
  expect(setup()).toMatchObject({ code: 0, out: expect.stringContaining('superseded') });
  expect(position('roles.sql')).toBe(-1);
});

describe('a new cluster of the operator', () => {
  /** The server is closed, and gives these answers to the attempts to open it. */
  function closed(...answers: string[]): void {
    box().write('states', `${answers.join('\n')}\n`);
    psql([
      { when: 'to_regnamespace', out: 't\n' },
      { when: 'open()', run: `head -n 1 ${box().path('states')}; sed -i 1d ${box().path('states')}; exit` },
    ]);
  }

  test('is set up when its log is archived', () => {
    closed('waiting', 'open');
    expect(setup({ INITIALIZED: '' })).toMatchObject({ code: 0, out: expect.not.stringContaining('refused') });
    expect(box().read('states')).toBe('');
  });

  test('names the steps once while its archive fails, and opens if that ends', () => {
    closed('waiting', 'failing', 'failing', 'open');
    const { code, out } = setup({ INITIALIZED: '' });
    expect([code, out.match(/^refused: /gm)]).toEqual([0, ['refused: ']]);
    expect(out).toMatch(
      /kubectl delete -n shop clusters.postgresql.cnpg.io,scheduledbackups db && kubectl delete -n shop pvc .* clusterName: 'db' }.* a new path/,
    );
  });

  test('stays closed if restore was added without deleting it, although the new path accepts its log', () => {
    closed('open');
    box().command('bin/sleep', { run: `echo ${OTHER} >${box().path('newest')}` });
    expect(setup({ INITIALIZED: '', RESTORE: 'hash' }).out).toContain(
      'refused: the cluster was created empty before the program had restore',
    );
    expect(['open()', 'orders.database.sql'].map(position)).toEqual([-1, -1]);
  });

  test("with restore, has the meaning of the plugin's refusal in the log while no server runs", () => {
    psql([{ when: '--command=', run: `echo ${OTHER} >${box().path('newest')}; exit 2` }]);
    expect(setup({ INITIALIZED: '', RESTORE: 'hash' }).out).toMatch(
      /db-1-full-recovery fails with 'Expected empty archive', the store has later backups/,
    );
  });
});

test.each([
  ['postgresql.db', 0],
  ['valkey.db', 1],
])('with a password Secret of %s, the Job exits with %i', (owner, code) => {
  box().write('users/shop/password', 'stored');
  simulateApi(box(), {
    'POST*': '409 Conflict',
    'GET*configmaps/db-setup-current*': `200 OK {"name":"${OWN}"}`,
    'GET*secrets/db-shop-password*': `200 OK {"annotations":{"owner.cdk8s-data/${owner}":"*"}}`,
  });
  expect(setup().code).toBe(code);
  expect(position('"owner.cdk8s-data/postgresql.db":"*"')).toBeGreaterThan(-1);
  expect(callsOf(box(), 'psql').length > 0).toBe(code === 0);
});
