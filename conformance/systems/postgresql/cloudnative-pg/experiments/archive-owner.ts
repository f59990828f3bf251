// A running cluster gets a store whose folder has another owner. The plugin itself checks only the folder of a new one.
import { chmodSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { archiveAll, backupFolder } from './backups';
import { logged } from './cluster-lost';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { installObjectStore } from '../../../../harness/object-store';
import { Figures, seconds } from '../../../../harness/record';
import { CLUSTER } from '../declaration';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

const OTHER_OWNER = `postgresql.production.${CLUSTER}.1`;

export async function addStoreOfAnotherOwner(world: CloudNativePgWorld): Promise<Figures> {
  await world.install();
  world.bucket = await installObjectStore(world.local, world.namespace);
  const owners = join(backupFolder(world), 'owners');
  mkdirSync(owners, { recursive: true });
  // The store runs as another user.
  for (const folder of [backupFolder(world), owners]) chmodSync(folder, 0o777);
  writeFileSync(join(owners, OTHER_OWNER), '');

  const rejectedAfter = await seconds(async () => {
    await world.apply({ ...world.declaration, backup: true });
    const hasSidecar = ({ spec }: KubeObject) =>
      spec.initContainers.some(({ name }: { name: string }) => name === 'plugin-barman-cloud');
    await world.api.until(
      'the instance has the sidecar',
      world.instancesOf(CLUSTER),
      (pods) => pods.some(hasSidecar),
      HEALING_SECONDS,
    );
    await world.healthy();
    await world.sql(await world.primary(), 'SELECT pg_current_xact_id(); SELECT pg_switch_wal()');
    await world.until('its archiving fails', ({ status }) =>
      status.conditions.some(
        ({ type, status: holds }: Record<string, string>) => type === 'ContinuousArchiving' && holds === 'False',
      ),
    );
    await logged(world, `cnpg.io/cluster=${CLUSTER}`, new RegExp(`belongs to ${OTHER_OWNER}`));
  });
  await world.api.until(
    'the first backup has failed',
    world.of('Backup', API_VERSION),
    (all) => all.some(({ status }) => status?.phase === 'failed'),
    HEALING_SECONDS,
  );
  const written = readdirSync(backupFolder(world));
  expected(written.join() === 'owners', `the folder of the other owner has got ${written}`);

  rmSync(join(owners, OTHER_OWNER));
  await archiveAll(world);
  await world.backUp('as-owner');
  const identifier = await world.sql(await world.primary(), 'SELECT system_identifier FROM pg_control_system()');
  const recorded = readdirSync(owners).join();
  expected(recorded === `postgresql.${world.namespace}.${CLUSTER}.${identifier}`, `the recorded owner is ${recorded}`);
  return { rejectedAfter };
}
