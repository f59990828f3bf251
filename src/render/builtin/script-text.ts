import { join } from 'path';
import { plainScriptFolder, scriptFolder } from '../../core/script/script-folder';

const SCRIPTS = join(__dirname, 'scripts');

/** Returns the text of a script in the folder `scripts`. */
export const scriptText = scriptFolder(SCRIPTS);

/** Returns the text without comments. */
export const plainScriptText = plainScriptFolder(SCRIPTS);
