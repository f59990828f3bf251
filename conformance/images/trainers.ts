// The top layer of the training images, with the programs of conformance/systems/training/trainers.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'fs';
import { basename, dirname, join } from 'path';
import { dated, packed } from './image';
import { artifact } from '../harness/artifacts/cache';
import { command } from '../harness/artifacts/command';

const TRAINERS = join(__dirname, '../systems/training/trainers');
/** The folder of the programs in an image. */
export const AT = '/opt/trainers';

/** Returns a key that identifies a layer, independent of the cache's path. */
export function keyOf(layer: string): string {
  return basename(dirname(layer));
}

/** Adds find to a root folder. The official images have it, and the pods need it to copy checkpoints. */
export async function addFind(root: string): Promise<void> {
  const packages = mkdtempSync(`${root}-packages-`);
  await command('bash', [join(__dirname, 'base', 'download.sh'), packages, 'findutils'], { seconds: 900 });
  const archive = readdirSync(packages).find((name) => name.startsWith('findutils_'))!;
  await command('dpkg-deb', ['-x', join(packages, archive), root], { seconds: 60 });
  rmSync(packages, { recursive: true });
}

/** Returns the layer as a tar archive, with the shared programs and those of a framework. */
export async function trainersLayer(framework: string): Promise<string> {
  const names = readdirSync(TRAINERS).filter(
    (name) => name.endsWith('.py') && (name.startsWith(`${framework}_`) || !name.includes('_')),
  );
  return join(
    await artifact({
      name: `image-trainers-${framework}`,
      inputs: [{ path: __filename }, ...names.map((name) => ({ path: join(TRAINERS, name) }))],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-'));
        mkdirSync(join(work, AT), { recursive: true });
        for (const name of names) {
          cpSync(join(TRAINERS, name), join(work, AT, name));
        }
        await addFind(work);
        await command('chmod', ['-R', 'u=rwX,go=rX', work], { seconds: 60 });
        await command('chown', ['-R', '0:0', work], { seconds: 60 });
        await dated(work);
        await packed(work, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}
