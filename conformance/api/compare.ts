// Compares a live object with the applied one. Each applied field must have the same value, and each additional field
// must be a known default.
import { diffManifests } from '../../src/cli/check/diff/change';
import { KubeObject } from '../../src/core/manifests/kube-object';
import { isMap, isDeepEqual } from '../../src/core/manifests/value';

/** A default in a CRD. The defaults of built-in kinds are in src/cli/check/diff/api-defaults.ts. */
export interface Default {
  readonly kinds: readonly string[];
  /** The path of the field, with dots. */
  readonly path: string;
  readonly value: unknown;
}

export interface Difference {
  readonly path: string;
  readonly got: unknown;
  readonly expected: unknown;
}

/** Returns all differences. Defaults that occur are added to `met`. */
export function differences(
  ours: unknown,
  live: unknown,
  kind: string,
  defaults: readonly Default[],
  met: Set<Default>,
): Difference[] {
  const changes = diffManifests([ours as KubeObject], [live as KubeObject]).changes.flatMap(
    (change) => change.differences,
  );
  return changes
    .flatMap(({ path, was, is }) => leaves(path.join('.'), was, is))
    .filter(({ path, got, expected }) => {
      const known = defaults.find(
        (row) => expected === undefined && row.kinds.includes(kind) && row.path === path && isDeepEqual(row.value, got),
      );
      if (known) {
        met.add(known);
      }
      return !known;
    });
}

/** Returns the fields of a map that the server added. */
function leaves(path: string, expected: unknown, got: unknown): Difference[] {
  if (expected !== undefined || !isMap(got) || Object.keys(got).length === 0) {
    return [{ path, got, expected }];
  }
  return Object.entries(got).flatMap(([key, value]) => leaves(`${path}.${key}`, undefined, value));
}
