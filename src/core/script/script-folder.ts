import { readFileSync } from 'fs';
import { join, relative, sep } from 'path';
import { RELEASED_FOLDERS } from './released-folders';
import { markForeignTemplate } from '../manifests/write/yaml-quoting';

/** The folder of the compiled library (`lib`), or `src` if the program runs from the sources. */
const ROOT = join(__dirname, '../..');

/**
 * Returns a function that reads the scripts of a folder, which the build copies next to the compiled code. Each file is
 * read once.
 */
export function scriptReader(folder: string): (name: string) => string {
  const texts = new Map<string, string>();
  return (name) => {
    let text = texts.get(name);
    if (text === undefined) {
      text = markForeignTemplate(readFileSync(join(folder, name), 'utf8'));
      texts.set(name, text);
    }
    return text;
  };
}

/**
 * Returns a function that reads the scripts of a folder without their comments, because people review the manifests
 * that contain the scripts. The first line names the file with the comments.
 */
export function strippedScriptReader(folder: string): (name: string) => string {
  const read = scriptReader(folder);
  const texts = new Map<string, string>();
  return (name) => {
    let text = texts.get(name);
    if (text === undefined) {
      text = markForeignTemplate(withoutComments(read(name), `${documentedFolder(folder)}/${name}`));
      texts.set(name, text);
    }
    return text;
  };
}

/** Returns the folder of the package that manifests name for the scripts of a folder. */
export function documentedFolder(folder: string): string {
  const source = relative(ROOT, folder).split(sep).join('/');
  const released = RELEASED_FOLDERS[source];
  if (released === undefined) {
    throw new Error(
      `cdk8s-data: the scripts of ${source} have no path for manifests. Add the folder to RELEASED_FOLDERS.`,
    );
  }
  return `cdk8s-data/lib/${released}`;
}

/**
 * Returns a script without blank lines and comment lines. It supports all languages in which a comment begins with `#`:
 * shell, awk, YAML, Java's properties.
 */
export function withoutComments(text: string, source: string): string {
  const lines = text.split('\n').filter((line) => !/^\s*(#|$)/.test(line));
  return [`# Documented in ${source}`, ...lines, ''].join('\n');
}
