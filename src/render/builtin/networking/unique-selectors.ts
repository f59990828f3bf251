import { needsHeadlessService } from './service';
import { warn } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../core/plan';
import { sortedJson } from '../content-hash';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE, NAME_LABEL, selectorLabels } from '../names';

type Selector = Record<string, string>;

/**
 * Returns the Services for clients with selectors that differ from each other and from those of the headless Services,
 * if the platform demands that. They only use labels that the pods have anyway, so they select the same pods, and no
 * pod restarts.
 */
export function withUniqueSelectors(path: string, plan: WorkloadPlan, services: k8s.Service[]): k8s.Service[] {
  if (!plan.site.admission?.uniqueSelectors) return services;
  const taken = plan.components.filter(needsHeadlessService).map(({ name }) => sortedJson(selectorLabels(plan, name)));
  return services.map((service): k8s.Service => {
    const unusedSelector = equivalentSelectors(service.spec.selector!).find((one) => !taken.includes(sortedJson(one)));
    if (unusedSelector === undefined) {
      const problem = 'too many Services select the same pods, and the platform rejects equal selectors';
      warn('platform/equal-selectors', {
        path,
        what: `Service ${service.metadata!.name}`,
        problem,
        change: "exclude the namespace from the platform's safeguards",
      });
      return service;
    }
    taken.push(sortedJson(unusedSelector));
    return { ...service, spec: { ...service.spec, selector: unusedSelector } };
  });
}

/**
 * Returns different selectors for the same pods. The instance and the component identify the pods among those of this
 * library, because the names of their objects consist of both.
 */
function equivalentSelectors(original: Selector): Selector[] {
  const managed: Selector = { ...original, [MANAGED_BY_LABEL]: MANAGED_BY_VALUE };
  const { [NAME_LABEL]: _, ...withoutSystemName } = managed;
  return [original, managed, withoutSystemName];
}
