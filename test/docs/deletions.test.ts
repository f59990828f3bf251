// A pasted command without a namespace deletes in that of kubectl's context, which can have a cluster with the same
// name.
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';

const ROOT = join(__dirname, '../..');
/** A command with a kind and a name, up to the end of its code span or line. */
const DELETION = /kubectl delete [^\s`]+ [^`\n]+/g;
/** With `-f`, the manifests have the namespace. */
const NAMESPACE_OPTION = / -[nf] /;

function deletionsIn(folder: string, extension: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(extension))
    .flatMap((file) => readFileSync(join(ROOT, folder, file), 'utf8').match(DELETION) ?? [])
    .filter((text) => !text.startsWith('kubectl delete skips')); // a sentence in the tables of operations
}

test.each([
  ['the manual', 'docs', '.md'],
  ['the messages of scripts', 'src', '.sh'],
])('each kubectl delete in %s names its namespace', (_where, folder, extension) => {
  const deletions = deletionsIn(folder, extension);
  expect(deletions.length).toBeGreaterThan(0);
  expect(deletions.filter((command) => !NAMESPACE_OPTION.test(command))).toEqual([]);
});
