// Experiments with PostgreSQL's setup Job beside the histories.
import { declarePostgres, generatedSecret, postgresCluster } from './declaration';
import { writeSecrets } from './follow';
import { Level, RESOURCES, Step, User } from './history';
import { Postgres } from './postgresql';
import { Outcome } from './stage';
import { expected } from '../harness/guarantees/broken';
import { poll } from '../harness/poll';
import { Figures } from '../harness/record';
import { CloudNativePg } from 'cdk8s-data';

const PASSWORD = 'secret';
const login = (user: string) => ({ user, password: PASSWORD });
const granted = (name: string, orders?: Level): User => ({ name, password: PASSWORD, grants: { orders } });

function succeeded({ code, err }: Outcome): string {
  expected(code === 0, err);
  return err;
}

/** The Job warns of access beyond the grants, until a person follows its advice. */
export async function warnings(server: Postgres): Promise<Figures> {
  const apply = async (...users: User[]) => {
    const db = postgresCluster();
    db.addUser('tests', { createsDatabases: true });
    writeSecrets(server.stage, { users });
    return succeeded(await server.setUp(declarePostgres({ users }, db)));
  };
  const [owner, reader] = [granted('shop', 'allowReadWrite'), granted('report', 'allowRead')];
  const purge = '"purge\'$$%"()';
  await apply(owner, reader);
  const creator = { user: 'tests', password: server.stage.secrets.get(generatedSecret('tests'))!.password };
  succeeded(await server.attempt(creator, 'postgres', 'CREATE DATABASE trial'));
  const create = `CREATE FUNCTION ${purge} RETURNS void SECURITY DEFINER LANGUAGE sql AS 'DELETE FROM items'`;
  succeeded(await server.attempt(login('shop'), 'orders', create));
  await apply(owner);
  const log = await apply(owner, reader);
  for (const text of [`can call public.${purge}`, 'connect to the database trial', 'report is declared again']) {
    expected(log.includes(text), `the log lacks '${text}': ${log}`);
  }
  const beyondGrant = () =>
    Promise.all([
      server.attempt(login('report'), 'orders', `SELECT ${purge}`),
      server.attempt(login('report'), 'orders', "SELECT lo_from_bytea(0, 'x')"),
      server.attempt(login('report'), 'trial', 'SELECT'),
    ]);
  (await beyondGrant()).forEach(succeeded);

  await server.attempt(creator, 'postgres', 'REVOKE ALL ON DATABASE trial FROM PUBLIC');
  await server.attempt(login('shop'), 'orders', `REVOKE EXECUTE ON ROUTINE ${purge} FROM PUBLIC`);
  await server.asSuperuser(
    '\\connect orders',
    'REVOKE EXECUTE ON FUNCTION lo_creat, lo_create, lo_from_bytea FROM PUBLIC',
  );
  expected(!(await apply(owner, reader)).includes('WARNING'), 'the Job still warns');
  const attempts = await beyondGrant();
  expected(
    attempts.every(({ err }) => err.includes('permission denied')),
    'the advice has no effect',
  );
  return { rejected: attempts.length };
}

/** Users without a grant cause no statement in any database. */
export async function idleUsers(server: Postgres): Promise<Figures> {
  const step = { users: [granted('shop', 'allowReadWrite'), granted('idle')] };
  writeSecrets(server.stage, step);
  const objects = declarePostgres(step);
  const { data } = objects.find((object) => object.data?.['rights.sql'])!;
  data['rights.sql'] = `\\set ECHO queries\n${data['rights.sql']}`;
  const { out } = await server.setUp(objects);
  expected(out.includes('ALTER ROLE shop IN DATABASE orders'), `the statements are not shown: ${out}`);
  expected(!out.includes('idle'), `a user without a grant causes ${out.match(/.*idle.*/g)}`);
  return { passes: 1 };
}

/**
 * Stands in for CloudNativePG, and runs the Job. Like the operator, it ignores removed roles, skips those whose Secret
 * is broken, and ends pg_hba.conf with a line that accepts any password.
 */
async function applyOperated(server: Postgres, step: Step, skipped: string[] = []): Promise<Outcome> {
  const objects = declarePostgres(
    step,
    postgresCluster(CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] })),
  );
  const { managed, postgresql } = objects.find(({ kind }) => kind === 'Cluster')!.spec;
  const existing = (await server.asSuperuser('SELECT rolname FROM pg_roles')).split('\n');
  const statements: string[] = [];
  for (const { name, login: logsIn, inRoles = [] } of managed.roles) {
    if (skipped.includes(name) || inRoles.some((group: string) => !existing.includes(group))) continue;
    if (!existing.includes(name)) {
      existing.push(name);
      statements.push(`CREATE ROLE ${name} ${logsIn ? 'LOGIN' : ''} PASSWORD '${PASSWORD}'`);
      const database = name.replace(/_owner$/, '');
      if ([...RESOURCES, 'cdk8s_data_setup'].includes(database)) {
        statements.push(`CREATE DATABASE ${database} OWNER ${name}`);
      }
    }
    const groups = await server.asSuperuser(
      `SELECT string_agg(roleid::regrole::text, ',') FROM pg_auth_members WHERE member = to_regrole('${name}')`,
    );
    if (groups) statements.push(`REVOKE ${groups} FROM ${name}`);
    if (inRoles.length > 0) statements.push(`GRANT ${inRoles} TO ${name}`);
  }
  const rules = [
    'hostssl all postgres all cert clientname=DN map=admin',
    ...postgresql.pg_hba,
    'host all all all scram-sha-256',
  ];
  server.stage.write('data', { 'pg_hba.conf': rules.join('\n') });
  await server.asSuperuser('SELECT pg_reload_conf()', ...statements);
  server.stage.secrets.set('db-server-tls', { 'ca.crt': server.stage.pem('ca.crt') });
  return server.setUp(objects, { PGPASSWORD: PASSWORD });
}

export async function lastUser(server: Postgres): Promise<Figures> {
  succeeded(await applyOperated(server, { users: [granted('shop', 'allowReadWrite')] }));
  succeeded(await server.attempt(login('shop'), 'orders', 'TRUNCATE items'));
  const session = server.attempt(login('shop'), 'orders', 'SELECT pg_sleep(600)');
  const isOpen = async () =>
    (await server.asSuperuser("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")) !== '';
  await poll('the session is open', isOpen, { seconds: 120 });
  const early = await applyOperated(server, { users: [] }, ['cdk8s_data_setup']);
  expected(early.code === 1 && early.err.includes('not removed the user shop'), `the Job has not waited: ${early.err}`);
  succeeded(await applyOperated(server, { users: [] }));
  await poll('the session has ended', async () => !(await isOpen()), { seconds: 30 });
  await session;
  const { err } = await server.attempt(login('shop'), 'orders', 'TRUNCATE items');
  expected(err.includes('pg_hba.conf rejects'), `the removed user got ${err || 'no error'}`);
  return { rejected: 1 };
}

/** While the operator skips a user, its grant is reduced step by step, and then restored. */
export async function reducedWithBrokenSecret(server: Postgres): Promise<Figures> {
  succeeded(await applyOperated(server, { users: [granted('audit', 'allowReadWrite')] }));
  await server.probe([login('audit')]);
  const levels = ['allowReadWriteData', 'allowRead', undefined, 'allowReadWrite'] as const;
  for (const level of levels) {
    const outcome = await applyOperated(server, { users: [granted('audit', level)] }, ['audit']);
    const [access] = await server.probe([login('audit')]);
    const declared = ['login', ...(level ? server.actions[level] : []).map((action) => `${action} orders`)];
    expected(access.join() === declared.join(), `with ${level}: got ${access}, expected ${declared}`);
    succeeded(outcome);
  }
  return { passes: levels.length };
}

/**
 * Two owners with open sessions become readers, and a reader loses its grant. The operator skips that reader, one of
 * the owners and a new owner. Their Secrets were generated, so they are direct members of their groups.
 */
export async function skippedRoles(server: Postgres): Promise<Figures> {
  const generated = (name: string, orders?: Level): User => ({ name, grants: { orders } });
  const names = ['audit', 'shop'];
  const owners = names.map((name) => generated(name, 'allowReadWrite'));
  succeeded(await applyOperated(server, { users: [...owners, generated('report', 'allowRead')] }));
  const sessions = names.map((name) => server.attempt(login(name), 'orders', 'SELECT pg_sleep(600)'));
  const open = () =>
    server.asSuperuser(
      "SELECT string_agg(usename, ',' ORDER BY usename) FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
    );
  await poll('both sessions are open', async () => (await open()) === 'audit,shop', { seconds: 120 });

  const readers = names.map((name) => generated(name, 'allowRead'));
  const reduced = { users: [...readers, generated('report'), generated('web', 'allowReadWrite')] };
  const skipped = ['audit', 'report', 'web'];
  const { code, err } = await applyOperated(server, reduced, skipped);
  expected((await open()) === 'audit', `a former owner keeps its session: ${err}`);
  const named = /the roles (.*) yet/.exec(err)?.[1].split(', ').sort();
  expected(code === 1 && `${named}` === `${skipped}`, `the Job does not name the roles: ${err}`);
  succeeded(await applyOperated(server, reduced));
  expected((await open()) === '', 'the user with the corrected Secret keeps its session');
  return { rejected: (await Promise.all(sessions)).length };
}

/** The list of generated passwords is too long for the Job's variable. */
export async function manyUsers(server: Postgres): Promise<Figures> {
  const names = Array.from({ length: 150 }, (_, number) => `${'service'.repeat(8)}${number}`);
  const objects = declarePostgres({ users: names.map((name) => ({ name, grants: { orders: 'allowRead' } })) });
  expected(
    objects.some(({ data }) => data?.GENERATED),
    'the list is in no ConfigMap',
  );
  succeeded(await server.setUp(objects));
  for (const user of names) {
    const { password } = server.stage.secrets.get(generatedSecret(user))!;
    succeeded(await server.attempt({ user, password }, 'orders', 'SELECT FROM items'));
  }
  return { clients: names.length };
}
