import { join } from 'path';
import { FilePlan } from '../../core/plan';
import { strippedScriptReader, scriptReader } from '../../core/script/script-folder';

const folder = join(__dirname, 'scripts');
const [readWithoutComments, readVerbatim] = [strippedScriptReader(folder), scriptReader(folder)];

/** Returns a file of the folder `scripts`. */
export function script(name: string): FilePlan {
  return { name, content: /\.(py|sh)$/.test(name) ? readWithoutComments(name) : readVerbatim(name) };
}
