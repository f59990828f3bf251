import { join } from 'path';
import { FilePlan } from '../../core/plan';
import { scriptFolder } from '../../core/script/script-folder';

const read = scriptFolder(join(__dirname, 'scripts'));

/**
 * Returns a script of this folder with its comments. Never change start-leader.sh and flink-member.sh, not even a comment: the ConfigMap of the leaders is
 * immutable, so that the API server would reject the new manifests for each installed run. Add features to keep-run.sh, which runs beside each worker.
 */
export function script(name: string): FilePlan {
  return { name, content: read(name) };
}
