/* Infers from names and values whether charts that are not rendered hold data. */

import { suggestsData } from '../../../catalogue/data-names';
import { at, isMap, unionOfKeys, asMap, isDeepEqual } from '../../../core/manifests/value';
import { declaresData } from '../../model/signs/values';
import { asOwner, ChartRelease } from '../../repository/delivery/owner';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { Path } from '../diff/path';

/** Matches charts that are named after a data system or storage, but only operate on the data of other releases. */
const TOOL_CHART_NAME =
  /operator|controller|driver|csi|provisioner|plugin|backup|restore|snapshot|velero|volsync|k8up|-crds?$/;

export function isReleaseWithData({ chart, dependencies = [], values }: ChartRelease): boolean {
  const enabled = dependencies.filter((name) => at(values, name, 'enabled') !== false);
  const nameSuggestsData = [chart, ...enabled].some((name) => suggestsData(name) && !TOOL_CHART_NAME.test(name));
  return declaresData(values) || (nameSuggestsData && at(values, 'persistence', 'enabled') !== false);
}

/** A changed field of an owner, and one changed value in it. */
export interface ChangedValue extends Difference {
  readonly field: Difference;
}

/**
 * Returns the changed values of the charts that an owner deploys without being rendered. Their paths begin below the
 * values.
 */
export function changedChartValues({ before, after }: Change, remaining: readonly Difference[]): ChangedValue[] {
  if (!asOwner(before)?.unrenderedReleases.length || !asOwner(after)?.unrenderedReleases.length) return [];
  return remaining.flatMap((field) =>
    leafDifferences(field.was, field.is, field.path).flatMap((leaf) => {
      const start = leaf.path.findIndex((step) => ['values', 'valuesObject'].includes(step));
      return start < 0 ? [] : [{ ...leaf, path: leaf.path.slice(start + 1), field }];
    }),
  );
}

function leafDifferences(before: unknown, after: unknown, path: Path): Difference[] {
  if (isDeepEqual(before, after)) return [];
  const [previous, next] = [before, after].map((value) =>
    Array.isArray(value) && value.some(isMap) ? { ...value } : value,
  );
  if (!isMap(previous) && !isMap(next)) return [{ path, was: before, is: after }];
  return unionOfKeys(asMap(previous), asMap(next)).flatMap((key) =>
    leafDifferences(at(previous, key), at(next, key), [...path, key]),
  );
}
