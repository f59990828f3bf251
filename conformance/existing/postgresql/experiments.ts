// The experiments with grants on an existing PostgreSQL. Each returns its measurements, or throws an error.
import { BLOG, declareBlog, declareShop, SHOP } from './declaration';
import { Provider } from './provider';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures, seconds } from '../../harness/record';
import { World } from '../../shop/world';
import { PSQL } from '../../systems/postgresql/witness';

const INSERT = 'INSERT INTO items DEFAULT VALUES';

/** The namespaces of both programs. */
export interface Programs {
  readonly shop: World;
  readonly blog: World;
}

function worldOf(provider: Provider, namespace: string, objects: KubeObject[]): World {
  const denyEgress = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny-egress', namespace },
    spec: { podSelector: {}, policyTypes: ['Egress'] },
  };
  return new World(provider.api, namespace, [provider.secretFor(namespace), denyEgress, ...objects]);
}

export async function programsOf(provider: Provider): Promise<Programs> {
  const [{ status }] = await provider.pods('postgres');
  return { shop: worldOf(provider, SHOP, declareShop()), blog: worldOf(provider, BLOG, declareBlog(status.podIP)) };
}

export async function install({ shop, blog }: Programs): Promise<Figures> {
  const secondsUntilReady = await seconds(async () => {
    for (const world of [shop, blog]) await world.apply('restricted');
    for (const world of [shop, blog]) await world.complete('db-setup');
    await shop.ready('web', 'report');
    await blog.ready('author', 'visitor');
  });
  return { secondsUntilReady };
}

/** Returns the rows, or the error. `environment`: arguments of `env`. */
function psql(world: World, client: string, sql: string, ...environment: string[]): Promise<string> {
  return world.run(client, 'env', ...environment, PSQL, '-qAt', `--command=${sql}`).catch(String);
}

/** The URL must be enough. */
function psqlWithUrl(world: World, client: string, sql: string): Promise<string> {
  return world.run(client, 'bash', '-c', 'env --ignore-environment "$PSQL" -qAt --command="$0" "$DATABASE_URL"', sql);
}

export function expectMatch(got: string, wanted: RegExp): void {
  expected(wanted.test(got), `got '${got}', expected ${wanted}`);
}

export async function useGrants({ shop, blog }: Programs): Promise<Figures> {
  expectMatch(await psql(shop, 'web', `${INSERT}; CREATE TABLE later (); SELECT similarity('a', 'a')`), /^1$/);
  expectMatch(await psqlWithUrl(shop, 'web', 'SELECT session_user, current_user'), /^web\|orders_owner$/);
  expectMatch(await psql(shop, 'report', 'SELECT count(*) FROM items LEFT JOIN later ON true'), /^1$/);
  expectMatch(await psql(blog, 'author', 'CREATE TABLE drafts (); SELECT current_database()'), /^posts$/);
  const refusals = [
    await psql(shop, 'report', INSERT),
    await psql(shop, 'web', 'SELECT', 'PGDATABASE=posts'),
    await psql(blog, 'author', 'SELECT', 'PGDATABASE=orders'),
    await psql(blog, 'author', 'SELECT FROM leads', 'PGDATABASE=crm'),
  ];
  for (const refusal of refusals) expectMatch(refusal, /permission denied/);
  return { clients: 3, refusals: refusals.length };
}

export async function connectOnly({ blog }: Programs): Promise<Figures> {
  const identity = 'SELECT session_user, count(*) > 0 FROM leads';
  expectMatch(await psql(blog, 'visitor', identity), /^crm\|t$/);
  expectMatch(await psqlWithUrl(blog, 'visitor', identity), /^crm\|t$/);
  expectMatch(await psql(blog, 'visitor', identity, 'PGSSLMODE=verify-full'), /does not match host name/);
  return { clients: 1, refusals: 1 };
}

/** The pod of the removed user keeps running, as without pruning. */
export async function removeUser(provider: Provider, { shop, blog }: Programs): Promise<Figures> {
  const reduced = worldOf(provider, SHOP, declareShop(false));
  await reduced.apply('restricted');
  await reduced.complete(reduced.objects.find(({ kind }) => kind === 'Job')!.metadata.name);
  expectMatch(await psql(shop, 'report', 'SELECT'), /password authentication failed/);
  expectMatch(await psql(shop, 'web', 'SELECT session_user'), /^web$/);
  expectMatch(await psql(blog, 'author', 'SELECT session_user'), /^author$/);
  return { refusals: 1 };
}
