// Unpacks images once with a separate containerd, and stores them in the cache. Each node starts with hard links to
// these files. Unpacking takes seconds for each image and node; links take milliseconds.
import { execFileSync } from 'child_process';
import { createHash } from 'crypto';
import * as fs from 'fs';
import * as path from 'path';
import { Parts } from './parts';
import { Processes } from './processes';

const KEPT_DAYS = 3;
const CONTENTS = 'archives.json';

/** The names of the images in each archive of a store. An archive's path contains the hash of its inputs. */
type Contents = Record<string, string[]>;

/** Returns containerd's folder with all images of `parts`, and no others. */
export async function imageStore(parts: Parts, processes: Processes): Promise<string> {
  const key = createHash('sha256').update(parts.images.join('\n')).digest('hex').slice(0, 16);
  const store = path.join(parts.cache, `image-store-${key}`);
  if (fs.existsSync(store)) {
    const now = new Date();
    fs.utimesSync(store, now, now); // the date of its last use
    return store;
  }
  // Another run may be using a store with other images, so only stores that were unused for a long time are deleted.
  for (const old of storesIn(parts.cache)) {
    if (Date.now() - fs.statSync(old).mtimeMs > KEPT_DAYS * 24 * 3600 * 1000) {
      fs.rmSync(old, { recursive: true, force: true });
    }
  }
  const part = `${store}-${parts.run}.part`;
  const model = mostSimilar(storesIn(parts.cache), parts.images);
  if (model) {
    linkStore(model, part);
  }
  const contents = await fill(part, model ? contentsOf(model) : {}, parts, processes);
  fs.rmSync(path.join(part, CONTENTS), { force: true }); // a link to the model's file
  fs.writeFileSync(path.join(part, CONTENTS), JSON.stringify(contents));
  fs.renameSync(part, store);
  return store;
}

function storesIn(cache: string): string[] {
  return fs
    .readdirSync(cache)
    .filter((name) => name.startsWith('image-store-') && !name.endsWith('.part'))
    .map((name) => path.join(cache, name));
}

function contentsOf(store: string): Contents {
  const file = path.join(store, CONTENTS);
  return fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
}

/**
 * Returns the store that has most bytes of the archives. A new store shares its files, which saves minutes and
 * gigabytes.
 */
function mostSimilar(stores: string[], archives: readonly string[]): string | undefined {
  const sharedBytes = (contents: Contents) =>
    archives.filter((file) => file in contents).reduce((sum, file) => sum + fs.statSync(file).size, 0);
  const ranked = stores
    .map((store) => ({ store, bytes: sharedBytes(contentsOf(store)) }))
    .sort((a, b) => b.bytes - a.bytes);
  return ranked.find(({ bytes }) => bytes > 0)?.store;
}

/** Imports the archives that a store lacks, and removes the images of all others. */
async function fill(store: string, present: Contents, parts: Parts, processes: Processes): Promise<Contents> {
  const state = path.join(parts.folder, 'import');
  fs.mkdirSync(state, { recursive: true });
  fs.writeFileSync(
    path.join(state, 'config.toml'),
    `version = 2
root = "${store}"
state = "${state}/state"
disabled_plugins = ["io.containerd.grpc.v1.cri"]
[grpc]
  address = "${state}/sock"
`,
  );
  processes.start('import', ['containerd', '--config', path.join(state, 'config.toml')]);
  await socket(path.join(state, 'sock'));
  const images = (...words: string[]) =>
    execFileSync('ctr', ['-a', path.join(state, 'sock'), '-n', 'k8s.io', 'images', ...words], {
      env: { ...process.env, ...parts.env },
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    });
  const contents: Contents = {};
  for (const archive of parts.images) {
    contents[archive] = present[archive] ?? importedNames(archive, images('import', archive));
  }
  const wanted = Object.values(contents).flat();
  const surplus = Object.values(present)
    .flat()
    .filter((name) => !wanted.includes(name));
  if (surplus.length > 0) {
    images('remove', '--sync', ...surplus);
  }
  await processes.stop('import');
  return contents;
}

function importedNames(archive: string, output: string): string[] {
  const names = [...output.matchAll(/^unpacking (\S+)/gm)].map(([, name]) => name);
  if (names.length === 0) {
    throw new Error(`ctr named no image of ${archive}: ${output}`);
  }
  return names;
}

/** Creates the containerd folder of a node, with links to the image files and copies of the databases. */
export function linkStore(store: string, folder: string): void {
  execFileSync('cp', ['-al', store, folder]);
  for (const file of execFileSync('find', [folder, '-name', '*.db'], { encoding: 'utf8' })
    .split('\n')
    .filter(Boolean)) {
    fs.copyFileSync(file, `${file}.own`);
    fs.renameSync(`${file}.own`, file);
  }
}

/** Waits until a server listens on a Unix socket. */
export async function socket(file: string): Promise<void> {
  for (const end = Date.now() + 30_000; !fs.existsSync(file);) {
    if (Date.now() > end) {
      throw new Error(`nothing listens on ${file} after 30 s`);
    }
    await new Promise((go) => setTimeout(go, 20));
  }
}
