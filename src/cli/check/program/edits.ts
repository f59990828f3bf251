/*
 * Compares the recorded calls of a construct.
 */

import { stringifyJson } from '../../../core/manifests/json-text';
import { groupByKeys } from '../../../core/manifests/lookups';
import { FACTORY, isCodeList, Props, PropValue, RecordedCall } from '../../../core/manifests/program-record';
import { at, isDeepEqual, unionOfKeys } from '../../../core/manifests/value';

/** A change of the program: of a prop, or the addition or removal of a call. */
export interface Edit {
  /** The class and the path: `DataCluster shop/events`. */
  readonly construct: string;
  /** Empty for the constructor. */
  readonly methods: readonly string[];
  /** The path of the prop. Empty if the whole call was added or removed; the values are then its props. */
  readonly prop: readonly string[];
  /** Undefined if it was absent. */
  readonly was?: PropValue;
  /** Undefined if it is absent. */
  readonly is?: PropValue;
}

/** Returns the edits of a construct. The calls on an added or removed part, such as a topic, are no further edits. */
export function findEdits(construct: string, before: readonly RecordedCall[], after: readonly RecordedCall[]): Edit[] {
  const [previous, next] = [before, after].map((calls) => groupByKeys(calls, ({ methods }) => [methodsKey(methods)]));
  const isWithinEdit = (methods: readonly string[]) =>
    methods.map((_, i) => methodsKey(methods.slice(0, i))).some((key) => previous.has(key) !== next.has(key));
  return [...new Set([...previous.keys(), ...next.keys()])].flatMap((key) => {
    const [was, is] = [previous.get(key) ?? [], next.get(key) ?? []];
    const { methods = [] } = was[0] ?? is[0];
    if (isWithinEdit(methods)) return [];
    // a call may be repeated with other options
    const [removed, added] = [propsOnlyIn(was, is), propsOnlyIn(is, was)];
    return (removed.length > added.length ? removed : added)
      .flatMap((_, i) => diffProps(removed[i], added[i], []))
      .map((edit) => ({ construct, methods, ...edit }));
  });
}

export function methodsKey(methods: readonly string[] = []): string {
  return methods.join('\n');
}

function propsOnlyIn(calls: readonly RecordedCall[], others: readonly RecordedCall[]): Props[] {
  const known = new Set(others.map(({ props = {} }) => stringifyJson(props)));
  return calls.map(({ props = {} }) => props).filter((props) => !known.has(stringifyJson(props)));
}

/** A struct or map that is added or removed is followed down while it has only one prop, which it then names. */
function diffProps(
  was: PropValue | undefined,
  is: PropValue | undefined,
  prop: readonly string[],
): Pick<Edit, 'is' | 'prop' | 'was'>[] {
  if (isDeepEqual(was, is)) return [];
  const isCall = prop.length === 0;
  const only = was && is ? undefined : (was ?? is);
  const hasOneProp = !isCall && isProps(only) && Object.keys(only).length === 1 && !(FACTORY in only);
  const isComparable = isProps(was) && isProps(is) && (isCall || was[FACTORY] === is[FACTORY]);
  if (!isComparable && !hasOneProp) return [{ prop, was, is }];
  const keys = unionOfKeys(isProps(was) ? was : {}, isProps(is) ? is : {});
  return keys.flatMap((key) => diffProps(at(was, key), at(is, key), [...prop, key]));
}

export function isProps(value: PropValue | undefined): value is Props {
  return typeof value === 'object' && !isCodeList(value);
}
