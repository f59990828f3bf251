// The part of examples/shop that needs no JVM.
import { checkUnused, clusterOfThisRun, Ground, testWithPower } from '../../harness/ground';
import { onlyGrantedPodsConnect } from '../../harness/guarantees/stranger';
import { recorder } from '../../harness/record';
import { changePasswords, clearCache, install, onlyMigrationAlters, restart, useApplications } from '../applications';
import { NAMESPACE, withoutJvm } from '../example';
import { World } from '../world';

const record = recorder('shop-smoke', true);
let ground: Ground, world: World;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  await checkUnused(ground, NAMESPACE);
  world = new World(ground.api, NAMESPACE, withoutJvm());
});
afterAll(async () => {
  await world?.remove();
  ground?.api.close();
});

test('the shop is installed', () => record('install', () => install(world)));
test('Django, Celery, BullMQ and Miniflux work with their grants', () => record('order', () => useApplications(world)));
testWithPower('a pod without a grant connects to neither PostgreSQL nor Valkey', () =>
  record('stranger', () =>
    onlyGrantedPodsConnect(ground.local!, NAMESPACE, [
      { servers: 'db-server', granted: 'web' },
      { servers: 'queue-server', granted: 'mailer' },
    ]),
  ),
);
test('only the migration can alter tables', () => record('migration', () => onlyMigrationAlters(world)));
test('clearing the cache keeps the queue', () => record('cache', () => clearCache(world)));
test('the clients continue after a restart of PostgreSQL', () =>
  record('restart-postgresql', () => restart(world, 'db-server')));
test('the clients continue after a restart of Valkey', () =>
  record('restart-valkey', () => restart(world, 'queue-server')));
test('URLs and Secrets follow a changed password with special characters', () =>
  record('password', () => changePasswords(world)));
