// Caches built artifacts. Each artifact has a folder for each state of its inputs.
import { createHash } from 'crypto';
import {
  chmodSync,
  closeSync,
  existsSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  utimesSync,
} from 'fs';
import { homedir } from 'os';
import { join } from 'path';
import { withoutComments } from './comments';

/** An input of an artifact. */
export type Input =
  /** A text, such as the version of a compiler. */
  | string
  /**
   * A file, or a folder with all its files. Only names and contents count, without lines that contain only a comment.
   */
  | { readonly path: string };

export interface Recipe {
  /** The artifact's name, of letters, digits, dots and dashes: `kube`. */
  readonly name: string;
  /** The name in messages, if it differs: `etcd 3.6.4`. */
  readonly title?: string;
  /** All inputs on which the result depends. */
  readonly inputs: readonly Input[];
  /**
   * Writes the artifact into an empty folder. The folder is renamed afterwards, so the files must not contain its path.
   */
  make(folder: string): Promise<void>;
}

const DAY = 24 * 3600 * 1000;
/**
 * The number of days after which an unused artifact with other inputs is deleted. Recently used ones are kept for
 * changes between branches.
 */
const KEPT = 14;
/** The number of days after which the folder of a killed build is deleted. No build takes this long. */
const ABANDONED = 1;

/** The root folder of the cache. */
export function cacheFolder(): string {
  return (
    process.env.CDK8S_DATA_CACHE ||
    join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-data', 'conformance')
  );
}

const underWay = new Map<string, Promise<string>>();

/**
 * Returns the folder of an artifact, and builds it if the cache has none with the same inputs. The folder is renamed
 * after the build, so a folder with the final name is always complete, even if builds are killed or run in parallel.
 */
export function artifact(recipe: Recipe): Promise<string> {
  if (!/^[a-z0-9][a-z0-9.-]*$/.test(recipe.name)) {
    throw new Error(
      `artifact: name: got '${recipe.name}', expected lower-case letters, digits, dots and dashes; write it so`,
    );
  }
  const all = join(cacheFolder(), recipe.name);
  const folder = join(all, keyOf(recipe.inputs));
  let made = underWay.get(folder);
  if (!made) {
    made = found(recipe, all, folder).finally(() => underWay.delete(folder));
    underWay.set(folder, made);
  }
  return made;
}

async function found(recipe: Recipe, all: string, folder: string): Promise<string> {
  if (!existsSync(folder)) await build(recipe, all, folder);
  const now = new Date();
  utimesSync(folder, now, now); // the date of its last use
  prune(all, now.getTime());
  return folder;
}

async function build(recipe: Recipe, all: string, folder: string): Promise<void> {
  const title = recipe.title ?? recipe.name;
  const began = Date.now();
  const seconds = () => `${((Date.now() - began) / 1000).toFixed(1)} s`;
  mkdirSync(all, { recursive: true });
  // The process ID alone is not unique, because two process namespaces may share a cache.
  const part = mkdtempSync(join(all, `.part-${process.pid}-`));
  chmodSync(part, 0o755); // only the owner can read a new temporary folder
  console.log(`building ${title} ...`);
  try {
    await recipe.make(part);
    for (const file of filesIn(part)) written(join(part, file));
    rename(part, folder);
  } catch (error) {
    throw new Error(`${title} was not built, after ${seconds()}: ${error instanceof Error ? error.message : error}`, {
      cause: error,
    });
  } finally {
    rmSync(part, { recursive: true, force: true });
  }
  console.log(`built ${title} in ${seconds()}`);
}

/**
 * Flushes a folder to the disk before it is renamed. Otherwise a crash could keep the new name but lose the content of
 * its files.
 */
function written(file: string): void {
  if (!lstatSync(file).isFile()) return;
  const handle = openSync(file, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

function rename(part: string, folder: string): void {
  try {
    renameSync(part, folder);
  } catch (error) {
    // Another process has built the same artifact in the meantime.
    if (!['EEXIST', 'ENOTEMPTY'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/** Deletes old versions of the same artifact, and folders of killed builds. */
function prune(all: string, now: number): void {
  for (const name of readdirSync(all)) {
    const other = join(all, name);
    const days = (now - (lstatSync(other, { throwIfNoEntry: false })?.mtimeMs ?? now)) / DAY;
    if (days > (name.startsWith('.part-') ? ABANDONED : KEPT)) rmSync(other, { recursive: true, force: true });
  }
}

export function keyOf(inputs: readonly Input[]): string {
  const hash = createHash('sha256');
  // The length of each piece is part of the hash, so that different lists never give the same input.
  const add = (piece: string | Buffer) => hash.update(`${Buffer.byteLength(piece)}:`).update(piece);
  for (const input of inputs) {
    if (typeof input === 'string') {
      add('string');
      add(input);
      continue;
    }
    add('path');
    for (const file of filesIn(input.path)) {
      const path = join(input.path, file);
      const stat = lstatSync(path);
      add(file);
      // Of the permissions only the executable bit counts. The others depend on the checkout.
      add(stat.isSymbolicLink() ? 'link' : `${stat.mode % 0o200 >= 0o100 ? 'executable' : 'plain'} file`);
      add(stat.isSymbolicLink() ? readlinkSync(path) : withoutComments(path, readFileSync(path)));
    }
  }
  return hash.digest('hex').slice(0, 32);
}

/** Returns the files of a folder by relative path, in the same order on all machines. For a file it returns only ''. */
function filesIn(path: string): string[] {
  if (!lstatSync(path).isDirectory()) return [''];
  return readdirSync(path, { withFileTypes: true })
    .flatMap((entry) =>
      entry.isDirectory() ? filesIn(join(path, entry.name)).map((file) => join(entry.name, file)) : [entry.name],
    )
    .sort();
}
