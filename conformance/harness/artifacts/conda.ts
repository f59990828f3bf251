// Programs from conda-forge, for versions that Debian lacks.
import { copyFileSync, rmSync } from 'fs';
import { join } from 'path';
import { artifact } from './cache';
import { command } from './command';

const SCRIPT = join(__dirname, '../../../build/conda-install.sh');

/** Installs packages in a new folder. The arguments are the packages and options of `micromamba create`. */
export async function condaInstall(prefix: string, ...args: string[]): Promise<void> {
  await command(SCRIPT, [prefix, ...args], { seconds: 900 });
}

/** Returns a cached folder with some programs of the packages. The programs must need no library of conda-forge. */
export function condaPrograms(name: string, packages: readonly string[], programs: readonly string[]): Promise<string> {
  return artifact({
    name,
    inputs: [...packages, ...programs],
    make: async (folder) => {
      const prefix = join(folder, 'conda');
      await condaInstall(prefix, '--no-deps', ...packages);
      for (const program of programs) copyFileSync(join(prefix, 'bin', program), join(folder, program));
      rmSync(prefix, { recursive: true });
    },
  });
}
