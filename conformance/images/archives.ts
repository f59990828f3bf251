// The image archives of `--images`, as `docker save` writes them.
import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { keyOf } from '../harness/artifacts/cache';
import { Suite } from '../harness/suite';

/** The subfolder for images that were pulled from their publishers. An archive doesn't show its origin. */
const OFFICIAL_FOLDER = 'official';

export interface ArchivedImage {
  /** With its registry and tag. */
  readonly name: string;
  /** The digest of its configuration, which `docker manifest inspect` shows as `config.digest`. */
  readonly digest: string;
  readonly official: boolean;
}

export interface Archive {
  readonly file: string;
  readonly images: readonly ArchivedImage[];
}

/** Returns the archives of a folder. @throws if a file is no image archive, or if two have the same image */
export function readArchives(folder: string): Archive[] {
  const archivesIn = (place: string, official: boolean) =>
    fs
      .readdirSync(place)
      .filter((name) => name.endsWith('.tar'))
      .map((name) => readArchive(path.resolve(place, name), official));
  const officialFolder = path.join(folder, OFFICIAL_FOLDER);
  const archives = [
    ...archivesIn(folder, false),
    ...(fs.existsSync(officialFolder) ? archivesIn(officialFolder, true) : []),
  ];
  const repeated = imageNames(archives).find((name, index, all) => all.indexOf(name) !== index);
  if (repeated) throw new Error(`--images: two archives in ${folder} have ${repeated}. Remove one of them.`);
  return archives;
}

export function readArchive(file: string, official = false): Archive {
  const images = readManifest(file).flatMap(({ Config, RepoTags }) =>
    (RepoTags ?? []).map((tag) => ({
      name: withRegistry(tag),
      digest: `sha256:${path.basename(Config, '.json')}`,
      official,
    })),
  );
  if (images.length === 0) throw new Error(`${file} has no image with a tag. Write it with docker save <name>:<tag>.`);
  return { file, images };
}

function readManifest(file: string): { Config: string; RepoTags: string[] | null }[] {
  const tar = (...words: string[]) =>
    execFileSync('tar', [`--file=${file}`, ...words], { encoding: 'utf8', stdio: 'pipe' });
  const member = /^(\.\/)?manifest\.json$/m.exec(tar('--list'))?.[0];
  return member === undefined ? [] : JSON.parse(tar('--extract', '--to-stdout', member));
}

/** Docker omits its own registry from the tags. */
function withRegistry(tag: string): string {
  if (!tag.includes('/')) return `docker.io/library/${tag}`;
  return /[.:]|^localhost$/.test(tag.split('/')[0]) ? tag : `docker.io/${tag}`;
}

export function imageNames(archives: readonly Archive[]): string[] {
  return archives.flatMap(({ images }) => images.map(({ name }) => name));
}

/** Returns the archives that a run imports: those with a needed image, and the stand-ins that none replaces. */
export function selectArchives(
  standIns: readonly Archive[],
  supplied: readonly Archive[],
  required: readonly string[],
) {
  const hasOneOf = (names: string[]) => (archive: Archive) => archive.images.some(({ name }) => names.includes(name));
  const used = supplied.filter(hasOneOf([...imageNames(standIns), ...required]));
  const isReplaced = hasOneOf(imageNames(used));
  return { supplied: used, standIns: standIns.filter((standIn) => !isReplaced(standIn)) };
}

/** Returns a link that is named after the digests, because the cache of unpacked images knows only the paths. */
export function linkByContent({ file, images }: Archive, cache: string): string {
  const link = path.join(cache, `archive-${keyOf([JSON.stringify(images)])}.tar`);
  fs.rmSync(link, { force: true });
  fs.symlinkSync(file, link);
  return link;
}

/** Says what a suite lacks in the folder of `--images`, if anything. */
export function describeMissing({ name, supplied }: Suite, folder: string | undefined, archives: readonly Archive[]) {
  const hasFile = (url: string) => folder !== undefined && fs.existsSync(path.join(folder, path.basename(url)));
  const missing = [
    ...(supplied?.images ?? [])
      .filter((image) => !imageNames(archives).includes(image))
      .map((image) => `an archive of ${image}`),
    ...(supplied?.files ?? []).filter((url) => !hasFile(url)),
  ];
  if (missing.length === 0) return undefined;
  return `${name} needs --images with a folder that has ${missing.join(', and ')}. See conformance/README.md.`;
}
