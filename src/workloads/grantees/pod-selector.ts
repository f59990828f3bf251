import { LabelSelector, PodSelectorConfig } from 'cdk8s-plus-27';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';

/** Selects all pods of a job or processor, for the NetworkPolicies of its grants. */
export function jobPodSelector(system: string, name: string, namespaceName: string): PodSelectorConfig {
  const labels = { [NAME_LABEL]: system, [INSTANCE_LABEL]: name };
  return { labelSelector: LabelSelector.of({ labels }), namespaces: { names: [namespaceName] } };
}
