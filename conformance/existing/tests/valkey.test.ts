// Grants on a server of Valkey that the library did not create.
import { clusterOfThisRun } from '../../harness/ground';
import { recorder } from '../../harness/record';
import { World } from '../../shop/world';
import {
  askForeignApplication,
  Clients,
  clientsOf,
  connectToAnyServer,
  install,
  logIn,
  rotatePassword,
  startProvider,
  stayWithinAddresses,
  verifyWithPublicRoots,
} from '../valkey/experiments';
import { connectFromOtherNamespace } from '../valkey/other-namespace';
import { connectSelectedPods } from '../valkey/selected-pods';

const record = recorder('existing-valkey', false);
let provider: World, clients: Clients, world: World;

beforeAll(async () => {
  provider = await startProvider((await clusterOfThisRun()).api);
  clients = await clientsOf(provider);
  world = clients.world;
  await record('valkey-install', () => install(world));
});
afterAll(async () => {
  await clients?.other.remove();
  await world?.remove();
  await provider.remove();
  provider.api.close();
});

test('redis-py logs in with a password alone, and with a name from the Secret', () =>
  record('valkey-logins', () => logIn(world)));
test('redis-py logs in with the grant of a DataServer', () => record('any-server', () => connectToAnyServer(world)));
test('redis-py and ioredis verify a server with the public roots', () =>
  record('valkey-public-roots', () => verifyWithPublicRoots(world)));
test('a client reaches only the declared addresses', () => record('valkey-egress', () => stayWithinAddresses(world)));
test('pods that the program only selects connect to it, and to a declared PostgreSQL', () =>
  record('selected-pods', () => connectSelectedPods(world)));
test('clients in another namespace connect with copies, one of them as a SharedUser', () =>
  record('other-namespace', () => connectFromOtherNamespace(clients)));
test('clients follow a rotated password', () => record('valkey-rotation', () => rotatePassword(world)));
test('the foreign application has noticed nothing', () =>
  record('valkey-foreign', () => askForeignApplication(provider)));
