import { simulate, Situation } from './world';
import { users } from '../users';

const { find, objects } = users({}, (cluster, shop) =>
  cluster.addKeyspace('profiles', { schema: ['CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)'] }).grantRead(shop),
);
const job: any = objects.filter(({ kind }) => kind === 'Job').pop();
const environment = Object.fromEntries(
  job.spec.template.spec.containers[0].env.flatMap(({ name, value }: any) => (value ? [[name, value]] : [])),
);

type Roles = Record<string, string[] | null>;

/**
 * The output of cqlsh. `roles`: the roles that exist, each with those that it was granted. `others`: the rows of
 * permissions and tables.
 */
function listed(roles: Roles, others: object[] = []): string {
  const rows = [...Object.entries(roles).map(([role, groups]) => ({ role, member_of: groups })), ...others];
  return [' [json]', '-----', ...rows.map((row) => ` ${JSON.stringify(row)}`)].join('\n');
}

function run(roles: Roles, situation: Situation = {}, scripts = find('ConfigMap', 'users-node').data) {
  const result = simulate('contents.py', scripts, {
    environment,
    files: { 'users/shop/password': "it's" },
    answers: { cqlsh: [listed(roles)] },
    ...situation,
  });
  return { ...result, statements: result.cql.slice(1).flat() as string[] };
}

test('the first Job creates keyspace, roles and tables', () => {
  expect(run({ admin: null })).toMatchObject({
    exit: 0,
    statements: [
      'CREATE ROLE IF NOT EXISTS declared_users',
      "CREATE KEYSPACE IF NOT EXISTS \"profiles\" WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
      "CREATE ROLE IF NOT EXISTS 'profiles_reader'",
      'GRANT SELECT ON KEYSPACE "profiles" TO \'profiles_reader\'',
      "CREATE ROLE IF NOT EXISTS 'profiles_writer'",
      ...['SELECT', 'MODIFY', 'CREATE'].map((right) => `GRANT ${right} ON KEYSPACE "profiles" TO 'profiles_writer'`),
      "CREATE ROLE 'shop' WITH LOGIN = true AND PASSWORD = 'it''s'",
      "GRANT 'declared_users' TO 'shop'",
      "GRANT 'profiles_reader' TO 'shop'",
      'USE "profiles"',
      'CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)',
    ],
  });
});

test('a later Job takes away what is not declared, but only from its own users', () => {
  const { statements } = run({
    shop: ['declared_users', 'profiles_writer'],
    gone: ['declared_users'],
    by_hand: ['profiles_writer'],
  });
  expect(statements.filter((text: string) => /shop|gone|by_hand/.test(text))).toEqual([
    "DROP ROLE 'gone'",
    "ALTER ROLE 'shop' WITH LOGIN = true AND PASSWORD = 'it''s'",
    "GRANT 'profiles_reader' TO 'shop'",
    "REVOKE 'profiles_writer' FROM 'shop'",
  ]);
});

describe('the permissions on a table that a user has created', () => {
  const ALL = ['ALTER', 'AUTHORIZE', 'DROP', 'MODIFY', 'SELECT'];
  const WRITERS = { profiles_writer: null, shop: ['declared_users', 'profiles_writer'] };
  const asWriter = users({}, (cluster, shop) => cluster.addKeyspace('profiles').grantReadWrite(shop)).find(
    'ConfigMap',
    'users-node',
  ).data;
  const owns = (role: string, keyspace = 'profiles', permissions = ALL) => [
    { role, resource: `data/${keyspace}/Notes`, permissions },
    { keyspace_name: keyspace, table_name: 'Notes' },
  ];

  function changes(roles: Roles, rows: object[], scripts?: Record<string, string>): string[] {
    return run({}, { answers: { cqlsh: [listed(roles, rows)] } }, scripts).statements.filter((text: string) =>
      /Notes|_owner|DROP ROLE/.test(text),
    );
  }

  test('move to a role that nobody has if the user becomes a reader', () => {
    expect(changes(WRITERS, owns('shop'))).toEqual([
      "CREATE ROLE IF NOT EXISTS 'shop_profiles_owner'",
      'GRANT ALTER, AUTHORIZE, DROP, MODIFY, SELECT ON TABLE "profiles"."Notes" TO \'shop_profiles_owner\'',
      'REVOKE ALL PERMISSIONS ON TABLE "profiles"."Notes" FROM \'shop\'',
    ]);
  });

  test('move there before a removed user is dropped', () => {
    expect(changes({ ...WRITERS, gone: WRITERS.shop }, owns('gone')).join()).toMatch(
      /GRANT .* TO 'gone_profiles_owner'.*DROP ROLE 'gone'$/,
    );
  });

  test('are not revoked if they could not be copied', () => {
    const { statements, exit } = run(
      {},
      {
        answers: {
          cqlsh: Array(5)
            .fill([listed(WRITERS, owns('shop')), null])
            .flat(),
        },
        pauses: 20,
      },
    );
    expect([exit, statements.filter((text: string) => /REVOKE/.test(text))]).toEqual([1, []]);
  });

  test('come back with the right to write, and go with it again', () => {
    expect(changes({ profiles_writer: null, shop_profiles_owner: null }, [], asWriter)).toEqual([
      "GRANT 'shop_profiles_owner' TO 'shop'",
    ]);
    expect(changes({ shop: ['declared_users', 'shop_profiles_owner'], shop_profiles_owner: null }, [])).toEqual([
      "REVOKE 'shop_profiles_owner' FROM 'shop'",
    ]);
  });

  test.each<[string, Roles, object[], Record<string, string>?]>([
    ['the user still writes', WRITERS, owns('shop'), asWriter],
    ['a person has created the user', { ...WRITERS, by_hand: null }, owns('by_hand'), undefined],
    ['a person has created the keyspace', WRITERS, owns('shop', 'by_hand'), undefined],
    ['a person has granted only some of them', WRITERS, owns('shop', 'profiles', ['MODIFY']), undefined],
    ['the table is gone, so that each GRANT would fail', WRITERS, owns('shop').slice(0, 1), undefined],
  ])('stay if %s', (_, roles, rows, scripts) => {
    expect(changes(roles, rows, scripts)).toEqual([]);
  });
});

test('an older Job changes nothing', () => {
  expect(run({}, { newest: 'users-setup-2' })).toMatchObject({ exit: 0, cql: [] });
});

test('the Job waits for the server without a limit, but fails if its statements keep failing', () => {
  expect(run({}, { answers: { cqlsh: [null] }, pauses: 20 }).exit).toBeUndefined();
  expect(run({}, { answers: { cqlsh: [...Array(5).fill(['', null]).flat()] }, pauses: 20 }).exit).toBe(1);
});

test('the Job fails if the ring has another password for the superuser, so that an alert fires', () => {
  const error = 'Provided username admin and/or password are incorrect';
  expect(run({}, { answers: { cqlsh: [null] }, error }).exit).toMatch(/has another password than the ring/);
});

test.each([
  ['secret\n', 'has a line break'],
  ['secret\r', 'has a line break'],
  ['sec\0ret', 'has a NUL byte'],
  ['', 'does not exist, or has no password'],
  [undefined, 'does not exist'],
])('the password %j delays no revocation, and fails the Job at the end', (password, problem) => {
  const { exit, log, statements } = run(
    { shop: ['declared_users', 'profiles_writer'], gone: ['declared_users'] },
    { files: password === undefined ? {} : { 'users/shop/password': password }, pauses: 20 },
  );
  expect(exit).toContain('except the passwords of shop');
  expect(log).toContain(`the Secret users-shop-password ${problem}`);
  expect(statements).toEqual(expect.arrayContaining(["DROP ROLE 'gone'", "REVOKE 'profiles_writer' FROM 'shop'"]));
  expect(statements.join()).not.toContain('PASSWORD');
});

test('the pod starts without the Secret of a user', () => {
  expect(job.spec.template.spec.volumes).toContainEqual({
    name: 'password-0',
    secret: expect.objectContaining({ optional: true }),
  });
});

test("a new user can't log in until its random password is mounted, which fails no pod", () => {
  const { exit, statements } = run(
    {},
    {
      files: {},
      mountedLater: { 'users/shop/password': 'late' },
      answers: { cqlsh: [listed({}), '', listed({ shop: null })] },
    },
  );
  expect([exit, statements.filter((text: string) => text.includes("ROLE 'shop'"))]).toEqual([
    0,
    ["CREATE ROLE 'shop'", "ALTER ROLE 'shop' WITH LOGIN = true AND PASSWORD = 'late'"],
  ]);
});

test('the Job deletes those of other declarations, so that a return to one of them runs it again', () => {
  expect(run({}, { jobs: ['users-setup-0', 'users-setup-1'] })).toMatchObject({ exit: 0, deleted: ['users-setup-0'] });
});

test('a Job that starts after its declaration was reverted deletes only itself', () => {
  expect(run({}, { jobs: ['users-setup-0', 'users-setup-1'], newest: 'users-setup-0' })).toMatchObject({
    exit: 0,
    deleted: ['users-setup-1'],
    cql: [],
  });
});
