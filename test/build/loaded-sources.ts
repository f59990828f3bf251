import { readFileSync } from 'fs';
import { join, relative } from 'path';

const ROOT = join(__dirname, '..', '..');

/**
 * Returns what a process has loaded, given the keys of its `require.cache`: for a bundle the sources in it, by their
 * paths below src/, and the files of dependencies. esbuild writes the path of each source as a comment.
 */
export function loadedSources(files: readonly string[]): string[] {
  return files.flatMap((file) => {
    if (file.includes('/node_modules/')) return file.slice(file.indexOf('node_modules/'));
    if (!/^lib\/.*\.js$/.test(relative(ROOT, file))) return [];
    return [...new Set(readFileSync(file, 'utf8').match(/(?<=^\/\/ src\/).*\.ts$/gm))];
  });
}
