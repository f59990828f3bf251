import { readdirSync, readFileSync, realpathSync, Stats, statSync, readSync } from 'fs';
import { join, relative } from 'path';
import { decodeLikeKubectl, findEncryptionTool } from './encoding';
import { ManifestFile } from './manifests';
import { throwUsageError } from './usage-error';

const CHUNK_BYTES = 65_536;
const PAUSE_MILLISECONDS = 10;

/** Returns all bytes of standard input, or undefined if there are more than `maxBytes`. */
function readStandardInput(maxBytes: number): Buffer | undefined {
  const chunks: Buffer[] = [];
  for (let size = 0; size <= maxBytes;) {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const read = readChunk(chunk);
    if (read === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, read));
    size += read;
  }
  return undefined;
}

/**
 * Reads standard input into a buffer, and returns the number of bytes, or 0 at the end. It repeats the read if the
 * parent process, such as npx, made the pipe non-blocking. Windows reports the end as an error.
 */
function readChunk(chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(0, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MILLISECONDS);
    }
  }
}

/** Standard input on the command line, as in kubectl. */
export const STANDARD_INPUT = '-';

/** The names of files that may have manifests. */
export const MANIFEST_FILE_NAME = /\.(ya?ml|json)$/i;

/** The largest size of a folder or a file. */
export const MAX_INPUT_MEGABYTES = 100;

/** A test of a file or folder, by its path below the folder that is read. */
export type PathTest = (path: string) => boolean;

/** Reads the manifests in a folder and below it, ordered by name, or a single file. */
export function readFolder(folder: string, argumentName: string, isExcluded?: PathTest): ManifestFile[] {
  let megabytes = 0;
  return listMatchingFiles(folder, argumentName, MANIFEST_FILE_NAME, isExcluded).map((name) => {
    megabytes += statSync(name).size / 1e6;
    return megabytes > MAX_INPUT_MEGABYTES
      ? refuseTooLargeInput(folder, argumentName)
      : decodeManifestFile(name, readFileBytes(name));
  });
}

/** Like `readFolder`, but reads standard input for `-`. */
export function readInput(input: string, argumentName: string, isExcluded?: PathTest): ManifestFile[] {
  if (input !== STANDARD_INPUT) return readFolder(input, argumentName, isExcluded);
  return [
    decodeManifestFile(
      'standard input',
      readStandardInput(MAX_INPUT_MEGABYTES * 1e6) ?? refuseTooLargeInput(input, argumentName),
    ),
  ];
}

/** Whether both arguments of the command line are the same folder, file or standard input. */
export function isSameInput(one: string, other: string): boolean {
  if (one === STANDARD_INPUT || other === STANDARD_INPUT) return one === other;
  const [a, b] = [one, other].map(tryStat);
  return a !== undefined && a.dev === b?.dev && a.ino === b.ino;
}

export function readFileBytes(name: string): Buffer {
  try {
    return readFileSync(name);
  } catch (error) {
    return throwUsageError(
      name,
      'manifest',
      (error as Error).message,
      'a file that can be read',
      'fix its permissions, or move it out of this folder',
    );
  }
}

export function refuseTooLargeInput(input: string, argumentName: string): never {
  return throwUsageError(
    input,
    argumentName,
    `more than ${MAX_INPUT_MEGABYTES} MB`,
    'fewer manifests',
    'name one environment or one application at a time',
  );
}

/** Decodes the bytes of a file, and refuses the encodings that kubectl refuses. */
export function decodeManifestFile(name: string, bytes: Buffer): ManifestFile {
  const { text, refused, replaced } = decodeLikeKubectl(bytes);
  if (refused !== undefined) {
    const tool = findEncryptionTool(bytes);
    if (tool) {
      throwUsageError(name, 'content', `a file that is encrypted with ${tool}`, 'YAML or JSON', 'decrypt it first');
    }
    throwUsageError(name, 'encoding', refused, 'UTF-8, or UTF-16 with a byte order mark', 'save the file as UTF-8');
  }
  return { name, text, ...(replaced && { replaced }) };
}

/**
 * Returns the files with matching names in a folder and below it, or the file itself. Hidden files and links to nothing
 * are omitted.
 */
export function listMatchingFiles(
  path: string,
  argumentName: string,
  namePattern: RegExp,
  isExcluded?: PathTest,
): string[] {
  const isSkipped = (entry: string) => isExcluded?.(relative(path, entry)) ?? false;
  try {
    return statSync(path).isDirectory() ? listFilesRecursively(path, namePattern, isSkipped, new Set()) : [path];
  } catch (error) {
    const absent = (error as { code?: string }).code === 'ENOENT';
    return throwUsageError(
      path,
      argumentName,
      absent ? 'no file or folder with that name' : (error as Error).message,
      'a folder with manifests',
      'use an existing folder',
    );
  }
}

function listFilesRecursively(
  folder: string,
  namePattern: RegExp,
  isSkipped: (path: string) => boolean,
  seen: Set<string>,
): string[] {
  const real = realpathSync.native(folder);
  if (seen.has(real)) return [];
  seen.add(real);
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .sort()
    .flatMap((name) => {
      const path = join(folder, name);
      if (isSkipped(path)) return [];
      const status = tryStat(path);
      if (status?.isDirectory()) return listFilesRecursively(path, namePattern, isSkipped, seen);
      return status?.isFile() && namePattern.test(name) ? [path] : [];
    });
}

/** Returns the status of a file or folder, or undefined for a path that leads nowhere, such as a link to itself. */
export function tryStat(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    if ((error as { code?: string }).code === 'EACCES') throw error;
    return undefined;
  }
}
