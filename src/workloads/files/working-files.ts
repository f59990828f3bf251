import { isUtf8 } from 'buffer';
import { posix } from 'path';
import { SourceFile } from './source-files';
import { TrainingFiles } from './training-files';
import { refuse } from '../../core/guarantees/message';
import { MAX_DATA_BYTES } from '../../core/manifests/size';
import { WorkingFilePlan } from '../../core/plan';
import { formatValue } from '../../core/props/values';
import { indexAndChecksumBytes } from '../../render/builtin/init-containers/working-files';

/** It is below /tmp, so that the limit and the reservation of that folder include what the program writes there. */
export const WORKING_DIRECTORY = '/tmp/workdir';
/** The number of files that the error about their size names. */
const LARGEST_FILES = 5;

/** Reads the `files` of a program. `outdir`: the folder to which the app writes its manifests. */
export function resolveWorkingFiles(path: string, files: TrainingFiles[], outdir: string): WorkingFilePlan[] {
  const sources = files.flatMap((each) => each._list(path, outdir)).sort((a, b) => (a.path < b.path ? -1 : 1));
  checkPaths(path, sources);
  checkSize(path, sources);
  return sources.map((source) => {
    const bytes = Buffer.from(source.read());
    if (isUtf8(bytes) && !bytes.includes(0)) return { path: source.path, content: bytes.toString() };
    return { path: source.path, content: bytes.toString('base64'), binary: true };
  });
}

/** Returns the problem and its fix if a script is none of the files. `formatFix` words the fix for another path. */
export function findMissingScript(
  script: string,
  files: WorkingFilePlan[],
  formatFix: (path: string) => string,
): { problem: string; change: string } | undefined {
  if (files.some((file) => file.path === posix.normalize(script))) return undefined;
  const namesake = files.find((file) => posix.basename(file.path) === posix.basename(script));
  return {
    problem: `the working directory has only the files, and ${script} is none of them`,
    change: namesake ? formatFix(namesake.path) : 'add it to files, or write its absolute path in the image',
  };
}

/** Refuses paths that leave the working directory, that the index of the ConfigMap can't hold, or that collide. */
function checkPaths(path: string, sources: SourceFile[]): void {
  const taken = new Set<string>();
  for (const { path: file } of sources) {
    const parts = file.split('/');
    if (parts.some((part) => ['', '.', '..'].includes(part)) || /\p{Cc}|^ | $/u.test(file)) {
      refuse({
        path,
        what: 'files',
        got: formatValue(file),
        expected: 'a path such as model/layers.py, without . and .., control characters or spaces at its ends',
        change: 'rename the file',
      });
    }
    // The paths are sorted, so a file precedes the content of a folder with the same path.
    const collision = parts.map((_, at) => parts.slice(0, at + 1).join('/')).find((other) => taken.has(other));
    if (collision !== undefined) {
      refuse({
        path,
        what: 'files',
        problem: `${collision} is declared twice${collision === file ? '' : ', as a file and as a folder'}`,
        change: 'rename or exclude one of them',
      });
    }
    taken.add(file);
  }
}

function checkSize(path: string, sources: SourceFile[]): void {
  const overhead = indexAndChecksumBytes(sources.map((source) => source.path));
  const total = sources.reduce((sum, { bytes }) => sum + bytes, overhead);
  if (total <= MAX_DATA_BYTES) return;
  const formatKiB = (bytes: number) => `${Math.ceil(bytes / 1024).toLocaleString('en')} KiB`;
  const largest = [...sources]
    .sort((a, b) => b.bytes - a.bytes)
    .slice(0, LARGEST_FILES)
    .map((source) => `${source.path} (${formatKiB(source.bytes)})`);
  refuse({
    path,
    what: 'files',
    problem: `they need ${formatKiB(total)}, but a ConfigMap holds ${formatKiB(MAX_DATA_BYTES)}. The largest are ${largest.join(', ')}`,
    change: 'omit files with the option exclude of fromDirectory(). Put data into a store, and packages into the image',
  });
}
