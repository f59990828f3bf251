// Compares the library's reader of manifests with kubectl. It needs no cluster.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { isDeepStrictEqual } from 'util';
import { stringifyJson } from '../../../src/core/manifests/json-text';
import { readFolder } from '../../../src/core/manifests/read/folder';
import { readManifests } from '../../../src/core/manifests/read/manifests';
import { UsageError } from '../../../src/core/manifests/read/usage-error';
import { kube } from '../../harness/artifacts';
import { exact, Read, readByKubectl } from '../kubectl';
import { SAMPLES } from '../samples';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-manifests-'));
let kubectl: string;

beforeAll(async () => {
  kubectl = path.join((await kube()).bin, 'kubectl');
});
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

function read(file: string): { objects?: Read[]; noted?: boolean; refusal?: string } {
  try {
    const { objects, notes } = readManifests(readFolder(file, 'manifests'));
    return { objects: objects.map((object) => exact(stringifyJson(object, 2))), noted: notes.length > 0 };
  } catch (error) {
    if (error instanceof UsageError) {
      return { refusal: error.message };
    }
    throw error;
  }
}

/** Errors for files that only kubectl accepts, because the package `yaml` requires the spaces of YAML 1.2. */
const STRICTER = /Comments must be separated/;

test.each(Object.entries(SAMPLES))(
  'a file of the kind %s has the same values as in kubectl, and is not accepted if kubectl rejects it',
  async (kind, samples) => {
    const all = await samples();
    const folder = path.join(scratch, kind);
    fs.mkdirSync(folder);
    const files = all.map((content, i) => {
      const file = path.join(folder, `${kind}-${i}.yaml`);
      fs.writeFileSync(file, content(`${kind}-${i}`));
      return file;
    });
    const expected = readByKubectl(kubectl, folder, files);
    expect([...expected.values()].filter((objects) => objects?.length).length).toBeGreaterThan(files.length / 4);
    const differences = files.flatMap((file) => {
      const [ours, theirs] = [read(file), expected.get(file)];
      const agrees = theirs
        ? isDeepStrictEqual(ours.objects, theirs) || STRICTER.test(ours.refusal ?? '')
        : (ours.refusal ?? ours.noted);
      return agrees ? [] : [{ text: fs.readFileSync(file, 'utf8'), ours, theirs }];
    });
    expect(differences).toEqual([]);
  },
);
