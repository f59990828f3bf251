// Checks that each image of the table exists in its registry, for the architectures of its row:
// `npx tsx build/images/exist.ts`. Needs Docker.
import { spawnSync } from 'child_process';
import { namesOf } from './tags';
import { IMAGES, KnownImage } from '../../src/core/props/known-images';

/** The result of `docker manifest inspect --verbose`. */
interface Inspection {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface Manifest {
  readonly Descriptor: {
    readonly platform?: { readonly os: string; readonly architecture: string; readonly variant?: string };
  };
}

/** Docker prints a list for an image with several platforms, and otherwise one manifest. */
function architecturesIn(output: string): string[] {
  const manifests: Manifest[] = [JSON.parse(output)].flat();
  return manifests.flatMap(({ Descriptor: { platform } }) => {
    if (platform?.os !== 'linux') return [];
    return platform.architecture === 'arm' ? `arm${platform.variant}` : platform.architecture;
  });
}

/** Returns the difference between the table and the registry, if there is one. */
export function problemOf({ build }: KnownImage, { status, stdout, stderr }: Inspection): string | undefined {
  if (status !== 0) return `it can't be inspected: ${stderr.trim()}`;
  const published = architecturesIn(stdout);
  const missing = (build?.architectures ?? []).filter((architecture) => !published.includes(architecture));
  return missing.length === 0 ? undefined : `it lacks ${missing.join(', ')}, and has ${published.join(', ')}`;
}

function inspect(name: string): Inspection {
  const result = spawnSync('docker', ['manifest', 'inspect', '--verbose', name], {
    encoding: 'utf8',
    timeout: 300_000,
  });
  return result.error ? { status: null, stdout: '', stderr: result.error.message } : result;
}

if (require.main === module) {
  for (const image of Object.values<KnownImage>(IMAGES)) {
    for (const name of namesOf(image)) {
      const problem = problemOf(image, inspect(name));
      console.log(`${name}: ${problem ?? 'exists'}`);
      if (problem) process.exitCode = 1;
    }
  }
}
