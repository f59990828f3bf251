import { under } from './change';
import { Difference } from './difference';
import { pathOf } from './path';
import { membersOf } from './suspension';
import { Ordinals } from './workload';
import { Change } from './world';
import { annotationOf, KubeObject } from '../../core/manifests/kube-object';
import {
  DRAINING_ANNOTATION,
  FULL_COPIES_ANNOTATION,
  RESTORES_STATE_ANNOTATION,
} from '../../render/builtin/remembered';

/** How the members of a StatefulSet change. */
export interface Scaling {
  /** The changed fields with the number of pods or the first ordinal. */
  readonly fields: Difference[];
  readonly added: number[];
  readonly removed: number[];
  /** The removed members that the previous manifests did not declare as draining. */
  readonly undrained: number[];
}

/** The fields with the number of pods and with the first ordinal. */
const FIELDS = ['spec.replicas', 'spec.ordinals'].map(pathOf);

/** Limits the calculation. No StatefulSet has more pods, but a manifest can contain any number. */
const MOST_MEMBERS = 10_000;

export function scalingOf({ kind, before, after }: Change, open: Difference[]): Scaling | undefined {
  const fields = FIELDS.flatMap((path) => under(open, path));
  if (kind !== 'apps/StatefulSet' || !before || !after || fields.length === 0) return undefined;
  const [was, is] = [membersOf(before), membersOf(after)];
  const removed = without(was, is);
  const draining =
    restoresState(before) || (hasFullCopies(before) && removed.length < was.count) ? removed : drainingOf(before);
  return {
    fields,
    added: without(is, was),
    removed,
    undrained: removed.filter((ordinal) => !draining.includes(ordinal)),
  };
}

function without(these: Ordinals, those: Ordinals): number[] {
  return Array.from({ length: Math.min(these.count, MOST_MEMBERS) }, (_, i) => these.first + i).filter(
    (ordinal) => ordinal < those.first || ordinal >= those.first + those.count,
  );
}

/** Whether each member holds all data, so that one remaining member is enough. */
export function hasFullCopies(object: KubeObject): boolean {
  return annotationOf(object, FULL_COPIES_ANNOTATION) === 'true';
}

/** Whether members restore their state from another system, so that removing them loses nothing. */
export function restoresState(object: KubeObject | undefined): boolean {
  return annotationOf(object, RESTORES_STATE_ANNOTATION) === 'true';
}

/** Returns the members that a manifest declares as draining. */
export function drainingOf(object: KubeObject | undefined): number[] {
  const text = annotationOf(object, DRAINING_ANNOTATION) ?? '';
  return text
    .split(',')
    .map((ordinal) => ordinal.trim())
    .filter((ordinal) => /^\d+$/.test(ordinal))
    .map(Number);
}

/** `member 3`, `members 3, 4`, `members 3, 4, ... 9`. */
export function membersText(ordinals: number[]): string {
  const shown = ordinals.length > 4 ? [...ordinals.slice(0, 2), `... ${ordinals[ordinals.length - 1]}`] : ordinals;
  return `member${ordinals.length === 1 ? '' : 's'} ${shown.join(', ')}`;
}
