// Programs from conda-forge, for versions that Debian lacks.
import { join } from 'path';
import { command } from './command';

const SCRIPT = join(__dirname, '../../../build/conda-install.sh');

/** Installs packages in a new folder. The arguments are the packages and options of `micromamba create`. */
export async function condaInstall(prefix: string, ...args: string[]): Promise<void> {
  await command(SCRIPT, [prefix, ...args], { seconds: 900 });
}
