import { join } from 'path';
import { plainScriptFolder } from '../../core/script/script-folder';

/** Returns a script of the folder `scripts`, with functions for the scripts of all engines. */
export const memberScript = plainScriptFolder(join(__dirname, 'scripts'));
