// Tests that one apply takes over a cluster of the release 622ad5b.
import { readFileSync } from 'fs';
import { join } from 'path';
import { gunzipSync } from 'zlib';
import { parseAllDocuments } from 'yaml';
import { archiveAll, firstBackup } from './backups';
import { roll } from './maintenance';
import { expected } from '../../../../harness/guarantees/broken';
import { namespaceOf } from '../../../../harness/kubernetes/namespace';
import { containerId } from '../../../../harness/kubernetes/status';
import { installObjectStore } from '../../../../harness/object-store';
import { Figures } from '../../../../harness/record';
import { CloudNativePgWorld } from '../world';

async function installRelease(world: CloudNativePgWorld): Promise<void> {
  const manifests = gunzipSync(readFileSync(join(__dirname, '../622ad5b.k8s.yaml.gz'))).toString();
  await world.api.apply(namespaceOf(world.namespace));
  world.bucket = await installObjectStore(world.local, world.namespace, world.declaration.store);
  await world.api.applyAll(parseAllDocuments(manifests).map((document) => document.toJS()));
  await world.healthy();
  await world.setUp();
  await world.writer.goesOn();
  await firstBackup(world);
}

/**
 * The release has another liveness probe, so the operator replaces each instance.
 * The witness keeps its pods, and so the password and the authority that it started with.
 */
export async function takeOver(world: CloudNativePgWorld): Promise<Figures> {
  await installRelease(world);
  const containers = async () =>
    (await world.instances())
      .map((pod) => containerId(pod))
      .sort()
      .join();
  const began = Date.now();
  const { mostDown } = await roll(world, world.declaration);
  const replaced = await containers();
  await world.setUp();
  // This cluster lacks the schema that the search path of the backups names.
  await world.backUp('taken-over');
  await archiveAll(world);
  await world.healthy();
  expected((await containers()) === replaced, 'an instance has restarted again after the rolling restart');
  return { ...(await world.writer.judge(began)), mostDown };
}
