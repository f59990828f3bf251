import { Chart, Testing, Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { IPostgresCluster, KafkaCluster, KafkaConnect, KafkaVersion } from '../../../../src';
import { Property } from '../../../../src/systems/postgresql/roles/properties';
import { readJsonVariable } from '../../../../src/systems/postgresql/setup/sql-file';
import { warningsOf } from '../../../warnings';
import { shop } from '../../../workloads/grantees/shop';
import { declare, OPERATED } from '../declare';
import { CONNECT, existing, MANAGE } from '../existing/declare';

const LIMITED = { config: { statement_timeout: '30s' }, connectionLimit: 5, memberOf: ['pg_monitor'] };

/** Returns the properties that a user gets from the setup Job or from the operator. */
function appliedTo(db: IPostgresCluster, user: string): Record<string, string> {
  const objects = Testing.synth(Chart.of(db));
  const file = objects.find(({ data }) => data?.['user-properties.sql']).data['user-properties.sql'];
  const properties = readJsonVariable<Property>('properties', file).filter(({ subject }) => subject === user);
  const role = objects
    .find(({ kind }) => kind === 'Cluster')
    ?.spec.managed.roles.find(({ name }: any) => name === user);
  const groups = (role?.inRoles ?? []).filter((group: string) => !/^(cdk8s_data|orders)_/.test(group));
  return {
    ...Object.fromEntries(properties.map(({ name, value }) => [name, value])),
    ...Object.fromEntries(groups.map((group: string) => [group, 'member'])),
    ...(role?.connectionLimit > 0 && { connectionLimit: String(role.connectionLimit) }),
  };
}

describe.each<[string, () => IPostgresCluster]>([
  ['on built-in objects', () => declare().db],
  ['with the operator', () => declare(OPERATED).db],
  ['on an existing server', () => existing(shop(), { ...MANAGE, retainedWal: Size.gibibytes(20) })],
])('a user %s', (_, cluster) => {
  const APPLIED = { statement_timeout: '30s', connectionLimit: '5', pg_monitor: 'member' };

  test('gets its settings, limit and groups', () => {
    const db = cluster();
    db.addUser('report', LIMITED);
    expect(appliedTo(db, 'report')).toEqual(APPLIED);
  });

  test('keeps the quotes and backslashes of a value', () => {
    const db = cluster();
    const config = { application_name: `it's "\\" '' :x` };
    db.addUser('report', { config });
    expect(appliedTo(db, 'report')).toEqual(config);
  });

  test('needs successors with the same options, and joins the last one', () => {
    const db = cluster();
    const first = db.addUser('first', LIMITED);
    const second = db.addUser('second', { ...LIMITED, successorOf: first });
    expect(() => db.addUser('third', { successorOf: second, connectionLimit: 9 })).toThrow(
      "it lacks config['statement_timeout'], memberOf 'pg_monitor' of 'second'",
    );
    db.addUser('third', { ...LIMITED, successorOf: second, connectionLimit: 9 });
    expect(appliedTo(db, 'first')).toEqual({ ...APPLIED, third: 'member' });
    expect(appliedTo(db, 'third')).toEqual({ ...APPLIED, connectionLimit: '9' });
  });

  test('of a capture is exempt from the timeouts of its database', () => {
    const db = cluster();
    const database = db.addDatabase('orders', { config: { statement_timeout: '5s', work_mem: '8MB' } });
    const kafka = KafkaCluster.development(Chart.of(db), 'events', { version: KafkaVersion.of('4.3.1') });
    const connect = new KafkaConnect(Chart.of(db), 'connect', { kafka, replicas: 1 });
    warningsOf(() => connect.addCapture('cdc', { database, tables: ['public.items'] }));
    expect(appliedTo(db, 'connect_cdc')).toEqual({ statement_timeout: '0' });
  });

  test.each<[object, string, object]>([
    [{ connectionLimit: 0 }, '{ connectionLimit: 20 }', { connectionLimit: 20 }],
    [{ memberOf: ['postgres'] }, 'no user can be a member of postgres\n  fix: remove it', {}],
    [{ memberOf: ['report'] }, 'report is a user, whose grants its members would get\n  fix: remove it', {}],
    [{ memberOf: ['cdk8s_data_setup'] }, 'no user can be a member of cdk8s_data_setup', {}],
  ])('is refused with %j, and accepted with its fix', (options, error, fixed) => {
    expect(() => cluster().addUser('report', options)).toThrow(error);
    expect(() => cluster().addUser('report', fixed)).not.toThrow();
  });

  test('joins the group of a database only through a grant, in any order of the calls', () => {
    const calls = [
      (db: IPostgresCluster) => db.addUser('report', { memberOf: ['orders_reader'] }),
      (db: IPostgresCluster) => db.addDatabase('orders'),
    ];
    for (const [first, second] of [calls, [...calls].reverse()]) {
      const db = cluster();
      first(db);
      expect(() => second(db)).toThrow("addUser('report').memberOf: the role orders_reader is a group of the database");
    }
  });

  test("gets a warning for a group that reaches the server's files", () => {
    expect(warningsOf(() => cluster().addUser('report', { memberOf: ['pg_execute_server_program'] }))).toEqual([
      expect.stringContaining('the privileges of the superuser'),
    ]);
  });
});

test('the operator creates a successor before the user that joins it', () => {
  const { db, find } = declare(OPERATED);
  db.addUser('second', { successorOf: db.addUser('first') });
  const names = find('Cluster').spec.managed.roles.map(({ name }: any) => name);
  expect(names).toEqual(['cdk8s_data_users', 'second', 'first', 'cdk8s_data_setup']);
});

test('with the operator, a user with its own Secret loses a group even while that Secret is broken', () => {
  const { chart, db, find } = declare(OPERATED);
  db.addUser('report', { ...LIMITED, passwordSecret: Secret.fromSecretName(chart, 'own', 'own') });
  const member = find('Cluster').spec.managed.roles.filter(({ inRoles }: any) => inRoles?.includes('pg_monitor'));
  expect(member.map(({ name, passwordSecret }: any) => [name, passwordSecret])).toEqual([
    ['cdk8s_data_grants_report', undefined],
  ]);
});

test('without an administrator, the options of a user are reported as unused', () => {
  expect(warningsOf(() => existing(shop(), CONNECT).addUser('report', LIMITED))).toEqual([
    expect.stringContaining('no Job applies its config and connectionLimit and memberOf'),
  ]);
});

test('the Job of an existing server names its administrator, because a key word there crashes Supabase', () => {
  const db = existing(shop(), MANAGE);
  db.addDatabase('orders').allowReadWrite(db.addUser('web'));
  const files = JSON.stringify(Testing.synth(Chart.of(db)));
  expect(files).toContain("format('GRANT %I TO %I', rolname, session_user)");
  expect(files).not.toMatch(/(TO|FROM|ROLE) (SESSION_USER|CURRENT_USER|CURRENT_ROLE)\b/);
});
