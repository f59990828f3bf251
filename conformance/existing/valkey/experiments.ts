// The experiments with an existing Valkey. Each returns its measurements, or throws an error.
import { declare, given, NAMESPACE, OTHER_NAMESPACE } from './declaration';
import { CA_FILE, CLIENTS, FOREIGN_APPLICATION, NEXT_TOKEN, REPORTER, SERVER } from './server';
import { expected } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { Figures, seconds } from '../../harness/record';
import { PROVIDER } from '../../images/public-roots/recipe';
import { World } from '../../shop/world';

const IOREDIS = `const client = new (require('/app/node_modules/ioredis'))(process.env.REDIS_URL);
client.on('error', (error) => { console.error(error.message); process.exit(1); });
client.ping().then((answer) => { console.log(answer); client.disconnect(); });`;

/** `environment`: arguments of `env`. */
function python(world: World, pod: string, client: string, ...environment: string[]): Promise<string> {
  return world.run(pod, 'env', ...environment, 'python3', '-c', CLIENTS, client);
}

/** Starts the server and the foreign application. */
export async function startProvider(api: Api): Promise<World> {
  const provider = new World(api, PROVIDER, SERVER);
  await provider.apply();
  await provider.ready('valkey');
  await api.apply(FOREIGN_APPLICATION);
  await provider.eventually('the foreign application writes', async () => (await foreignWrites(provider)) > 0);
  return provider;
}

/** The clients of the running server. */
export interface Clients {
  readonly world: World;
  readonly other: World;
  /** The objects of the External Secrets Operator, which the cluster lacks. */
  readonly copying: KubeObject[];
}

export async function clientsOf(provider: World): Promise<Clients> {
  const [{ status }] = await provider.pods('valkey');
  const ca = `${await provider.run('valkey', 'cat', CA_FILE)}\n`;
  const objects = [...given(ca), ...declare({ ca, address: status.podIP })];
  const copying = objects.filter(({ apiVersion }) => apiVersion.startsWith('external-secrets.io/'));
  const worldOf = (namespace: string) =>
    new World(
      provider.api,
      namespace,
      objects.filter((object) => object.metadata.namespace === namespace && !copying.includes(object)),
    );
  return { world: worldOf(NAMESPACE), other: worldOf(OTHER_NAMESPACE), copying };
}

export async function install(world: World): Promise<Figures> {
  await world.apply('restricted');
  return {
    secondsUntilReady: await seconds(() => world.ready('shop', 'report', 'blog', 'public', 'mailer', 'misled')),
  };
}

async function expectLogin(world: World, pod: string, login: string): Promise<void> {
  for (const client of ['with_variables', 'with_url']) {
    const answer = await world.eventually(`${pod} connects`, () => python(world, pod, client));
    expected(answer === login, `${client} of ${pod} printed '${answer}', expected '${login}'`);
  }
}

export async function logIn(world: World): Promise<Figures> {
  await expectLogin(world, 'shop', 'default writes');
  await expectLogin(world, 'blog', 'default writes');
  await expectLogin(world, 'report', `${REPORTER.name} reads`);
  const files = await world.run('report', 'sh', '-c', 'cd /etc/valkey/cache && echo user/* trust/*');
  expected(files === 'user/password user/username trust/ca.crt', `the pod has the files ${files}`);
  return { clients: 3 };
}

export async function connectToAnyServer(world: World): Promise<Figures> {
  await world.ready('generic');
  await expectLogin(world, 'generic', `${REPORTER.name} reads`);
  return { clients: 1 };
}

export async function verifyWithPublicRoots(world: World): Promise<Figures> {
  await expectLogin(world, 'public', 'default writes');
  const answer = await world.run('mailer', 'node', '-e', IOREDIS);
  expected(answer === 'PONG', `ioredis printed ${answer}`);
  const withoutCopy = [
    await python(world, 'public', 'with_variables', '--unset=VALKEY_CA_FILE').catch(String),
    await world.run('mailer', 'env', '--unset=NODE_EXTRA_CA_CERTS', 'node', '-e', IOREDIS).catch(String),
  ];
  for (const outcome of withoutCopy) {
    expected(/certificate/i.test(outcome), `a client did not need the copy of the roots: ${outcome}`);
  }
  return { clients: 2, refusals: withoutCopy.length };
}

export async function stayWithinAddresses(world: World): Promise<Figures> {
  const outcome = await python(world, 'misled', 'with_variables').catch(String);
  expected(/Timeout connecting|Connection refused/.test(outcome), `the client was not stopped: ${outcome}`);
  return { refusals: 1 };
}

export async function rotatePassword(world: World): Promise<Figures> {
  await world.api.apply(given(await world.secret('provided', 'root.pem'), NEXT_TOKEN)[0]);
  await world.restart('shop');
  const password = await world.run('shop', 'printenv', 'VALKEY_PASSWORD');
  expected(password === NEXT_TOKEN, 'the restarted client has the former password');
  await world.runAgain('cache-secrets');
  await world.restart('shop');
  const url = await world.run('shop', 'printenv', 'REDIS_URL');
  expected(url.includes(encodeURIComponent(NEXT_TOKEN)), 'the URL has the former password');
  await expectLogin(world, 'shop', 'default writes');
  return { clients: 1 };
}

async function foreignWrites(provider: World): Promise<number> {
  const log = await provider.api.logs(PROVIDER, 'billing', 'billing');
  return Number(log.trim().split('\n').at(-1));
}

export async function askForeignApplication(provider: World): Promise<Figures> {
  const [{ status }] = await provider.pods('billing');
  expected(status.phase === 'Running', `the foreign application has ended:\n${await provider.logs()}`);
  const before = await foreignWrites(provider);
  await provider.eventually('it still writes', async () => (await foreignWrites(provider)) > before);
  return { acknowledged: before };
}
