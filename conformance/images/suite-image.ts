// An image as a suite names it.
import { mkdirSync, mkdtempSync, rmSync } from 'fs';
import { join } from 'path';
import { Image, writeImage } from './image';
import { artifact, Input } from '../harness/artifacts/cache';

export interface SuiteImage {
  /** Returns the image as a tar archive, and builds it if the cache lacks it. */
  readonly build: () => Promise<string>;
  /** The files and folders below conformance/ that define the image. A proof depends on them. */
  readonly sources: readonly string[];
  /** The program and its version in the description of a proof: `PostgreSQL 17.12`. */
  readonly said?: string;
}

/** Files on top of an image's layers. */
export interface TopLayer {
  /** All inputs on which the files depend. */
  readonly inputs: readonly Input[];
  /** Writes the files into an empty root folder. */
  fill(root: string): void | Promise<void>;
}

/**
 * Returns an image as a tar archive in the cache. Its layers must be artifacts, because their paths stand for their
 * content.
 */
export async function cachedImage(name: string, image: Image, top?: TopLayer): Promise<string> {
  return join(
    await artifact({
      name: `image-${name}`,
      title: image.name,
      inputs: [{ path: join(__dirname, 'image.ts') }, JSON.stringify(image), ...(top?.inputs ?? [])],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          root = join(work, 'root');
        mkdirSync(root);
        await top?.fill(root);
        await writeImage({ ...image, layers: [...image.layers, ...(top ? [root] : [])] }, join(folder, 'image.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'image.tar',
  );
}
