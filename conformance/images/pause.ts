// The image of the container that holds a pod's namespaces.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'fs';
import { join } from 'path';
import { writeImage } from './image';
import { artifact } from '../harness/artifacts/cache';

/** The name in the configuration of each node's containerd (`sandbox_image`). */
export const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';

/** Returns the image as a tar archive. The folder contains the static program `pause`. */
export async function pauseImage(binaryFolder: string): Promise<string> {
  const program = join(binaryFolder, 'pause');
  return join(
    await artifact({
      name: 'image-pause',
      inputs: [{ path: program }, { path: join(__dirname, 'image.ts') }, PAUSE_IMAGE],
      make: async (folder) => {
        const root = mkdtempSync(join(folder, 'root-'));
        mkdirSync(join(root, 'layer'));
        cpSync(program, join(root, 'layer', 'pause'));
        await writeImage(
          { name: PAUSE_IMAGE, layers: [join(root, 'layer')], entrypoint: ['/pause'], user: '65535:65535' },
          join(folder, 'image.tar'),
        );
        rmSync(root, { recursive: true });
      },
    }),
    'image.tar',
  );
}
