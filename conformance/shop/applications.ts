// The experiments with Django, Celery, BullMQ and Miniflux. Each returns its measurements, or throws an error.
import { Customer } from './customer';
import { SPECIAL_PASSWORD, World } from './world';
import { expected } from '../harness/guarantees/broken';
import { containerId } from '../harness/kubernetes/status';
import { Figures, seconds } from '../harness/record';

const CLIENTS = ['web', 'worker', 'mailer', 'news'];

/** The users of PostgreSQL that these clients have. */
const USERS = [...CLIENTS, 'migration'];

export async function install(world: World): Promise<Figures> {
  await world.apply('restricted');
  return { secondsUntilReady: await seconds(() => world.ready('db-server', 'queue-server', ...CLIENTS)) };
}

/** Miniflux stores a session for each visitor of its login page. */
async function visitNews(world: World): Promise<void> {
  const sessions = async () => Number(await world.sql('news', 'SELECT count(*) FROM sessions'));
  const before = await sessions();
  await world.eventually('Miniflux shows its login page', () => new Customer(world).page('news', ''));
  expected((await sessions()) > before, 'Miniflux stored no session in its database');
}

/** Uses each client with each of its systems. */
export async function useApplications(world: World): Promise<Figures> {
  const secondsForOrder = await seconds(() => new Customer(world).order());
  await visitNews(world);
  const refused = await world.run('queue-server', 'valkey-cli', '-s', '/tmp/valkey.sock', 'acl', 'log');
  expected(refused === '', `Valkey refused commands of the clients: ${refused}`);
  return { secondsForOrder };
}

/** The containers of one pod have different users. */
export async function onlyMigrationAlters(world: World): Promise<Figures> {
  const drop = 'from django.db import connection; connection.cursor().execute("DROP TABLE orders_sale")';
  const outcome = await world.run('web', 'python3', '-c', drop).catch(String);
  expected(outcome.includes('must be owner of table'), `the application was not refused to drop a table: ${outcome}`);
  return { migrations: Number(await world.sql('orders', 'SELECT count(*) FROM django_migrations')) };
}

export async function clearCache(world: World): Promise<Figures> {
  const customer = new Customer(world);
  const counted = async () => (await customer.request<{ orders: number }>('count')).orders;
  const cached = await counted();
  await customer.order();
  expected((await counted()) === cached, 'the count of orders was not cached');
  await customer.request('clear');
  expected((await counted()) > cached, 'the cache was not cleared');
  const results = await world.run('queue-server', 'valkey-cli', '-s', '/tmp/valkey.sock', 'keys', 'celery-task-meta-*');
  expected(results !== '', 'clearing the cache deleted the results of Celery');
  return { keptResults: results.split('\n').length };
}

/** Restarts a system, and checks that its clients work again without a restart of their own. */
export async function restart(
  world: World,
  system: string,
  use: (world: World) => Promise<unknown> = useApplications,
): Promise<Figures> {
  const containers = async () =>
    (await Promise.all(CLIENTS.map((name) => world.pods(name)))).flat().map(containerId).join();
  const before = await containers();
  const secondsUntilReady = await seconds(() => world.restart(system));
  const secondsUntilUsed = await seconds(() => use(world));
  expected((await containers()) === before, `a client restarted after the restart of ${system}\n${await world.logs()}`);
  return { secondsUntilReady, secondsUntilUsed };
}

/** Takes the steps of docs/grants.md for a changed password. */
export async function changePasswords(world: World, more: readonly string[] = []): Promise<Figures> {
  const users = [...USERS, ...more];
  for (const user of users) {
    await world.setPassword(`db-${user}-password`, SPECIAL_PASSWORD);
  }
  await world.runAgain('db-setup');
  const url = await world.secret('miniflux', 'DATABASE_URL');
  expected(
    decodeURIComponent(new URL(url).password) === SPECIAL_PASSWORD,
    'the Secret of the chart does not have the new password',
  );
  await world.restart(...CLIENTS);
  await world.eventually('the former pods have ended', async () =>
    (await world.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: world.namespace })).every(
      ({ metadata }) => !metadata.deletionTimestamp,
    ),
  );
  await useApplications(world);
  return { passwords: users.length };
}
