// An image with one static program from a Go module, at the path that it has in the official image.
import { cpSync, mkdirSync } from 'fs';
import { basename, dirname, join } from 'path';
import { cachedImage, SuiteImage } from './suite-image';
import { goProgram, pinned } from '../harness/artifacts/go';

interface GoProgramImage {
  /** The name in the cache. */
  readonly name: string;
  /** The folder with go.mod, below conformance/. */
  readonly folder: string;
  readonly module: string;
  /** The main package, below the module. */
  readonly main: string;
  /** The build tags. */
  readonly tags?: string;
  readonly repository: string;
  /** The program's version. Default: that of the module. */
  readonly version?: string;
  /** The path of the program in the official image. */
  readonly path: string;
  readonly user: string;
}

export function goProgramImage(image: GoProgramImage): SuiteImage {
  const { name, module, main, tags, repository, path, user } = image;
  const folder = join(__dirname, '..', image.folder);
  const version = image.version ?? pinned(folder, module);
  const program = basename(path);
  const build = async () => {
    const built = join(await goProgram({ name, folder, program, module, package: module + main, tags }), program);
    return cachedImage(
      name,
      { name: `${repository}:v${version}`, layers: [], entrypoint: [path], user },
      {
        inputs: [built],
        fill: (root) => {
          mkdirSync(join(root, dirname(path)), { recursive: true });
          cpSync(built, join(root, path));
        },
      },
    );
  };
  const said = `${basename(repository)} ${version}`;
  return { build, sources: [dirname(image.folder), 'images/go-program.ts'], said };
}
