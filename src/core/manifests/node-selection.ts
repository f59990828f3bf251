/* Reads the nodes that the spec of a pod selects. */
import { asMap, asMaps, at, Fields, scalarText } from './value';

type KeyTest = (key: unknown) => boolean;

/**
 * Returns the values that a node selector and a required node affinity permit for a label, or undefined if they list
 * none.
 */
export function permittedLabelValues(spec: Fields, isKey: KeyTest): string[] | undefined {
  const selected = Object.entries(asMap(spec.nodeSelector)).find(([key]) => isKey(key));
  if (selected) return [scalarText(selected[1]) ?? ''];
  const terms = requiredTerms(spec).map((term) => {
    const [first, ...others] = listedValues(term, 'In', isKey);
    const excluded = listedValues(term, 'NotIn', isKey).flat();
    const permitted = first?.filter(
      (value) => others.every((list) => list.includes(value)) && !excluded.includes(value),
    );
    // Lists without a common value may be those of different labels.
    return permitted?.length ? permitted : first;
  });
  return terms.length === 0 || terms.some((values) => !values) ? undefined : [...new Set(terms.flat())];
}

/** Returns the values of a label that a term of the required node affinity excludes by `NotIn`. */
export function excludedLabelValues(spec: Fields, isKey: KeyTest): string[] {
  return requiredTerms(spec).flatMap((term) => listedValues(term, 'NotIn', isKey).flat());
}

function requiredTerms({ affinity }: Fields): Fields[] {
  return asMaps(at(affinity, 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms'));
}

/** Returns the values of each expression with this operator. */
function listedValues(term: Fields, operator: string, isKey: KeyTest): string[][] {
  return asMaps(term.matchExpressions)
    .filter((one) => isKey(one.key) && one.operator === operator && Array.isArray(one.values) && one.values.length > 0)
    .map(({ values }) => values.map((value: unknown) => scalarText(value) ?? ''));
}

/**
 * Whether a label selector matches these labels. A missing selector matches nothing, and an empty one matches
 * everything.
 */
export function selectsLabels(selector: Fields | undefined, podLabels: Record<string, string>): boolean {
  if (!selector) return false;
  const matches = Object.entries(selector.matchLabels ?? {}).every(([key, value]) => podLabels[key] === value);
  return (
    matches &&
    (selector.matchExpressions ?? []).every(({ key, operator, values = [] }: Fields) => {
      switch (operator) {
        case 'In':
          return key in podLabels && values.includes(podLabels[key]);
        case 'NotIn':
          return !(key in podLabels && values.includes(podLabels[key]));
        case 'Exists':
          return key in podLabels;
        case 'DoesNotExist':
          return !(key in podLabels);
        default:
          return false;
      }
    })
  );
}
