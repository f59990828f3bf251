import { PRESENT } from './change';
import { badness, CLASSES, stops } from './change-class';
import { step } from './value-text';
import { Judged, Verdict } from './verdict';
import { count } from '../../core/guarantees/words';
import { nameText } from '../../core/manifests/kube-object';

const NOT_JUDGED = 'not judged';

/** Returns the class of a finding as text. A finding that was not judged has no meaningful class. */
export function classText({ class: of, judged }: Judged): string {
  return judged ? of : NOT_JUDGED;
}

/** Returns a field with its old and new value, or says that the whole object was added or removed. */
export function differenceText({ path, was, is }: Judged): string {
  if (path !== '') return `${path}: ${step(was, is)}`;
  return is === PRESENT ? 'added' : 'removed';
}

/** Returns the suffix for the class of a finding that was accepted or let through. */
export function howLetThrough({ allowed, reason }: Judged): string {
  if (reason !== undefined) return ', accepted';
  return allowed ? ', let through' : '';
}

/** Returns the number of objects in each class, the worst first: `1 destroys data (let through), 2 in place, 1 not judged`. */
export function countsText(findings: Judged[]): string {
  const objectsIn = (those: Judged[]) => new Set(those.map(({ object }) => nameText(object))).size;
  return [...[...CLASSES].sort((a, b) => badness(b) - badness(a)), NOT_JUDGED]
    .map((of) => [of, findings.filter((finding) => classText(finding) === of)] as const)
    .filter(([, those]) => those.length > 0)
    .map(([of, those]) => `${objectsIn(those)} ${of}${those.every(({ allowed }) => allowed) ? ' (let through)' : ''}`)
    .join(', ');
}

/** Whether the changes can be applied, as far as that is known. */
export function conclusionText({ worst, notJudged, exitCode }: Verdict): string {
  const changes = count(notJudged, 'change');
  if (exitCode === 0) {
    return notJudged === 0
      ? 'can be applied'
      : `no problem found, but ${changes} ${notJudged === 1 ? 'was' : 'were'} not judged: review ${notJudged === 1 ? 'it' : 'them'}`;
  }
  return `must not be applied unchanged: ${worst !== undefined && stops(worst) ? worst : `${changes} not judged`}`;
}
