// Describes a server, so that experiments can compare it before and after a Job.
import { LEGACY } from './legacy';
import { LOOPBACK, run } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { installPostgres, Provider, succeeded, VERSIONS } from '../processes/provider';

/** Runs a script with the client programs of the server's version. */
export async function runScript(server: Provider, script: string, login: Record<string, string>): Promise<string> {
  const bin = await installPostgres(VERSIONS.find((version) => parseInt(version, 10) === server.major)!);
  const address = { PGHOST: LOOPBACK, PGPORT: String(server.port), PGSSLMODE: 'require', PGGSSENCMODE: 'disable' };
  return succeeded(
    await run(['bash', '--norc', '-ec', script], { PATH: `${bin}:${process.env.PATH}`, ...address, ...login }),
  );
}

/** Returns the definitions, owners and privileges of a database and its objects. */
export function dumpSchema(server: Provider, database: string): Promise<string> {
  return runScript(server, `pg_dump --schema-only --create --restrict-key=same ${database}`, { PGUSER: 'postgres' });
}

export async function describeServer(server: Provider): Promise<string> {
  const roles = await runScript(server, 'pg_dumpall --globals-only --restrict-key=same', { PGUSER: 'postgres' });
  return roles + (await dumpSchema(server, 'crm'));
}

/** Returns a line for everything that one of the old roles may do in `crm`. */
export function describeAccess(server: Provider): Promise<string> {
  const check = (kind: string, name: string, from: string, privileges: string) =>
    `SELECT role, ${name}, privilege FROM unnest('{${LEGACY},worker,bi,probe}'::name[]) AS role, unnest('{${privileges}}'::text[]) AS privilege, ${from}
      AND has_${kind}_privilege(role, ${kind === 'column' ? 'attrelid, attnum' : 'oid'}, privilege) ORDER BY 1, 2, 3`;
  return server.query(
    'postgres',
    'crm',
    check('database', 'datname', 'pg_database WHERE true', 'CONNECT,TEMP,CREATE'),
    check('schema', 'nspname', "pg_namespace WHERE nspname !~ '^pg_'", 'USAGE,CREATE'),
    check(
      'table',
      'relname',
      "pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm')",
      'SELECT,INSERT,UPDATE,DELETE,TRUNCATE,SELECT WITH GRANT OPTION',
    ),
    check('column', 'attname', "pg_attribute WHERE attrelid = 'customers'::regclass", 'SELECT'),
    check(
      'sequence',
      'sequencename',
      "pg_sequences, to_regclass(format('%I.%I', schemaname, sequencename)) AS oid WHERE true",
      'USAGE,UPDATE',
    ),
    check('function', 'proname', 'pg_proc WHERE oid >= 16384', 'EXECUTE'),
  );
}

/** Returns the objects that the old owner has in a database. It reads pg_shdepend, unlike the Job. */
export function describeOldOwnersObjects(server: Provider, database = 'crm'): Promise<string> {
  return server.query(
    'postgres',
    database,
    `SELECT string_agg(type || ' ' || identity, ', ' ORDER BY type, identity)
      FROM pg_shdepend JOIN pg_database ON oid = dbid, pg_identify_object(classid, objid, 0)
      WHERE datname = current_database() AND deptype = 'o' AND pg_get_userbyid(refobjid) = '${LEGACY}' AND classid <> 'pg_default_acl'::regclass
        AND NOT EXISTS (SELECT FROM pg_depend WHERE pg_depend.objid = pg_shdepend.objid AND pg_depend.deptype = 'i')`,
  );
}

/** Checks that two texts have the same lines, and names those that differ. */
export function sameLines(got: string, wanted: string, what: string): void {
  const only = (text: string, other: string) => {
    const otherLines = new Set(other.split('\n'));
    return text.split('\n').filter((line) => !otherLines.has(line));
  };
  const [added, lost] = [only(got, wanted), only(wanted, got)];
  expected(added.length + lost.length === 0, `${what}: added ${JSON.stringify(added)}, lost ${JSON.stringify(lost)}`);
}
