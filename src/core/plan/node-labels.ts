import { NodeSelectorRequirement, PodOptions } from './pod';

/** Whether the node affinity of pods permits a node with this label. */
export function affinityPermits(pod: PodOptions | undefined, key: string, value: string): boolean {
  return (pod?.nodeAffinity ?? []).every((requirement) => requirement.key !== key || isMetBy(requirement, value));
}

/** Returns the values to which the node selector or the node affinity limits a label, if they list any. */
export function findSelectedValues(pod: PodOptions | undefined, key: string): string[] | undefined {
  const selected = pod?.nodeSelector?.[key];
  const listed = pod?.nodeAffinity?.find((requirement) => requirement.key === key && requirement.operator === 'In');
  return (selected === undefined ? listed?.values : [selected])?.filter((value) => affinityPermits(pod, key, value));
}

/** Whether the value of a node's label meets a requirement. It is undefined if the node lacks the label. */
export function isMetBy({ operator, values = [] }: NodeSelectorRequirement, value: string | undefined): boolean {
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  switch (operator) {
    case 'In':
      return values.includes(value);
    case 'NotIn':
      return !values.includes(value);
    case 'Gt':
      return parseLabelNumber(value) > Number(values[0]);
    case 'Lt':
      return parseLabelNumber(value) < Number(values[0]);
    default:
      return operator === 'Exists';
  }
}

/** The scheduler compares only whole numbers. Any other value meets neither `Gt` nor `Lt`. */
function parseLabelNumber(value: string): number {
  return /^[-+]?\d+$/.test(value) ? Number(value) : NaN;
}
