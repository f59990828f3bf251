import { join } from 'path';
import { FilePlan } from '../../core/plan';
import { strippedScriptReader, scriptReader } from '../../core/script/script-folder';

const readWithComments = scriptReader(join(__dirname, 'scripts'));
const readWithoutComments = strippedScriptReader(join(__dirname, 'scripts'));

/**
 * Returns a script of this folder with its comments. Never change a script of the leaders, not even a comment: their
 * ConfigMap is immutable, so that the API server would reject the new manifests for each installed run. Add features to
 * keep-run.sh, which runs beside each worker.
 */
export function scriptWithComments(name: string): FilePlan {
  return { name, content: readWithComments(name) };
}

/** Returns a script without its comments, for ConfigMaps that may change. */
export function strippedScript(name: string): FilePlan {
  return { name, content: readWithoutComments(name) };
}
