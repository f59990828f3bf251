// The pages about changes of running clusters, without an operator. Each concurrent test has its own namespace.
import { recorder } from '../../harness/record';
import { drainNode, replaceDisk, resizeVolumes, restart, scaleOut } from '../maintenance';
import { changeInPlace, changeValkeyAdministrator, rotateWithSuccessor } from '../passwords';
import { sized } from '../programs';
import { reinstallWithData, reinstallWithoutData, rename } from '../uninstall';
import { reporting, useWorlds } from '../world';

const record = recorder('tasks-changes', false);

describe('beside each other', () => {
  const worldIn = useWorlds();

  test.concurrent(
    'clusters are renamed, uninstalled and installed again',
    reporting(async () => {
      const world = worldIn('tasks-reinstall');
      await record('rename', () => rename(world));
      await record('reinstall-with-data', () => reinstallWithData(world));
      await record('reinstall-without-data', () => reinstallWithoutData(world));
    }),
  );

  test.concurrent(
    'passwords are rotated',
    reporting(async () => {
      const world = worldIn('tasks-passwords');
      await record('successor', () => rotateWithSuccessor(world));
      await record('password-in-place', () => changeInPlace(world));
      await record('administrator', () => changeValkeyAdministrator(world));
    }),
  );

  test.concurrent(
    'Valkey is scaled out, gets larger volumes, is restarted, and gets a new disk',
    reporting(async () => {
      const world = worldIn('tasks-maintenance');
      await record('scale-out', () => scaleOut(world));
      await record('resize-volume', () => resizeVolumes(world));
      await record('restart', () => restart(world));
      await record('replace-disk', () => replaceDisk(world));
    }),
  );
});

// The single servers of the other tests would be down during a drain, so their namespaces are gone before it.
describe('alone', () => {
  const worldIn = useWorlds();

  test('a node is drained', async () => {
    const world = worldIn('tasks-drain');
    await world.prepare();
    await world.install(sized(3));
    await record('drain-node', () => drainNode(world));
  });
});
