// A PostgreSQL server that the library did not create, as a process on loopback. Its administrator is restricted like
// that of a managed service.
import { join } from 'path';
import { startPostgres, UNPRIVILEGED } from '../../../grant-histories/postgresql';
import { LOOPBACK, Outcome, run, Stage } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condaPrefix } from '../../../harness/local-servers';

/** The oldest and the newest version that the library accepts. */
export const VERSIONS = ['15.18', '18.6'];
/** The password of all roles that an experiment creates. */
export const PASSWORD = "it's $ecret";
export const PASSWORD_SQL = `PASSWORD $$${PASSWORD}$$`;
export const ADMIN = 'master';
export const ADMIN_SECRET = 'admin-login';
export const CA_SECRET = 'server-ca';

/** Returns the folder with the programs of a version. */
export async function installPostgres(version: string): Promise<string> {
  return join(await condaPrefix(`postgresql-${version}`, [`postgresql=${version}`]), 'bin');
}

/** As on Azure, the schema `public` of each new database belongs to a group of the administrator. */
const RESTRICTED = [
  'CREATE ROLE provider_admin',
  `CREATE ROLE ${ADMIN} LOGIN CREATEROLE CREATEDB ${PASSWORD_SQL} IN ROLE provider_admin`,
  '\\connect template1',
  'ALTER SCHEMA public OWNER TO provider_admin',
];

export function succeeded({ code, out, err }: Outcome): string {
  expected(code === 0, `exit code ${code}: ${out}${err}`);
  return out.trim();
}

/** Checks that a program has failed with all of these texts in its output. */
export function failedWith({ code, out, err }: Outcome, ...texts: string[]): void {
  const missing = texts.filter((text) => !(out + err).includes(text));
  expected(code !== 0 && missing.length === 0, `exit code ${code}, without ${JSON.stringify(missing)}: ${out}${err}`);
}

export function same(got: string, wanted: string, what: string): void {
  expected(got === wanted, `${what}: got ${got}, expected ${wanted}`);
}

export class Provider {
  public static async start(stage: Stage, version: string): Promise<Provider> {
    const bin = await installPostgres(version);
    const data = join(stage.folder, 'provider');
    succeeded(await run([...UNPRIVILEGED, `${bin}/initdb`, '--username=postgres', '--no-sync', data]));
    stage.write('provider', { 'pg_hba.conf': 'hostssl all postgres all trust\nhostssl all all all scram-sha-256\n' });
    const { port } = await startPostgres(stage, bin, data, { wal_level: 'logical' });
    stage.secrets.set(CA_SECRET, { 'root.pem': stage.pem('ca.crt') });
    stage.secrets.set(ADMIN_SECRET, { user: ADMIN, pass: PASSWORD });
    const provider = new Provider(stage, bin, port, parseInt(version, 10));
    await provider.query('postgres', 'postgres', ...RESTRICTED);
    return provider;
  }

  private constructor(
    public readonly stage: Stage,
    private readonly bin: string,
    public readonly port: number,
    public readonly major: number,
  ) {}

  /** Runs one pod of a Job. */
  public runJob(objects: KubeObject[], task = 'setup'): Promise<Outcome> {
    return this.stage.runJob(objects, task, () => ({ ...this.programs, TRIES: '0', PAUSE_SECONDS: '0' }));
  }

  /** Runs statements until the first error. */
  public attempt(user: string, database: string, ...statements: string[]): Promise<Outcome> {
    const options = ['--no-psqlrc', '--quiet', '--no-password', '--no-align', '--tuples-only', '--set=ON_ERROR_STOP=1'];
    return this.runClient(user, database, ['psql', ...options, ...statements.map((sql) => `--command=${sql}`)]);
  }

  /** Runs a client such as pg_dump. A user of a program has the password of its Secret. */
  public runClient(user: string, database: string, command: string[]): Promise<Outcome> {
    const password = this.stage.secrets.get(`db-${user}-password`)?.password ?? PASSWORD;
    return run(command, {
      ...this.programs,
      PGHOST: LOOPBACK,
      PGPORT: String(this.port),
      PGSSLMODE: 'require',
      PGUSER: user,
      PGPASSWORD: password,
      PGDATABASE: database,
    });
  }

  public async query(user: string, database: string, ...statements: string[]): Promise<string> {
    return succeeded(await this.attempt(user, database, ...statements));
  }

  private get programs(): Record<string, string> {
    return { PATH: `${this.bin}:${process.env.PATH}`, PGGSSENCMODE: 'disable' };
  }
}
