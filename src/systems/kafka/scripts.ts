import { join } from 'path';
import { FilePlan } from '../../core/plan';
import { plainScriptFolder } from '../../core/script/script-folder';
import { memberScript } from '../../workloads/cluster/scripts';

const read = plainScriptFolder(join(__dirname, 'scripts'));

/** Returns a script of this folder without comments. */
export function script(name: string): FilePlan {
  return { name, content: read(name) };
}

/** Returns a script that all engines use. */
export function commonScript(name: string): FilePlan {
  return { name, content: memberScript(name) };
}
