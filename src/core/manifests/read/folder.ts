import { readdirSync, readFileSync, realpathSync, statSync } from 'fs';
import { join } from 'path';
import { decode } from './encoding';
import { ManifestFile } from './manifests';
import { readStandardInput } from './standard-input';
import { wrong } from './usage-error';

/** Standard input on the command line, as in kubectl. */
const STANDARD_INPUT = '-';

const MANIFEST = /\.(ya?ml|json)$/i;

/** The largest size of a folder or a file. */
const MOST_MEGABYTES = 100;

/** Reads the manifests in a folder and below it, ordered by name, or a single file. */
export function readFolder(folder: string, use: string): ManifestFile[] {
  let megabytes = 0;
  return paths(folder, use, new Set()).map((name) => {
    megabytes += statSync(name).size / 1e6;
    return megabytes > MOST_MEGABYTES ? tooLarge(folder, use) : manifestFile(name, bytesOf(name));
  });
}

/** Reads the same, or standard input for `-`. */
export function readInput(input: string, use: string): ManifestFile[] {
  if (input !== STANDARD_INPUT) return readFolder(input, use);
  return [manifestFile('standard input', readStandardInput(MOST_MEGABYTES * 1e6) ?? tooLarge(input, use))];
}

/** Whether both arguments of the command line are the same folder, file or standard input. */
export function isSameInput(one: string, other: string): boolean {
  if (one === STANDARD_INPUT || other === STANDARD_INPUT) return one === other;
  const [a, b] = [one, other].map((path) => statSync(path, { throwIfNoEntry: false }));
  return a !== undefined && a.dev === b?.dev && a.ino === b.ino;
}

function bytesOf(name: string): Buffer {
  try {
    return readFileSync(name);
  } catch (error) {
    return wrong(name, 'manifest', (error as Error).message, 'a file that can be read', 'fix its permissions, or move it out of this folder');
  }
}

function tooLarge(input: string, use: string): never {
  return wrong(input, use, `more than ${MOST_MEGABYTES} MB`, 'fewer manifests', 'compare one environment or one application at a time');
}

/** Decodes the bytes of a file, and refuses the encodings that kubectl refuses. */
export function manifestFile(name: string, bytes: Buffer): ManifestFile {
  const { text, refused, replaced } = decode(bytes);
  if (refused !== undefined) wrong(name, 'encoding', refused, 'UTF-8, or UTF-16 with a byte order mark', 'save the file as UTF-8');
  return { name, text, ...replaced ? { replaced } : {} };
}

function paths(path: string, use: string, seen: Set<string>): string[] {
  let directory: boolean;
  try {
    directory = statSync(path).isDirectory();
    if (directory && seen.has(realpathSync(path))) return [];
    if (directory) seen.add(realpathSync(path));
  } catch (error) {
    const absent = (error as { code?: string }).code === 'ENOENT';
    return wrong(path, use, absent ? 'no file or folder with that name' : (error as Error).message, 'a folder with manifests', 'use an existing folder');
  }
  if (!directory) return [path];
  const names = readdirSync(path).filter((name) => !name.startsWith('.') && name !== 'node_modules').sort();
  return names.map((name) => join(path, name)).flatMap((inside) => MANIFEST.test(inside) || isDirectory(inside) ? paths(inside, use, seen) : []);
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}
