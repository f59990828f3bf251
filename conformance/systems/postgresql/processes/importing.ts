// Experiments with the Job that imports a database.
import { declareImporting, ImportingProgram, SOURCE_SECRET } from './declaration';
import { ADMIN, failedWith, installPostgres, PASSWORD, PASSWORD_SQL, Provider, same, succeeded } from './provider';
import { Postgres } from '../../../grant-histories/postgresql';
import { Outcome, Stage } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';

/** More than the buffers between both servers hold, so that a paused copy also stops the dump. */
const ROWS = 50_000;
export const SOURCE = 'my-app';
const REFUSED = 70;
export const DENIED = 'denied';
const CLOSED = 'permission denied for database';

/** The copy of `bulk` pauses at one row while the experiment holds the advisory lock 7 in the target. */
const DATA = [
  'CREATE EXTENSION pg_trgm',
  "CREATE FUNCTION pause() RETURNS boolean LANGUAGE sql AS 'SELECT pg_advisory_xact_lock_shared(7) IS NOT NULL'",
  'CREATE TABLE bulk (id serial PRIMARY KEY, filler text, CHECK (id <> 1000 OR pause()))',
  `INSERT INTO bulk (filler) SELECT repeat(md5(n::text), 20) FROM generate_series(1, ${ROWS}) AS n`,
  'CREATE SCHEMA "Sales"',
  'CREATE TABLE "Sales"."it\'s" (name text)',
  'CREATE INDEX ON "Sales"."it\'s" USING gin (name gin_trgm_ops)',
  `INSERT INTO "Sales"."it's" VALUES ('COMMIT;'), ('Zoë'), ('\\.')`,
  'CREATE TABLE events (day int) PARTITION BY RANGE (day)',
  'CREATE TABLE early PARTITION OF events DEFAULT',
  'INSERT INTO events VALUES (1), (2)',
  'CREATE MATERIALIZED VIEW totals AS SELECT count(*) AS total FROM bulk',
  'CREATE TYPE span AS RANGE (subtype = float8)',
  "CREATE TYPE mood AS ENUM ('good')",
  'CREATE CAST (text AS mood) WITH INOUT',
  "COMMENT ON TABLE bulk IS 'kept'",
  "COMMENT ON SCHEMA public IS 'of the application'",
  "SELECT lo_from_bytea(4711, 'large')",
  'CREATE PUBLICATION everything FOR TABLE bulk',
];
const CONTENT = [
  "SELECT count(*), md5(string_agg(filler, '' ORDER BY id)), obj_description('bulk'::regclass) FROM bulk",
  'SELECT name FROM "Sales"."it\'s"',
  "SELECT total, (SELECT count(*) FROM events), lo_get(4711), 'good'::text::mood FROM totals",
  "SELECT count(*) FROM pg_indexes WHERE schemaname <> 'pg_catalog'",
  'SELECT last_value FROM bulk_id_seq',
];

/** A source with data, and a declared cluster that imports it. */
export class Move {
  /** Returns both servers, with these versions. */
  public static async start(stage: Stage, from: string, to: string): Promise<Move> {
    const move = await Move.startEmpty(stage, from, to);
    await move.source.query('app', SOURCE, ...DATA);
    return move;
  }

  /** The same without tables in the source. */
  public static async startEmpty(stage: Stage, from: string, to: string): Promise<Move> {
    const source = await Provider.start(stage, from);
    await source.query(
      ADMIN,
      'postgres',
      `CREATE ROLE app LOGIN ${PASSWORD_SQL}`,
      `GRANT app TO ${ADMIN}`,
      `CREATE DATABASE "${SOURCE}" OWNER app`,
    );
    await source.query('postgres', SOURCE, 'ALTER SCHEMA public OWNER TO app', 'CREATE EXTENSION pg_stat_statements');
    stage.secrets.set(SOURCE_SECRET, { username: 'app', password: PASSWORD });
    return new Move(stage, source, await Postgres.start(stage, await installPostgres(to)));
  }

  private constructor(
    public readonly stage: Stage,
    public readonly source: Provider,
    public readonly target: Postgres,
  ) {}

  public declare(program?: ImportingProgram): KubeObject[] {
    return declareImporting(this.source.port, program);
  }

  public async setUp(objects = this.declare()): Promise<void> {
    succeeded(await this.target.setUp(objects));
  }

  public import(objects = this.declare(), variables: Record<string, string> = {}): Promise<Outcome> {
    const fast = { PAUSE_SECONDS: '0', PROGRESS_SECONDS: '0.5', SOURCE_WAIT_SECONDS: '0' };
    return this.stage.runJob(objects, 'import-orders', () => ({ ...this.target.variables, ...fast, ...variables }));
  }

  public attempt(user: string, ...statements: string[]): Promise<Outcome> {
    const { password } = this.stage.secrets.get(`db-${user}-password`)!;
    return this.target.attempt({ user, password }, 'orders', ...statements);
  }

  /** Runs an import, and calls `meanwhile` while a part of the rows is copied. */
  public async interrupted(meanwhile: () => Promise<unknown>, objects = this.declare()): Promise<Outcome> {
    const holder = this.target
      .asSuperuser('\\connect orders', 'SELECT pg_advisory_lock(7)', 'SELECT pg_sleep(600)')
      .catch(() => {});
    await this.waitForSession("wait_event = 'PgSleep'");
    const importing = this.import(objects);
    const endsEarly = importing.then(({ out, err }) => `the import did not pause: ${out}${err}`);
    const problem = await Promise.race([this.waitForSession("wait_event = 'advisory'"), endsEarly]);
    expected(problem === undefined, String(problem));
    await meanwhile();
    await this.target.asSuperuser(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
    );
    await holder;
    return importing;
  }

  /** Runs the statements of each line of a log that contains a text, as the superuser. */
  public async followAdvice(log: string, text: string): Promise<void> {
    const lines = log.split('\n').filter((line) => line.includes(text) && line.includes(' run: '));
    expected(lines.length > 0, `the log has no statement for '${text}': ${log}`);
    await this.target.asSuperuser('\\connect orders', ...lines.map((line) => line.split(' run: ')[1]));
  }

  /** Checks what each statement prints for a user. `DENIED` stands for a missing privilege. */
  public async checkAnswers(user: string, answers: Record<string, string>): Promise<void> {
    for (const [statement, wanted] of Object.entries(answers)) {
      const { out, err } = await this.attempt(user, statement);
      same(/permission denied|must be owner/.test(err) ? DENIED : (out + err).trim(), wanted, `${user}: ${statement}`);
    }
  }

  public async checkIsClosedAndEmpty(): Promise<void> {
    for (const user of ['web', 'report']) failedWith(await this.attempt(user, 'SELECT'), CLOSED);
    const objects = 'SELECT (SELECT count(*) FROM pg_stat_user_tables) + count(*) FROM pg_largeobject_metadata';
    same(await this.target.asSuperuser('\\connect orders', objects), '0', 'the tables and large objects');
  }

  public async checkIsCopied(): Promise<void> {
    const copied = await this.attempt('web', ...CONTENT);
    same(copied.out.trim() + copied.err, await this.source.query('app', SOURCE, ...CONTENT), 'the content');
  }

  private async waitForSession(condition: string): Promise<void> {
    const exists = `SELECT count(*) > 0 FROM pg_stat_activity WHERE ${condition}`;
    await poll(condition, async () => (await this.target.asSuperuser(exists)) === 't', { seconds: 120, pauseMs: 200 });
  }
}

export function refusedWith(outcome: Outcome, ...texts: string[]): void {
  failedWith(outcome, ...texts);
  same(String(outcome.code), String(REFUSED), 'the exit code');
}

/** Checks that Kubernetes would start another pod. */
async function retried(running: Promise<Outcome>): Promise<Outcome> {
  const outcome = await running;
  expected(outcome.code !== REFUSED, `the Job is not retried: ${outcome.err}`);
  return outcome;
}

/**
 * All objects arrive, clients are admitted only then, and a grant that is added meanwhile applies. The source writes
 * nothing.
 */
export async function copy(move: Move): Promise<Figures> {
  const nextTransaction = () => move.source.query('app', SOURCE, 'SELECT pg_snapshot_xmax(pg_current_snapshot())');
  const before = await nextTransaction();
  await move.setUp();
  await move.checkIsClosedAndEmpty();
  const more = move.declare({ grants: { web: 'allowReadWrite', report: 'allowRead', clerk: 'allowReadWriteData' } });
  const outcome = await move.interrupted(async () => {
    await move.setUp(more);
    for (const user of ['web', 'report', 'clerk']) failedWith(await move.attempt(user, 'SELECT'), CLOSED);
    await move.target.asSuperuser('SELECT pg_sleep(2)');
  });
  const log = succeeded(outcome);
  for (const text of [
    'so far; after',
    'COPY public.bulk',
    'publication everything is not copied',
    'rows in 4 tables',
  ]) {
    expected(log.includes(text), `the log lacks '${text}': ${log}`);
  }
  await move.checkIsCopied();
  same(await nextTransaction(), before, 'the next transaction of the source');
  same(
    (await move.attempt('web', 'ALTER TABLE bulk ADD city text', 'CREATE TABLE later ()')).err,
    '',
    'the errors of the owner',
  );
  same(
    (await move.attempt('clerk', "INSERT INTO bulk (filler) VALUES ('new') RETURNING id")).out,
    `${ROWS + 1}\n`,
    'the next ID',
  );
  same((await move.attempt('report', 'SELECT count(*) FROM "Sales"."it\'s"')).out, '3\n', 'the rows of the reader');
  failedWith(await move.attempt('report', 'DELETE FROM bulk'), 'permission denied');
  same(
    (await move.attempt('web', "SELECT count(*) FROM pg_stats WHERE tablename = 'bulk'")).out,
    '2\n',
    'the statistics',
  );

  for (const objects of [more, move.declare({ source: false })]) {
    await move.setUp(objects);
    if (objects === more) succeeded(await move.import(objects));
    same((await move.attempt('web', 'SELECT count(*) FROM bulk')).out, `${ROWS + 1}\n`, 'the rows after another apply');
  }
  return { rows: ROWS };
}

/** One run reports all obstacles, and the next one succeeds after the advice. */
export async function obstacles(move: Move): Promise<Figures> {
  const { source } = move;
  await source.query(
    'postgres',
    SOURCE,
    'CREATE EXTENSION pageinspect',
    'CREATE EXTENSION file_fdw',
    'CREATE ROLE tenant',
    'CREATE POLICY own ON early TO tenant USING (true)',
    'ALTER TABLE early ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY',
    'CREATE TABLE private ()',
    "SELECT lo_from_bytea(1, 'private')",
    "CREATE FUNCTION audit() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END'",
    'CREATE EVENT TRIGGER audit ON sql_drop EXECUTE FUNCTION audit()',
  );
  const writer = source.attempt('app', SOURCE, 'SELECT pg_sleep(600)');
  await move.setUp();
  const reported = [
    'but the volume has room for 0 bytes',
    'the extension pageinspect needs a superuser',
    'the policy own on public.early names the role tenant',
    'app is limited by row-level security in: public.early',
    'app may not read: public.private',
    'may not read this many large objects: 1',
    'only a superuser can create the event trigger audit',
    'app may write to the source, and is connected',
  ];
  refusedWith(await move.import(undefined, { VOLUME_BYTES: '1000' }), ...reported);
  failedWith(await move.import(undefined, { SOURCE_PASSWORD: 'wrong' }), 'password authentication failed');
  refusedWith(await move.import(undefined, { SOURCE_DATABASE: 'postgres' }), 'has no tables');
  await move.checkIsClosedAndEmpty();

  await source.query(
    'postgres',
    SOURCE,
    'DROP EVENT TRIGGER audit',
    'ALTER ROLE app BYPASSRLS',
    'GRANT SELECT ON private TO app',
    'GRANT SELECT ON LARGE OBJECT 1 TO app',
  );
  await source.query(
    'postgres',
    SOURCE,
    "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'app'",
  );
  await writer;
  const corrected = move.declare({
    grants: { web: 'allowReadWrite', tenant: 'allowRead' },
    extensions: ['pg_stat_statements', 'pageinspect'],
    source: { omittedExtensions: ['file_fdw'] },
  });
  await move.setUp(corrected);
  succeeded(await move.import(corrected));
  same((await move.attempt('tenant', 'SELECT count(*) FROM early')).out, '2\n', 'the rows that the policy shows');
  return { rejected: reported.length };
}

/** A source with a newer version is an obstacle. */
export async function newerSource(move: Move): Promise<Figures> {
  await move.setUp();
  refusedWith(await move.import(), `the source runs PostgreSQL ${move.source.major}`);
  await move.checkIsClosedAndEmpty();
  return { rejected: 1 };
}

/**
 * After each failure before the commit, the database is closed and empty. After one behind it, the next pod only
 * records the import.
 */
export async function failures(move: Move): Promise<Figures> {
  const { source, stage } = move;
  const miscounting = move.declare();
  const { data } = miscounting.find((object) => object.data?.['snapshot.sql'])!;
  data['snapshot.sql'] = data['snapshot.sql'].replace('count(*)', 'count(*) + 1');
  const cutDump = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'COPY%'";
  const attempts: [expectedText: string, run: () => Promise<Outcome>][] = [
    ['pg_dump: error', () => retried(move.interrupted(() => source.query('postgres', SOURCE, cutDump)))],
    ['terminating connection', () => retried(move.interrupted(() => move.target.asSuperuser(cutDump)))],
    ['rows, but', () => move.import(miscounting)],
    [
      'had writers during the copy',
      () => move.interrupted(() => source.query('app', SOURCE, "UPDATE bulk SET filler = 'late' WHERE id = 1")),
    ],
    [
      'did not accept POST',
      () => {
        stage.endsJob = () => true;
        return move.import();
      },
    ],
  ];
  await move.setUp();
  for (const [text, attempt] of attempts) {
    failedWith(await attempt(), text);
    await move.checkIsClosedAndEmpty();
  }

  stage.endsJob = ({ import: state }) => state === 'done';
  failedWith(await move.import(), 'committing');
  await move.checkIsCopied();
  stage.endsJob = undefined;
  expected(!succeeded(await move.import()).includes('copying'), 'the next pod has copied again');
  return { rejected: attempts.length };
}

/**
 * A Job that is superseded while it copies commits nothing. Its successor accepts writers, and copies the rows of its
 * snapshot.
 */
export async function acceptedWriters(move: Move): Promise<Figures> {
  const accepting = move.declare({ source: { acceptsWriters: true } });
  await move.setUp();
  expected(
    succeeded(await move.interrupted(() => move.setUp(accepting))).includes('superseded'),
    'it was not superseded',
  );
  await move.checkIsClosedAndEmpty();
  succeeded(await move.interrupted(() => move.source.query('app', SOURCE, 'INSERT INTO events VALUES (3)'), accepting));
  same((await move.attempt('web', 'SELECT count(*) FROM events')).out, '2\n', 'the rows of the snapshot');
  return { rows: ROWS };
}

/** Nothing is copied over tables, or into a database that has lost its imported data, until a person decides. */
export async function onlyOnce(move: Move): Promise<Figures> {
  const without = move.declare({ source: false });
  await move.setUp(without);
  succeeded(await move.attempt('web', 'CREATE TABLE mine ()'));
  await move.setUp();
  refusedWith(await move.import(), 'has tables');
  succeeded(await move.attempt('web', 'DROP TABLE mine'));
  await move.setUp();
  await move.checkIsClosedAndEmpty();
  succeeded(await move.import());

  const loseData = () => move.target.asSuperuser('DROP DATABASE orders WITH (FORCE)');
  await loseData();
  await move.setUp();
  refusedWith(await move.import(), 'has lost its data', 'configmap/db-imported-orders');
  await move.checkIsClosedAndEmpty();
  await move.setUp(without);
  succeeded(await move.attempt('web', 'CREATE TABLE mine ()', 'DROP TABLE mine'));

  move.stage.configMaps.delete('db-imported-orders');
  await move.setUp();
  succeeded(await move.import());
  await move.checkIsCopied();
  return { rejected: 2 };
}
