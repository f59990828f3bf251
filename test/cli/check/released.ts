import { readManifests } from '../../../src/core/manifests/read/manifests';
import { releasedManifests } from '../../released/releases';

/** Returns the manifests of an example, as release 7a4735d rendered them, with the given replacements. */
export function released(program: string, ...changes: [was: string, is: string][]): any[] {
  const files = releasedManifests('7a4735d', program).map((file) => ({
    ...file,
    text: changes.reduce((text, [was, is]) => text.split(was).join(is), file.text),
  }));
  return readManifests(files).objects;
}
