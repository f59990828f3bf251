import { NodeRequirementPlan, PodPlan } from './pod';

/** Whether the node affinity of pods permits a node with this label. */
export function affinityPermits(pod: PodPlan | undefined, key: string, value: string): boolean {
  return (pod?.nodeAffinity ?? []).every((requirement) => requirement.key !== key || isMetBy(requirement, value));
}

/** Returns the values to which the node selector or the node affinity limits a label, if they list any. */
export function findSelectedValues(pod: PodPlan | undefined, key: string): string[] | undefined {
  const selected = pod?.nodeSelector?.[key];
  const listed = pod?.nodeAffinity?.find((requirement) => requirement.key === key && requirement.operator === 'In');
  return (selected === undefined ? listed?.values : [selected])?.filter((value) => affinityPermits(pod, key, value));
}

function isMetBy({ operator, values = [] }: NodeRequirementPlan, value: string): boolean {
  switch (operator) {
    case 'In':
      return values.includes(value);
    case 'NotIn':
      return !values.includes(value);
    case 'Gt':
      return Number(value) > Number(values[0]);
    case 'Lt':
      return Number(value) < Number(values[0]);
    default:
      return operator === 'Exists';
  }
}
