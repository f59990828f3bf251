import { join } from 'path';
import { strippedScriptReader, scriptReader } from '../../core/script/script-folder';

const SCRIPTS = join(__dirname, 'scripts');

/** Returns the text of a script in the folder `scripts`. */
export const scriptText = scriptReader(SCRIPTS);

/** Returns the text without comments. */
export const plainScriptText = strippedScriptReader(SCRIPTS);
