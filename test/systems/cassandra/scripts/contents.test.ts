import { simulate, Situation } from './world';
import { users } from '../users';

const { find, objects } = users({}, (cluster, shop) =>
  cluster.addKeyspace('profiles', { schema: ['CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)'] }).grantRead(shop));
const job: any = objects.filter(({ kind }) => kind === 'Job').pop();
const environment = Object.fromEntries(job.spec.template.spec.containers[0].env.flatMap(({ name, value }: any) => value ? [[name, value]] : []));

/** `roles`: the roles that exist, each with those that it was granted. */
function run(roles: Record<string, string[] | null>, situation: Situation = {}) {
  const rows = Object.entries(roles).map(([role, groups]) => ` ${JSON.stringify({ role, member_of: groups })}`);
  const result = simulate('contents.py', find('ConfigMap', 'users-node').data, {
    environment, files: { 'users/shop/password': "it's" }, answers: { cqlsh: [[' [json]', '-----', ...rows].join('\n')] }, ...situation,
  });
  return { ...result, statements: result.cql[1] ?? [] };
}

test('the first Job creates keyspace, roles and tables', () => {
  expect(run({ admin: null })).toMatchObject({
    exit: 0,
    statements: [
      'CREATE ROLE IF NOT EXISTS declared_users',
      'CREATE KEYSPACE IF NOT EXISTS "profiles" WITH replication = {\'class\': \'NetworkTopologyStrategy\', \'dc1\': 3}',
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
  const { statements } = run({ shop: ['declared_users', 'profiles_writer'], gone: ['declared_users'], by_hand: ['profiles_writer'] });
  expect(statements.filter((text: string) => /shop|gone|by_hand/.test(text))).toEqual([
    "ALTER ROLE 'shop' WITH LOGIN = true AND PASSWORD = 'it''s'", "GRANT 'profiles_reader' TO 'shop'", "REVOKE 'profiles_writer' FROM 'shop'", "DROP ROLE 'gone'",
  ]);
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

test('a password with a line break is refused, because nobody could log in with it', () => {
  expect(run({}, { files: { 'users/shop/password': 'secret\n' } })).toMatchObject({ exit: expect.stringMatching(/line break/), statements: [] });
});

test('the Job deletes those of other declarations, so that a return to one of them runs it again', () => {
  expect(run({}, { jobs: ['users-setup-0', 'users-setup-1'] })).toMatchObject({ exit: 0, deleted: ['users-setup-0'] });
});

test('a Job that starts after its declaration was reverted deletes only itself', () => {
  expect(run({}, { jobs: ['users-setup-0', 'users-setup-1'], newest: 'users-setup-0' })).toMatchObject({ exit: 0, deleted: ['users-setup-1'], cql: [] });
});
