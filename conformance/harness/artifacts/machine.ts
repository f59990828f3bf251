// Checks the requirements for builds on this machine.
import { execFileSync } from 'child_process';

interface Needs {
  /** The oldest supported version of Go, such as `1.24.0`. */
  readonly go?: string;
  /** Whether Debian packages must be unpacked. */
  readonly debian?: boolean;
}

/** Throws an error that lists all missing requirements. */
export function need(needs: Needs): void {
  const lacks = lacking(needs);
  if (lacks.length) throw new Error(`this machine: ${lacks.join('; ')}`);
}

/** Returns a message for each missing requirement. */
export function lacking(needs: Needs): string[] {
  const lacks: string[] = [];
  const { platform } = process;
  if (platform !== 'linux') lacks.push(`got ${platform}, expected Linux; run it in a virtual machine with Linux`);
  if (needs.go) {
    const go = /^go(\d+\.\d+(?:\.\d+)?)/.exec(said('go', 'env', 'GOVERSION') ?? '')?.[1];
    if (!go) {
      lacks.push(
        `got no Go on the PATH, expected ${needs.go} or later; install it from go.dev/dl or your distribution`,
      );
    } else if (!atLeast(go, needs.go)) {
      lacks.push(`got Go ${go}, expected ${needs.go} or later; upgrade it`);
    }
  }
  if (needs.debian) {
    for (const [program, option] of [
      ['apt-get', '--version'],
      ['dpkg', '--version'],
      ['unshare', '--version'],
    ]) {
      if (said(program, option) === undefined) {
        lacks.push(`got no ${program} on the PATH, expected Debian or Ubuntu; run it there`);
      }
    }
    const user = process.getuid?.();
    if (user !== 0) lacks.push(`got user ${user}, expected root, because only root can create namespaces; use sudo`);
  }
  return lacks;
}

/** Whether a version equals another one or is newer. */
export function atLeast(version: string, other: string): boolean {
  const [a, b] = [version, other].map((each) => each.split('.').map(Number));
  const i = [0, 1, 2].find((each) => (a[each] ?? 0) !== (b[each] ?? 0));
  return i === undefined || (a[i] ?? 0) > (b[i] ?? 0);
}

/** Returns the output of a program, or undefined if it does not exist. */
function said(program: string, ...args: string[]): string | undefined {
  try {
    return execFileSync(program, args, {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      env: { ...process.env, GOTOOLCHAIN: 'local' },
    });
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : '';
  }
}
