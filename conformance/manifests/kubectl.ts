// Reads files with kubectl, which needs no cluster for that.
import { spawnSync } from 'child_process';

/** An object as JSON, with the original order of keys and all digits of numbers. */
export type Read = unknown;

const SECONDS = 300;
/** An integer that may have more digits than JSON.parse keeps. The value ends its line. */
const LONG = /^(\s*(?:"(?:[^"\\]|\\.)*": )?)(-?\d{16,})(?=,?$)/gm;

/** Returns the objects of each file in a folder by the file's path, or undefined for a file that kubectl rejects. */
export function readByKubectl(
  kubectl: string,
  folder: string,
  files: readonly string[],
): Map<string, Read[] | undefined> {
  const { stdout, stderr, error } = spawnSync(
    kubectl,
    ['annotate', '--local', '-f', folder, 'read-by=kubectl', '-o', 'json'],
    {
      env: { PATH: process.env.PATH, HOME: folder, KUBECONFIG: '/dev/null' },
      encoding: 'utf8',
      timeout: SECONDS * 1000,
      maxBuffer: 1e9,
    },
  );
  if (error) {
    throw error;
  }
  const objects = stdout
    .split(/(?<=^\}\n)/m)
    .map((text) => exact(text) as { metadata: { name: string; annotations?: Record<string, string> } });
  for (const { metadata } of objects) {
    delete metadata.annotations!['read-by'];
    if (Object.keys(metadata.annotations!).length === 0) {
      delete metadata.annotations;
    }
  }
  return new Map(
    files.map((file) => [
      file,
      stderr.includes(`${file}:`) || stderr.includes(`"${file}"`)
        ? undefined
        : objects.filter(({ metadata }) => file.includes(`/${metadata.name.split('.')[0]}.`)),
    ]),
  );
}

/** Parses indented JSON. Integers with 16 or more digits become strings, so that they are not rounded. */
export function exact(json: string): Read {
  return JSON.parse(json.replace(LONG, '$1"the number $2"'));
}
