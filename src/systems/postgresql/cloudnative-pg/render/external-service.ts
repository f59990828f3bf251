import { clusterLabels } from './names';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { exposedServices } from '../../../../render/builtin/networking/exposed-service';

/**
 * Renders the Service for external clients, with the selector of the operator's `<cluster>-rw`. It is not in
 * `managed.services`, because the operator never removes an annotation, such as that of a private address.
 */
export function externalServices(plan: WorkloadPlan): k8s.Service[] {
  const selector = { ...clusterLabels(plan), 'cnpg.io/instanceRole': 'primary' };
  return exposedServices(plan).map((service): k8s.Service => ({
    ...service,
    spec: { ...service.spec, selector },
  }));
}
