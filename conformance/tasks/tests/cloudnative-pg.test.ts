// The pages' steps for PostgreSQL on CloudNativePG.
import { recorder } from '../../harness/record';
import { InstalledCloudNativePg } from '../../systems/postgresql/cloudnative-pg/operator';
import { changeInPlace, restart, restoreTableToPointInTime, scaleOut, uninstall } from '../operated';
import { useWorlds } from '../world';

const record = recorder('tasks-cloudnative-pg', true);
let operator: InstalledCloudNativePg | undefined;
const worldIn = useWorlds(() => operator?.remove());

test('a table returns from a point in time, and the cluster is changed and uninstalled', async () => {
  const world = worldIn('tasks-operated');
  await world.prepare({ store: true });
  operator = new InstalledCloudNativePg(world.api);
  await operator.install([world.namespace]);
  await restoreTableToPointInTime(world, record);
  await record('scale-out', () => scaleOut(world));
  await record('restart', () => restart(world));
  await record('password-in-place', () => changeInPlace(world));
  await record('uninstall', () => uninstall(world));
});
