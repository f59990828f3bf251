import { Difference } from './difference';
import { keysAbove, pathKey } from './path';
import { Judgement } from './rules/rule-definition';

/** The judgements of one rule that match a difference, and the remaining differences for other rules. */
export interface Assigned {
  readonly used: Judgement[];
  readonly left: Difference[];
}

/** Assigns each difference to the first judgement at its path or above. The definition of a custom resource may have thousands of both. */
export function assign(judgements: Judgement[], open: Difference[]): Assigned {
  if (judgements.length === 0) return { used: [], left: open };
  const places = new Map<string, number>();
  judgements.forEach(({ path }, i) => {
    if (!places.has(pathKey(path))) places.set(pathKey(path), i);
  });
  const used = new Set<number>();
  const left = open.filter(({ path }) => {
    const first = Math.min(...keysAbove(path).map((key) => places.get(key) ?? Infinity));
    if (first < Infinity) used.add(first);
    return first === Infinity;
  });
  return { used: judgements.filter((_, i) => used.has(i)), left };
}
