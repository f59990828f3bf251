import { memberOrdinals } from './suspension';
import { Ordinals } from './workload';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import {
  DRAINING_ANNOTATION,
  FULL_COPIES_ANNOTATION,
  RESTORES_STATE_ANNOTATION,
} from '../../../render/builtin/annotations/member-state';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { parseFieldPath } from '../diff/path';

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
const SCALING_PATHS = ['spec.replicas', 'spec.ordinals'].map(parseFieldPath);

/** Limits the calculation. No StatefulSet has more pods, but a manifest can contain any number. */
const MAX_MEMBERS = 10_000;

export function findScaling({ kind, before, after }: Change, remaining: Difference[]): Scaling | undefined {
  const fields = SCALING_PATHS.flatMap((path) => differencesUnder(remaining, path));
  if (kind !== 'apps/StatefulSet' || !before || !after || fields.length === 0) return undefined;
  const [previous, next] = [memberOrdinals(before), memberOrdinals(after)];
  const removed = subtractOrdinals(previous, next);
  const draining =
    restoresState(before) || (hasFullCopies(before) && removed.length < previous.count)
      ? removed
      : readDrainingOrdinals(before);
  return {
    fields,
    added: subtractOrdinals(next, previous),
    removed,
    undrained: removed.filter((ordinal) => !draining.includes(ordinal)),
  };
}

function subtractOrdinals(ordinals: Ordinals, excluded: Ordinals): number[] {
  return Array.from({ length: Math.min(ordinals.count, MAX_MEMBERS) }, (_, i) => ordinals.first + i).filter(
    (ordinal) => ordinal < excluded.first || ordinal >= excluded.first + excluded.count,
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
export function readDrainingOrdinals(object: KubeObject | undefined): number[] {
  const text = annotationOf(object, DRAINING_ANNOTATION) ?? '';
  return text
    .split(',')
    .map((ordinal) => ordinal.trim())
    .filter((ordinal) => /^\d+$/.test(ordinal))
    .map(Number);
}

/** Formats ordinals as `member 3`, `members 3, 4` or `members 3, 4, ... 9`. */
export function formatMemberOrdinals(ordinals: number[]): string {
  const listed = ordinals.length > 4 ? [...ordinals.slice(0, 2), `... ${ordinals[ordinals.length - 1]}`] : ordinals;
  return `member${ordinals.length === 1 ? '' : 's'} ${listed.join(', ')}`;
}
