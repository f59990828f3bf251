// What an application needs beside its database: its keys and its migrations. The Jobs run as processes.
import { LOOPBACK } from '../../../grant-histories/stage';
import { recorder } from '../../../harness/record';
import { declare, KEYS, Ports, Program } from '../applications/declaration';
import { SecretStage } from '../applications/secret-stage';
import { TOOLS } from '../applications/tools';
import { startPgBouncer } from '../obstacles/pgbouncer';
import { ADMIN, failedWith, installPostgres, Provider, succeeded, VERSIONS } from '../processes/provider';
import { PostgresEndpoint } from 'cdk8s-data';

const RECORD_MAP = `${KEYS}-fingerprints`;
const RELEASES = 6;
const CLIENTS = 4;

const record = recorder('postgresql-applications', false);
const stage = new SecretStage();
let server: Provider;
let ports: Ports;

beforeAll(async () => {
  server = await Provider.start(stage, VERSIONS[1]);
  // CloudNativePG's pooler ignores this parameter, which Go's lib/pq sends.
  const settings = ['ignore_startup_parameters = extra_float_digits'];
  const pooler = await startPgBouncer(server, { mode: 'transaction', ignoresOptions: false, settings });
  ports = { server: server.port, pooler };
  // The URLs that the setup Job writes name its own folder.
  for (const endpoint of [undefined, PostgresEndpoint.POOLER]) succeeded(await runJob('setup', { endpoint }));
  stage.write('setup/etc/postgresql/db/trust', { 'ca.crt': stage.pem('ca.crt') });
});
afterAll(() => stage.close());

const runJob = (task: string, program: Program) => server.runJob(declare(ports, program), task);
const generate = (program: Program = {}) => runJob('generate', program);

function loseNamespace(): void {
  stage.secrets.delete(KEYS);
  stage.configMaps.delete(RECORD_MAP);
}

test('a value stays when keys are added and removed', () =>
  record('added-key', async () => {
    const log = succeeded(await generate());
    const { first } = stage.secrets.get(KEYS)!;
    expect(first).toMatch(/^[\w-]{43}=$/);
    expect(log).not.toContain(first);
    for (const keys of [['first'], ['first', 'second.key'], ['second.key']]) succeeded(await generate({ keys }));
    expect(stage.secrets.get(KEYS)).toEqual({ first, 'second.key': expect.not.stringContaining(first) });
    return { keys: 2 };
  }));

test('a lost key is not replaced until it is abandoned', () =>
  record('lost-key', async () => {
    succeeded(await generate());
    const copy = stage.secrets.get(KEYS)!;
    const fingerprint = stage.configMaps.get(RECORD_MAP)!.first;
    const advice = `add '${fingerprint}' to abandonedKeys`;

    stage.secrets.delete(KEYS);
    failedWith(await generate(), `the ConfigMap ${RECORD_MAP}`, 'first is missing', advice);

    const dump = `${stage.write('backup')}/orders.dump`;
    succeeded(
      await server.runClient('postgres', 'orders', ['pg_dump', '--create', '--format=custom', `--file=${dump}`]),
    );
    await server.query('postgres', 'postgres', 'DROP DATABASE orders (FORCE)');
    succeeded(await server.runClient('postgres', 'postgres', ['pg_restore', '--create', '--dbname=postgres', dump]));
    loseNamespace();
    failedWith(await generate({ keys: ['first', 'new'] }), 'the database orders', 'first is missing', advice);
    expect(stage.secrets.has(KEYS)).toBe(false);

    stage.secrets.set(KEYS, { first: `${copy.first}\n` });
    failedWith(await generate(), 'first has another value');
    stage.secrets.set(KEYS, copy);
    succeeded(await generate());

    stage.secrets.delete(KEYS);
    succeeded(await generate({ abandonedKeys: [fingerprint] }));
    expect(stage.secrets.get(KEYS)!.first).not.toBe(copy.first);
    loseNamespace();
    failedWith(await generate({ abandonedKeys: [fingerprint] }), 'first is missing');
    return { refused: 4 };
  }));

test('no key is generated beside earlier tables', () =>
  record('earlier-data', async () => {
    await server.query(
      ADMIN,
      'postgres',
      'CREATE DATABASE empty',
      'CREATE DATABASE used',
      '\\connect used',
      'CREATE TABLE notes ()',
    );
    loseNamespace();
    succeeded(await generate({ foreignDatabase: 'empty' }));
    loseNamespace();
    const program = { foreignDatabase: 'used', keys: ['first', 'second'] };
    failedWith(await generate(program), 'the database used has tables');
    stage.secrets.set(KEYS, { first: 'in use' });
    succeeded(await generate(program));
    expect(stage.secrets.get(KEYS)).toEqual({ first: 'in use', second: expect.any(String) });
    return { refused: 1 };
  }));

describe('beside other clients of a transaction pooler', () => {
  beforeAll(async () => {
    const folder = stage.write('clients', { 'query.sql': 'SELECT pg_sleep(random() / 20)' });
    const { password } = stage.secrets.get('db-web-password')!;
    const pgbench = `${await installPostgres(VERSIONS[1])}/pgbench`;
    const load = ['--no-vacuum', `--client=${CLIENTS}`, '--time=900', '--progress=1', `--file=${folder}/query.sql`];
    await stage.start(
      [pgbench, ...load, `postgresql://web:${password}@${LOOPBACK}:${ports.pooler}/orders`],
      'progress',
    );
  });

  test.each(TOOLS)('$name migrates with its grant, and fails through the pooler', (tool) =>
    record(tool.name, async () => {
      const migration = `cd ${stage.write(tool.name)} && ${await tool.install()}`;
      const tablePrefix = tool.name.replaceAll('-', '_');
      const migrate = (release: number, endpoint?: PostgresEndpoint) => {
        stage.write(`${tool.name}/shop`, tool.files(release, `${tablePrefix}_r${release}`));
        return runJob('migrate', { migration, endpoint });
      };
      for (let release = 1; release <= RELEASES; release++) succeeded(await migrate(release));
      const tables = await server.query(
        'web',
        'orders',
        `SELECT count(*) FROM pg_tables WHERE tablename ~ '^${tablePrefix}_r'`,
      );
      expect(Number(tables)).toBe(RELEASES);

      // The control fails only when another client takes its connection, so it gets more releases.
      let errors = '';
      for (let release = RELEASES + 1; release <= 5 * RELEASES && !tool.pooledFailure.test(errors); release++) {
        const { code, out, err } = await migrate(release, PostgresEndpoint.POOLER);
        if (code !== 0) errors += out + err;
      }
      expect(errors).toMatch(tool.pooledFailure);
      return { migrations: RELEASES, clients: CLIENTS };
    }),
  );
});
