import { refuse } from '../../core/guarantees/message';
import { shown } from '../../core/props/values';
import { withoutPrefix } from '../../core/props/version';

const RELEASE = /^\d+(\.\d+)*$/;
/** A release is also the value of a label. */
const LONGEST = 63;

/** Returns a release without the `v` of a Git tag and without leading zeros, so that each release has one spelling. */
export function checkedRelease(path: string, typed: string): string {
  const release = withoutPrefix(typed);
  if (typeof release === 'string' && RELEASE.test(release) && release.length <= LONGEST) {
    return release.replace(/\b0+(?=\d)/g, '');
  }
  const isMistyped = typeof typed === 'number' && RELEASE.test(String(typed));
  return refuse({
    path,
    what: 'release',
    got: shown(typed),
    expected: `a string of numbers and dots with at most ${LONGEST} characters, because releases must have an order`,
    change: isMistyped
      ? `write '${typed}'`
      : "write the pipeline's build number, such as '42', or a version such as '1.4.2'",
  });
}

/** Returns a negative number if `a` is the earlier release. `1.9.3` is before `1.10.0`, and `1.4` before `1.4.0`, as with `sort -V`. */
export function compareReleases(a: string, b: string): number {
  const [first, second] = [a, b].map((release) => release.split('.').map(BigInt));
  const at = first.findIndex((number, index) => index < second.length && number !== second[index]);
  return at === -1 ? first.length - second.length : Number(first[at] - second[at]);
}
