// A major upgrade of Valkey with data, and the move from Redis.
import { LocalCluster } from '../../harness/cluster/cluster';
import { Figures, recorder } from '../../harness/record';
import { install } from '../../systems/valkey/maintenance';
import { moveIn, moveWithDroppedWrite, moveWithForeignKey } from '../../systems/valkey/moving-in';
import { ValkeyWorld } from '../../systems/valkey/world';
import { BACK_TO_8, MOVE_TARGET, REDIS_7_4, REDIS_8, VALKEY_8 } from '../valkey/declaration';
import * as valkey from '../valkey/experiments';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('three pods of Valkey 8', () => {
  const record = recorder('upgrades-valkey', true);
  let world: ValkeyWorld;
  let older: ValkeyWorld;

  beforeAll(() => {
    world = new ValkeyWorld(cluster, VALKEY_8);
    older = new ValkeyWorld(cluster, BACK_TO_8);
    return record('valkey-8', () => install(world));
  });
  afterAll(() => Promise.all([world.remove(), older.remove()]));

  test('are upgraded without a loss', () => record('valkey-9', () => valkey.upgrade(world)));
  test('keep their data if the version is reverted', () =>
    record('valkey-reverted', () => valkey.revertInPlace(world)));
  test('go back with a snapshot', () => record('valkey-back', () => valkey.restoreInto8(world, older)));
});

describe('the documented move', () => {
  const record = recorder('upgrades-valkey', false);
  const moves: [string, string, (world: ValkeyWorld) => Promise<Figures>][] = [
    ['copies Redis 7.4', 'redis-7', (world) => moveIn(world, REDIS_7_4)],
    ['copies Redis 8', 'redis-8', (world) => moveIn(world, REDIS_8)],
    ['finds a dropped write, and repairs it', 'redis-dropped', (world) => moveWithDroppedWrite(world, REDIS_8)],
    ['stops at a key that Valkey cannot read', 'redis-foreign', (world) => moveWithForeignKey(world, REDIS_7_4)],
  ];

  test.each(moves)('%s', async (_, name, move) => {
    const world = new ValkeyWorld(cluster, { ...MOVE_TARGET, namespace: `upgrade-${name}` });
    try {
      await install(world);
      await record(name, () => move(world));
    } finally {
      await world.remove();
    }
  });
});
