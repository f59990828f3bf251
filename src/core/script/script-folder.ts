import { readFileSync } from 'fs';
import { join } from 'path';
import { markForeignTemplate } from '../manifests/write/foreign-templates';

/**
 * Returns a function that reads the scripts of a folder, which the build copies next to the compiled code. Each file is
 * read once.
 */
export function scriptReader(folder: string, change = (text: string, _name: string) => text): (name: string) => string {
  const texts = new Map<string, string>();
  return (name) => {
    let text = texts.get(name);
    if (text === undefined) {
      text = markForeignTemplate(change(readFileSync(join(folder, name), 'utf8'), name));
      texts.set(name, text);
    }
    return text;
  };
}

/**
 * Returns a function that reads the scripts of a folder without their comments, because people review the manifests
 * that contain the scripts. The first line has the name of the file without its folder, so that moving a script
 * restarts no pod.
 */
export function strippedScriptReader(folder: string): (name: string) => string {
  return scriptReader(folder, withoutComments);
}

/**
 * Returns a script without blank lines and comment lines. It supports all languages in which a comment begins with `#`:
 * shell, awk, YAML, Java's properties.
 */
function withoutComments(text: string, name: string): string {
  const lines = text.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
  return [`# ${name} of cdk8s-data, whose package has it with comments`, ...lines, ''].join('\n');
}
