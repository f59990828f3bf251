// The experiments with the options of grants. Each returns its measurements, or throws an error.
import { readFileSync } from 'fs';
import { join } from 'path';
import { CHOSEN } from './declaration';
import { expected } from '../../harness/guarantees/broken';
import { Figures, seconds } from '../../harness/record';
import { SPECIAL_PASSWORD, World } from '../world';

export const CLIENTS = readFileSync(join(__dirname, 'clients.py'), 'utf8');
const NODE_POSTGRES = `const client = new (require('/app/node_modules/pg').Client)(process.env[process.argv[1]]);
client.connect().then(() => client.query('SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()')).then(({ rows }) => client.end(() => console.log(rows[0].ssl)));`;

/**
 * The clients of PostgreSQL, with their pod, their command, and the variable with their URL. Each prints whether its
 * connection is encrypted.
 */
const DIALECTS: [pod: string, command: string[], variable: string][] = [
  ['python', ['python3', '-c', CLIENTS, 'with_psycopg'], 'STANDARD_URL'],
  ['python', ['python3', '-c', CLIENTS, 'with_asyncpg'], 'STANDARD_URL'],
  ['python', ['python3', '-c', CLIENTS, 'with_sqlalchemy'], 'ASYNCPG_URL'],
  ['node', ['node', '-e', NODE_POSTGRES], 'STANDARD_URL'],
];

/** Removes the usual variables, which could make up for a faulty URL. */
export const ONLY_URL = [
  'env',
  ...['HOST', 'PORT', 'USER', 'PASSWORD', 'DATABASE', 'SSLMODE', 'SSLROOTCERT'].map((name) => `--unset=PG${name}`),
];

const python = (world: World, pod: string, name: string, variable: string) =>
  world.run(pod, 'python3', '-c', CLIENTS, name, variable);
const administer = (world: World, pod: string, ...command: string[]) =>
  world.run(pod, 'valkey-cli', '-s', '/tmp/valkey.sock', ...command);

export async function install(world: World): Promise<Figures> {
  await world.apply();
  return {
    secondsUntilReady: await seconds(() =>
      world.ready('db-server', 'cache-server-0', 'cache-server-1', 'cache-server-2', 'python', 'node', 'legacy'),
    ),
  };
}

export async function useDialects(world: World): Promise<Figures> {
  for (const [pod, command, variable] of DIALECTS) {
    const encrypted = await world.run(pod, ...ONLY_URL, ...command, variable);
    expected(
      /^true$/i.test(encrypted),
      `${command.at(-1)} with ${variable} printed ${encrypted}, expected an encrypted connection`,
    );
  }
  return { clients: DIALECTS.length };
}

/** Gives each client the IP address of the server, which its certificate does not name. */
export async function verifyServer(world: World): Promise<Figures> {
  const [
    {
      status: { podIP },
    },
  ] = await world.pods('db-server');
  for (const [pod, command, variable] of DIALECTS) {
    const url = (await world.run(pod, 'printenv', variable)).replace(/@[^:]+/, `@${podIP}`);
    const outcome = await world.run(pod, ...ONLY_URL, `OTHER_URL=${url}`, ...command, 'OTHER_URL').catch(String);
    expected(
      /certificate|altnames/i.test(outcome),
      `${command.at(-1)} did not refuse a server of another name: ${outcome}`,
    );
  }
  return { refusals: DIALECTS.length };
}

export async function usePlaintext(world: World): Promise<Figures> {
  const answers = [await python(world, 'legacy', 'with_psycopg', 'NO_URL')];
  for (const [pod, command, variable] of DIALECTS) {
    answers.push(await world.run(pod, ...command, `PLAIN_${variable}`));
  }
  expected(
    answers.every((encrypted) => /^false$/i.test(encrypted)),
    `the clients printed ${answers}, expected connections without TLS`,
  );
  return { clients: answers.length };
}

export async function useRq(world: World): Promise<Figures> {
  const result = await world.eventually('RQ runs a job', () => python(world, 'python', 'with_rq', 'REDIS_URL'));
  expected(result === '120', `RQ printed ${result}, expected only the result of its job`);
  return { jobs: 1 };
}

export async function logInWithoutName(world: World): Promise<Figures> {
  const user = await world.eventually('the client logs in', () => python(world, 'legacy', 'who_am_i', 'REDIS_URL'));
  expected(user === 'default', `the password alone logged in as ${user}`);
  const other = (await world.run('python', 'printenv', 'PLAIN_REDIS_URL')).replace('//app:', '//:');
  const outcome = await world
    .run('python', 'env', `OTHER_URL=${other}`, 'python3', '-c', CLIENTS, 'who_am_i', 'OTHER_URL')
    .catch(String);
  expected(
    outcome.includes('AuthenticationError'),
    `the password of a user without passwordOnly was not refused: ${outcome}`,
  );
  return { refusals: 1 };
}

/** Deletes the primary while a client without TLS and without a timeout writes. */
export async function handOver(world: World): Promise<Figures> {
  const servers = await world.pods('cache-server');
  const roles = await Promise.all(servers.map(({ metadata }) => administer(world, metadata.name, 'role')));
  const primary = servers[roles.findIndex((role) => role.startsWith('master'))];
  const written = python(world, 'legacy', 'through_handover', 'REDIS_URL').catch(String);
  await world.eventually(
    'the client writes',
    async () => (await administer(world, primary.metadata.name, 'exists', 'numbers')) === '1',
  );
  await world.api.delete(primary);
  const outcome = await written;
  expected(/^\d+ 0$/.test(outcome), `the client printed ${outcome}, expected no missing write`);
  await world.ready(primary.metadata.name);
  return { acknowledged: parseInt(outcome), lost: 0 };
}

export async function writeCassandraSecret(world: World): Promise<Figures> {
  const login = await world.eventually('the Secret has the login of Cassandra', () =>
    world.secret('for-a-chart', 'cassandra-login'),
  );
  const password = await world.run('legacy', 'printenv', 'CASSANDRA_PASSWORD');
  expected(
    login.startsWith(`legacy:${password}@users`) && login.endsWith(':9042/profiles'),
    'the Secret has another login than the variables',
  );
  expected(
    (await world.secret('for-a-chart', 'redis-password')) === SPECIAL_PASSWORD,
    'the key of Valkey in the same Secret was not kept',
  );
  await world.complete('users-setup');
  return { keys: 2 };
}

export async function changeValkeyPassword(world: World): Promise<Figures> {
  const password = `2-${SPECIAL_PASSWORD}`;
  await world.setPassword(CHOSEN, password);
  // Any change of a pod makes the kubelet update its mounted files. It would do that within about a minute.
  for (const pod of await world.pods('cache-server')) {
    await world.api.patch(pod, { metadata: { annotations: { 'conformance/refreshed': 'true' } } });
  }
  await world.runAgain('cache-secrets');
  expected(
    (await world.secret('for-a-chart', 'redis-password')) === password,
    'the Secret of the chart does not have the new password',
  );
  await world.restart('python');
  return { secondsUntilAccepted: await seconds(() => useRq(world)) };
}
