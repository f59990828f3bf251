// The image of versitygw, an S3-compatible object store that keeps objects as files.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'fs';
import { basename, join } from 'path';
import { writeImage } from './image';
import { VERSITYGW_VERSION, versitygw } from '../harness/artifacts';
import { artifact } from '../harness/artifacts/cache';

/** The name of the official image. */
export const OBJECT_STORE_IMAGE = `docker.io/versity/versitygw:v${VERSITYGW_VERSION}`;
const FOLDER = 'usr/local/bin';

/** Returns the image as a tar archive. */
export async function objectStoreImage(): Promise<string> {
  const { program } = await versitygw();
  return join(
    await artifact({
      name: 'image-versitygw',
      inputs: [{ path: program }, { path: join(__dirname, 'image.ts') }, OBJECT_STORE_IMAGE],
      make: async (folder) => {
        const root = mkdtempSync(join(folder, 'root-'));
        mkdirSync(join(root, 'layer', FOLDER), { recursive: true });
        cpSync(program, join(root, 'layer', FOLDER, basename(program)));
        await writeImage(
          {
            name: OBJECT_STORE_IMAGE,
            layers: [join(root, 'layer')],
            entrypoint: [`/${FOLDER}/${basename(program)}`],
            user: '65532:65532',
          },
          join(folder, 'image.tar'),
        );
        rmSync(root, { recursive: true });
      },
    }),
    'image.tar',
  );
}
