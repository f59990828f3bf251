// The experiments on whole rows, and on the columns whose values a capture would lose.
import { declareManaging, ManagingProgram, WITHOUT_TRIGGER } from './declaration';
import { importAll } from './import-access';
import { Move, SOURCE } from './importing';
import {
  COUNT_TRIGGER,
  CREATE_MIGRATED_TABLES,
  migrateCapturedTables,
  MIGRATED_TABLES,
  TRIGGER,
} from './migrated-tables';
import { ADMIN, failedWith, Provider, same, succeeded } from './provider';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { Risk, Rule } from 'cdk8s-data';

/** The database `orders` of an existing server, with a capture whose slot nothing reads. */
class Captured {
  public static async start(server: Provider, tables: string[], statements: string[], first: Partial<ManagingProgram>) {
    await server.query('postgres', 'postgres', `ALTER ROLE ${ADMIN} SUPERUSER`);
    const captured = Captured.declare(server, tables, statements);
    succeeded(await captured.run('setup', first));
    await captured.createSlot();
    return captured;
  }

  public static declare(server: Provider, tables: string[], statements: string[]): Captured {
    const program: ManagingProgram = {
      options: { initSql: statements },
      grants: { web: 'allowReadWrite' },
      captured: tables.map((table) => `public.${table}`),
    };
    return new Captured(server, program);
  }

  private constructor(
    private readonly server: Provider,
    private readonly program: ManagingProgram,
  ) {}

  public run(task: 'setup' | 'captures', change: Partial<ManagingProgram> = {}) {
    return this.server.runJob(declareManaging(this.server.port, { ...this.program, ...change }), task);
  }

  public asSuperuser(...statements: string[]): Promise<string> {
    return this.server.query('postgres', 'orders', ...statements);
  }

  public async createSlot(): Promise<void> {
    await this.asSuperuser("SELECT pg_create_logical_replication_slot(pubname, 'pgoutput') FROM pg_publication");
  }

  /** Returns a function that ends a transaction which has run a statement, and keeps its locks. */
  public async holdLocks(statement: string): Promise<() => Promise<void>> {
    const holder = this.server.attempt('web', 'orders', 'BEGIN', statement, 'SELECT pg_sleep(600)');
    const sleeper = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    while ((await this.asSuperuser(`SELECT pid ${sleeper}`)) === '');
    return async () => {
      await this.asSuperuser(`SELECT pg_terminate_backend(pid, 10000) ${sleeper}`);
      await holder;
    };
  }

  /** Checks the replica identity of each table, and that PostgreSQL accepts its updates and deletions. */
  public async expectIdentities(identities: Record<string, string>): Promise<void> {
    for (const [table, identity] of Object.entries(identities)) {
      same(await this.asSuperuser(`SELECT relreplident FROM pg_class WHERE relname = '${table}'`), identity, table);
      await this.server.query('web', 'orders', `UPDATE ${table} SET n = n + 1`, `DELETE FROM ${table} WHERE n < 0`);
    }
  }
}

const DOUBLED = 'int GENERATED ALWAYS AS (n * 2)';

/** An installed capture gets whole rows, except in the tables whose updates they would stop. */
export async function wholeRows(server: Provider): Promise<Figures> {
  const has18 = server.major >= 18;
  const captured = await Captured.start(
    server,
    ['plain', 'listed', 'locked', 'indexed', 'stored', 'parted'],
    [
      ...['plain', 'listed', 'locked'].map((table) => `CREATE TABLE ${table} (id int PRIMARY KEY, n int)`),
      'CREATE TABLE indexed (id int NOT NULL UNIQUE, n int)',
      'ALTER TABLE indexed REPLICA IDENTITY USING INDEX indexed_id_key',
      `CREATE TABLE stored (id int PRIMARY KEY, n int, twice ${DOUBLED} STORED)`,
      'CREATE TABLE parted (id int PRIMARY KEY, n int) PARTITION BY RANGE (id)',
      'CREATE TABLE part PARTITION OF parted DEFAULT',
    ],
    { capture: { wholeRows: false } },
  );
  const slot = await captured.asSuperuser('SELECT pubname FROM pg_publication');
  if (has18) await captured.asSuperuser(`ALTER PUBLICATION ${slot} SET (publish_generated_columns = none)`);
  await captured.asSuperuser('CREATE PUBLICATION other FOR TABLE listed (id)');
  await captured.expectIdentities({ plain: 'd', indexed: 'i' });

  const release = await captured.holdLocks('SELECT FROM locked');
  succeeded(await captured.run('setup'));
  await captured.expectIdentities({ plain: 'f', indexed: 'f', stored: 'f', part: 'f', listed: 'd', locked: 'd' });
  failedWith(await captured.run('captures'), 'public.locked does not log whole rows', 'the column list of');
  await release();
  await captured.asSuperuser('DROP PUBLICATION other');
  const accepted = { capture: { config: has18 ? undefined : { 'column.exclude.list': 'public.stored.twice' } } };
  succeeded(await captured.run('captures', accepted));
  await captured.expectIdentities({ listed: 'f', locked: 'f' });

  // Without the event trigger, later changes make PostgreSQL refuse updates until the next run.
  await captured.asSuperuser(`ALTER EVENT TRIGGER ${TRIGGER} DISABLE`);
  await captured.asSuperuser('CREATE PUBLICATION other FOR TABLE indexed (id), part (id)');
  if (has18) {
    await captured.asSuperuser(
      `ALTER TABLE plain ADD twice ${DOUBLED} VIRTUAL`,
      'CREATE PUBLICATION every FOR ALL TABLES',
    );
  }
  const outcome = await captured.run('captures', accepted);
  failedWith(outcome, 'public.indexed does not log', ...(has18 ? ['column twice', 'the publication every'] : []));
  await captured.expectIdentities({ indexed: 'i', part: 'd', listed: 'f', ...(has18 && { plain: 'd', stored: 'd' }) });
  same(await captured.asSuperuser('SELECT evtenabled FROM pg_event_trigger'), 'D', 'the disabled trigger');
  return { changes: 3 };
}

/** Updates work, and a new partition has whole rows, already in the transaction of a migration. No Job runs. */
export async function migrations(server: Provider): Promise<Figures> {
  const has18 = server.major >= 18;
  const plain = ['plain', 'listed', 'busy', 'heir', 'stored'];
  const captured = await Captured.start(
    server,
    [...plain, 'indexed', 'parted'],
    [
      ...[...plain, 'other'].map((table) => `CREATE TABLE ${table} (id int PRIMARY KEY, n int)`),
      'CREATE TABLE ancestor (n int)',
      'ALTER TABLE heir INHERIT ancestor',
      'CREATE TABLE indexed (id int NOT NULL UNIQUE, n int)',
      'CREATE TABLE parted (id int PRIMARY KEY, n int) PARTITION BY RANGE (id)',
      'CREATE TABLE first PARTITION OF parted FOR VALUES FROM (0) TO (10)',
    ],
    {},
  );
  let changes = 0;
  /** Checks the identities before the commit, and returns the warnings. A wait for a lock would fail the migration. */
  async function migrate(sql: string, identities: Record<string, string>, user = 'web'): Promise<string> {
    const checks = Object.keys(identities).flatMap((table) => [
      `UPDATE ${table} SET n = n + 1`,
      `DELETE FROM ${table} WHERE n < 0`,
      `SELECT relreplident FROM pg_class WHERE oid = $$${table}$$::regclass`,
    ]);
    const outcome = await server.attempt(
      user,
      'orders',
      'BEGIN',
      "SET statement_timeout = '20s'",
      sql,
      ...checks,
      'COMMIT',
    );
    same(succeeded(outcome), Object.values(identities).join('\n'), `${sql}: ${outcome.err}`);
    changes++;
    return outcome.err;
  }

  const partitions = `CREATE TABLE second PARTITION OF parted FOR VALUES FROM (10) TO (20);
    CREATE SCHEMA "Old" CREATE TABLE "it's" PARTITION OF public.parted FOR VALUES FROM (20) TO (30);
    CREATE TABLE unrelated (n int); ALTER TABLE plain ADD note text`;
  const identities = { 'second': 'f', '"Old"."it\'s"': 'f', 'unrelated': 'd', 'plain': 'f' };
  same(await migrate(partitions, identities), '', 'the warnings');

  // ATTACH PARTITION needs no lock of the other partitions.
  let release = await captured.holdLocks('LOCK first');
  const attach = `CREATE TABLE branch (LIKE parted) PARTITION BY RANGE (id); CREATE TABLE leaf PARTITION OF branch DEFAULT;
    ALTER TABLE parted ATTACH PARTITION branch FOR VALUES FROM (30) TO (40)`;
  await migrate(attach, { branch: 'f', leaf: 'f' });
  await release();
  await migrate('ALTER TABLE second REPLICA IDENTITY DEFAULT', { second: 'd' });

  const lists = 'CREATE PUBLICATION lists FOR TABLE listed (id); ALTER PUBLICATION lists ADD TABLE indexed (id)';
  const warnings = await migrate(lists, { listed: 'd', indexed: 'i', plain: 'f' });
  expected(warnings.includes('public.listed no longer logs whole rows'), `no warning: ${warnings}`);

  release = await captured.holdLocks('SELECT FROM busy');
  const advice = await migrate('ALTER PUBLICATION lists ADD TABLE busy (id)', {});
  await release();
  await migrate(/ run: (.*) \(canceling statement due to lock timeout/.exec(advice)![1], { busy: 'd' });

  if (has18) {
    await migrate(`ALTER TABLE plain ADD twice ${DOUBLED}`, { plain: 'd' });
    await migrate(`ALTER TABLE ancestor ADD twice ${DOUBLED}`, { heir: 'd' });
    await migrate(`ALTER TABLE parted ADD twice ${DOUBLED}`, { parted: 'd', first: 'd', leaf: 'd' });
    await migrate('CREATE TABLE last PARTITION OF parted DEFAULT', { last: 'd' });
    await migrate(`ALTER TABLE stored ADD twice ${DOUBLED} STORED`, { stored: 'f' });
    const every = 'SET session_replication_role = replica; CREATE PUBLICATION every FOR ALL TABLES';
    await migrate(every, { stored: 'd' }, 'postgres');
    await migrate(`ALTER TABLE other REPLICA IDENTITY FULL, ADD twice ${DOUBLED}`, {});
    same(await captured.asSuperuser("SELECT relreplident FROM pg_class WHERE relname = 'other'"), 'f', 'other');
  }
  return { changes };
}

/** The event trigger is in no dump, the owner can't change it, and it ends with the last capture. */
export async function eventTrigger(server: Provider): Promise<Figures> {
  const captured = await Captured.start(server, ['items'], ['CREATE TABLE items (id int PRIMARY KEY, n int)'], {});
  const dump = async () => succeeded(await server.runClient('web', 'orders', ['pg_dump', '--restrict-key=fixed']));
  same(await captured.asSuperuser(COUNT_TRIGGER), '1|1', 'the trigger and its function');
  expected(!(await dump()).includes(TRIGGER), 'the dump has the trigger');

  const refused = [
    `CREATE OR REPLACE FUNCTION pg_catalog.${TRIGGER}() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END'`,
    `ALTER FUNCTION ${TRIGGER} RESET ALL`,
    `ALTER EVENT TRIGGER ${TRIGGER} DISABLE`,
    'DROP EXTENSION plpgsql CASCADE',
  ];
  for (const statement of refused) {
    const { err } = await server.attempt('web', 'orders', statement);
    expected(/permission denied|must be owner/.test(err), `${statement}: ${err}`);
  }

  // Another event trigger refuses the change of the identity.
  const refusal = await server.attempt(
    'postgres',
    'orders',
    'BEGIN',
    "CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''frozen''; END'",
    "CREATE EVENT TRIGGER refuse ON ddl_command_start WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION refuse()",
    'CREATE PUBLICATION other FOR TABLE items (id)',
    'ROLLBACK',
  );
  succeeded(refusal);
  expected(refusal.err.includes('(frozen)'), `no warning: ${refusal.err}`);

  const version = `SELECT xmin FROM pg_proc WHERE proname = '${TRIGGER}'`;
  const installed = await captured.asSuperuser(version);
  succeeded(await captured.run('captures'));
  same(await captured.asSuperuser(version), installed, 'the version of the function');

  succeeded(await captured.run('setup', { captured: undefined }));
  same(await captured.asSuperuser(COUNT_TRIGGER), '0|0', 'the trigger and its function');
  return { rejected: refused.length };
}

/**
 * Lets the administrator create event triggers in a database, as managed services do. It is a superuser from the creation of
 * its function to the end of that transaction. Its setting `is_superuser` stays off.
 */
const ALLOW_EVENT_TRIGGERS = [
  'CREATE SCHEMA provider',
  'CREATE TABLE provider.loans ()',
  `CREATE FUNCTION provider.lend() RETURNS event_trigger SECURITY DEFINER LANGUAGE plpgsql AS $$ BEGIN
    IF session_user = '${ADMIN}' THEN ALTER ROLE ${ADMIN} SUPERUSER; INSERT INTO provider.loans DEFAULT VALUES; END IF; END $$`,
  `CREATE FUNCTION provider.take_back() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS
    $$ BEGIN ALTER ROLE ${ADMIN} NOSUPERUSER; RETURN NULL; END $$`,
  'CREATE CONSTRAINT TRIGGER back AFTER INSERT ON provider.loans INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION provider.take_back()',
  "CREATE EVENT TRIGGER lend ON ddl_command_end WHEN TAG IN ('CREATE FUNCTION') EXECUTE FUNCTION provider.lend()",
];

async function declareRestricted(server: Provider): Promise<Captured> {
  const rds = ['CREATE ROLE rds_replication', `GRANT rds_replication TO ${ADMIN} WITH ADMIN OPTION`];
  await server.query('postgres', 'postgres', `ALTER ROLE ${ADMIN} REPLICATION`, ...rds);
  return Captured.declare(server, MIGRATED_TABLES, CREATE_MIGRATED_TABLES);
}

/** Without the event trigger, a new capture does not start, and a running one keeps its identities. */
export async function refusedTrigger(server: Provider): Promise<Figures> {
  const captured = await declareRestricted(server);
  const { err } = await captured.run('setup');
  const risk = /can not create its event trigger \(permission denied.*limitedTo\("(.*)"\)/.exec(err)?.[1];
  expected(risk !== undefined, `the Job names no risk: ${err}`);
  same(await captured.asSuperuser('SELECT count(*) FROM pg_publication'), '0', 'the publications');
  same(await captured.asSuperuser(`SELECT to_regnamespace('${TRIGGER}')`), '', 'the schema');

  succeeded(await captured.run('setup', { capture: { wholeRows: false } }));
  await captured.createSlot();
  succeeded(await captured.run('setup'));
  failedWith(await captured.run('captures'), risk!);
  same(await captured.asSuperuser('SELECT count(*) FROM pg_publication_rel'), '3', 'the published tables');
  await captured.expectIdentities({ plain: 'd', listed: 'd', parted: 'd' });

  same(WITHOUT_TRIGGER.risksOfWorkers[0].settings!.join(), risk!, 'the risk');
  succeeded(await captured.run('captures', WITHOUT_TRIGGER));
  await captured.expectIdentities({ plain: 'f', listed: 'f', parted: 'f' });
  return { rejected: 2 };
}

/** An administrator that is no superuser installs the trigger in a schema that the database's owner can't change. */
export async function managedTrigger(server: Provider): Promise<Figures> {
  const captured = await declareRestricted(server);
  succeeded(await captured.run('setup', { captured: undefined }));
  await captured.asSuperuser(...ALLOW_EVENT_TRIGGERS);
  await server.query('web', 'orders', `CREATE SCHEMA ${TRIGGER}`);
  failedWith(await captured.run('captures'), `schema "${TRIGGER}" already exists`);
  await server.query('web', 'orders', `DROP SCHEMA ${TRIGGER}`);

  succeeded(await captured.run('setup'));
  await captured.createSlot();
  succeeded(await captured.run('captures'));
  same(await captured.asSuperuser(`SELECT rolsuper FROM pg_roles WHERE rolname = '${ADMIN}'`), 'f', 'a superuser');
  const refused = [`DROP SCHEMA ${TRIGGER} CASCADE`, `ALTER FUNCTION ${TRIGGER}.${TRIGGER} RESET ALL`];
  for (const statement of refused) {
    failedWith(await server.attempt('web', 'orders', statement), `schema ${TRIGGER}`);
  }
  const changes = await migrateCapturedTables(server.major, (...sql) => server.query('web', 'orders', ...sql));

  succeeded(await captured.run('setup', { captured: undefined }));
  same(await captured.asSuperuser(COUNT_TRIGGER, `SELECT to_regnamespace('${TRIGGER}')`), '0|0', 'the trigger');
  return { changes, rejected: refused.length + 1 };
}

/** Installs the event trigger as a superuser, or as the administrator of a managed service. */
export async function installTrigger(server: Provider, database: string, isManaged: boolean): Promise<void> {
  const objects = declareManaging(server.port, { grants: {}, captured: ['public.items'] });
  const [sql] = objects.flatMap(({ data }) => data?.['create-trigger.sql'] ?? []);
  const install = `\\i ${server.stage.write('trigger', { 'create.sql': sql })}/create.sql`;
  await server.query('postgres', database, ...ALLOW_EVENT_TRIGGERS);
  await server.query(isManaged ? ADMIN : 'postgres', database, install);
  same(await server.query('postgres', database, 'DROP SCHEMA provider CASCADE', COUNT_TRIGGER), '1|1', 'the trigger');
}

/** Both the source and the target of an import have a capture. */
export async function capturedImport(move: Move, hasOperator: boolean): Promise<Figures> {
  await installTrigger(move.source, SOURCE, hasOperator);
  await move.source.query('app', SOURCE, 'CREATE TABLE items (id int PRIMARY KEY, n int)');
  const log = await importAll(move, { hasOperator, captured: ['public.items'] });
  expected(!log.includes(TRIGGER), `the import names the trigger: ${log}`);
  await move.checkAnswers('web', {
    [COUNT_TRIGGER]: '1|1',
    [`SELECT to_regnamespace('${TRIGGER}')`]: '',
    "SELECT relreplident FROM pg_class WHERE relname = 'items'": 'f',
  });
  return { changes: 1 };
}

/** The CronJob names exactly the columns whose values are lost, until they are excluded or their risk is accepted. */
export async function lostColumns(server: Provider): Promise<Figures> {
  const has18 = server.major >= 18;
  const arriving =
    'id int PRIMARY KEY, n int, corner pair, gaps int4multirange, tags text[], ids uuid[], scores numbers';
  const lost = `grid int[][], terms interval[], "it's (odd)" pair[], twice ${DOUBLED} ${has18 ? 'VIRTUAL' : 'STORED'}`;
  const captured = await Captured.start(
    server,
    ['items'],
    [
      'CREATE TYPE pair AS (a int, b int)',
      'CREATE DOMAIN numbers AS int[]',
      `CREATE TABLE items (${arriving}, ${lost}, gone xml[])`,
      'ALTER TABLE items DROP gone',
    ],
    {},
  );
  await captured.expectIdentities({ items: has18 ? 'd' : 'f' });
  const { code, err } = await captured.run('captures');
  const named = [...err.matchAll(/limitedTo\("(.*)"\)/g)].map(([, name]) => name).sort();
  const subjects = [...(has18 ? [''] : []), '.grid', ".it's (odd)", '.terms', '.twice'];
  same(named.join(), subjects.map((subject) => `capture cdc: public.items${subject}`).join(), err);
  expected(code !== 0, 'the CronJob has not failed');

  const accept = (names: string[]) => [Risk.accept(Rule.DATA_INTEGRITY, 'nobody reads these').limitedTo(...names)];
  succeeded(await captured.run('captures', { risksOfWorkers: accept(named) }));
  failedWith(await captured.run('captures', { risksOfWorkers: accept(named.slice(0, -1)) }), 'items.twice');
  for (const [name, patterns] of [
    ['column.exclude.list', 'public\\.items\\.(grid|terms|twice), .*odd.*'],
    ['column.include.list', 'public.items.id,public.items.n'],
  ]) {
    succeeded(await captured.run('captures', { capture: { wholeRows: false, config: { [name]: patterns } } }));
  }
  return { rejected: named.length };
}
