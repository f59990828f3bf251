// Tests the compiled package. Run `npm run compile` first.
import { readdirSync, readFileSync, statSync } from 'fs';
import { join } from 'path';
import { RELEASED_FOLDERS, RENAMED_SCRIPTS } from '../../src/core/script/released-folders';
import { releasedManifests, releasedPrograms } from '../released/releases';

const ROOT = join(__dirname, '../..');

test.each(['622ad5b', '2f5c2a9e', '57dafa72'])(
  'the package has each script and folder that the manifests of %s name',
  (commit) => {
    const texts = releasedPrograms(commit)
      .flatMap((program) => releasedManifests(commit, program))
      .map(({ text }) => text);
    const named = new Set(
      texts.flatMap((text) => [...text.matchAll(/# Documented in cdk8s-data\/([-\w./]+)/g)].map(([, path]) => path)),
    );
    expect(named.size).toBeGreaterThan(40);
    expect([...named].filter((path) => statSync(join(ROOT, path), { throwIfNoEntry: false }) === undefined)).toEqual(
      [],
    );
  },
);

test.each(Object.entries(RELEASED_FOLDERS))(
  'the scripts of src/%s are in lib/%s, with their comments',
  (folder, released) => {
    const scriptsIn = (path: string) => readdirSync(path).map((name) => [name, readFileSync(join(path, name), 'utf8')]);
    const copies = scriptsIn(join(ROOT, 'lib', released)).filter(
      ([name]) => !(`${released}/${name}` in RENAMED_SCRIPTS),
    );
    expect(copies).toEqual(scriptsIn(join(ROOT, 'src', folder)));
  },
);

test.each(Object.entries(RENAMED_SCRIPTS))('lib/%s is a copy of src/%s', (released, script) => {
  expect(readFileSync(join(ROOT, 'lib', released), 'utf8')).toBe(readFileSync(join(ROOT, 'src', script), 'utf8'));
});
