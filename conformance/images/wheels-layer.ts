// A layer with packages from PyPI, on the base of python/recipe.ts.
import { mkdirSync, mkdtempSync, rmSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { packed } from './image';
import { compiled } from './python/recipe';
import { installWheels, SITE } from './shop/wheels';
import { artifact } from '../harness/artifacts/cache';
import { command } from '../harness/artifacts/command';

const SECONDS = 900;

/**
 * Returns the packages as a layer in a tar archive. They are compiled, because each start would take several
 * seconds longer.
 */
export async function wheelsLayer(name: string, base: string, requirements: readonly string[]): Promise<string> {
  return join(
    await artifact({
      name: `image-${name}-wheels`,
      title: `the Python packages of ${name}`,
      inputs: [{ path: join(__dirname, 'shop', 'wheels.ts') }, base, ...requirements, arch()],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          layer = join(work, 'layer'),
          root = join(work, 'root');
        for (const each of [root, join(layer, SITE, '..')]) {
          mkdirSync(each, { recursive: true });
        }
        await command(
          'tar',
          ['--extract', '--numeric-owner', '--same-permissions', `--file=${base}`, `--directory=${root}`],
          { seconds: SECONDS },
        );
        await installWheels(root, requirements);
        await compiled(root, `/${SITE}`);
        await command('mv', [join(root, SITE), join(layer, SITE)], { seconds: SECONDS });
        await command('chmod', ['-R', 'u=rwX,go=rX', layer], { seconds: SECONDS });
        await packed(layer, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}
