// The options of grants that examples/shop does not use, with real clients.
import { clusterOfThisRun, Ground } from '../../harness/ground';
import { onlyGrantedPodsConnect } from '../../harness/guarantees/stranger';
import { recorder } from '../../harness/record';
import { declare, NAMESPACE } from '../options/declaration';
import {
  changeValkeyPassword,
  handOver,
  install,
  logInWithoutName,
  useDialects,
  usePlaintext,
  useRq,
  verifyServer,
  writeCassandraSecret,
} from '../options/experiments';
import { World } from '../world';

const record = recorder('grant-options', false);
let ground: Ground, world: World;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  world = new World(ground.api, NAMESPACE, declare());
  await record('install', () => install(world));
});
afterAll(async () => {
  await world.remove();
  world.api.close();
});

test('psycopg, asyncpg, SQLAlchemy and node-postgres connect with their URL', () =>
  record('dialects', () => useDialects(world)));
test('each of them verifies the name of the server', () => record('verified', () => verifyServer(world)));
test('each of them connects without TLS if the grant says so', () => record('plaintext', () => usePlaintext(world)));
test('RQ runs a job', () => record('rq', () => useRq(world)));
test('only a granted password logs in to Valkey without a name', () =>
  record('password-only', () => logInWithoutName(world)));
test('a client without TLS loses no write in a handover of Valkey', () => record('handover', () => handOver(world)));
test('Cassandra and Valkey write their keys into one Secret', () =>
  record('cassandra', () => writeCassandraSecret(world)));
test('a pod without a grant connects to neither Cassandra nor Valkey with Sentinel', () =>
  record('stranger', async () => {
    await world.ready('users-node');
    return onlyGrantedPodsConnect(ground.local!, NAMESPACE, [
      { servers: 'users-node', granted: 'legacy' },
      { servers: 'cache-server', granted: 'python' },
    ]);
  }));
test('the Secrets of Valkey follow a changed password', () => record('password', () => changeValkeyPassword(world)));
