import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import {
  describeMissing,
  imageNames,
  linkByContent,
  readArchive,
  readArchives,
  selectArchives,
} from '../../conformance/images/archives';

let folder: string;
beforeEach(() => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'archives-'));
  fs.mkdirSync(path.join(folder, 'official'));
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

/** Writes an archive with the manifest of `docker save`. */
function save(name: string, RepoTags: string[] | null, Config = 'blobs/sha256/aa') {
  fs.writeFileSync(path.join(folder, 'manifest.json'), JSON.stringify([{ Config, RepoTags }]));
  execFileSync('tar', ['--create', `--file=${name}`, 'manifest.json'], { cwd: folder });
  return path.join(folder, name);
}

test('images get their full names and digests, and only those in the subfolder are official', () => {
  save('own.tar', ['quay.io/strimzi/operator:1.2.0'], 'bb.json');
  save('official/two.tar', ['postgres:17', 'apache/kafka:4.3.1']);
  expect(readArchives(folder).flatMap(({ images }) => images)).toEqual([
    { name: 'quay.io/strimzi/operator:1.2.0', digest: 'sha256:bb', official: false },
    { name: 'docker.io/library/postgres:17', digest: 'sha256:aa', official: true },
    { name: 'docker.io/apache/kafka:4.3.1', digest: 'sha256:aa', official: true },
  ]);
});

test('an image without a tag, or in two archives, is refused', () => {
  expect(() => readArchive(save('a.tar', null))).toThrow('no image with a tag');
  save('a.tar', ['postgres:17']);
  save('official/a.tar', ['docker.io/library/postgres:17']);
  expect(() => readArchives(folder)).toThrow('two archives');
});

test('an archive replaces the stand-in with its name, and an unneeded one is not imported', () => {
  const archives = (...names: string[]) => names.map((name) => readArchive(save(`${name}.tar`, [`a.io/${name}:1`])));
  const selected = selectArchives(archives('kafka', 'pause'), archives('kafka', 'operator', 'other'), [
    'a.io/operator:1',
  ]);
  expect(imageNames(selected.standIns)).toEqual(['a.io/pause:1']);
  expect(imageNames(selected.supplied)).toEqual(['a.io/kafka:1', 'a.io/operator:1']);
});

test('a file that is saved again with another image is imported again', () => {
  const link = (config: string) => linkByContent(readArchive(save('a.tar', ['postgres:17'], config)), folder);
  expect(link('aa.json')).toBe(link('aa.json'));
  expect(link('aa.json')).not.toBe(link('bb.json'));
});

test('a suite says which images and files it lacks', () => {
  const supplied = { images: ['a.io/operator:1'], files: ['https://example.com/v1/release.yaml'] };
  const suite = { name: 'operated', file: '', about: '', worlds: [], supplied };
  expect(describeMissing(suite, undefined, [])).toMatch(/an archive of a.io\/operator:1, and https:.*release.yaml/);
  save('a.tar', supplied.images);
  fs.writeFileSync(path.join(folder, 'release.yaml'), '');
  expect(describeMissing(suite, folder, readArchives(folder))).toBeUndefined();
});
