import { RuleDefinition } from './rule-definition';
import { at } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';

const ADDRESSES = ['clusterIP', 'clusterIPs', 'ipFamilies'];

export const SERVICE_ADDRESS: RuleDefinition = {
  id: 'change/service-address',
  class: ChangeClass.FORBIDDEN,
  proves: 'A Service keeps its address, and a headless Service stays headless.',
  source:
    'Kubernetes, pkg/apis/core/validation/validation.go, ValidateServiceUpdate: ' +
    'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go ("may not change once set")',
  judge: ({ kind, before, after }, open) => {
    if (kind !== 'Service' || !before || !after) return [];
    const both = (field: string, value: string) =>
      [before, after].every((service) => at(service, 'spec', field) === value);
    // a Service of type ExternalName has no address, so it gets a new one when the type changes
    if ([before, after].some((service) => at(service, 'spec', 'type') === 'ExternalName')) return [];
    const fields = [
      ...(both('clusterIP', 'None') ? [] : ADDRESSES),
      ...(both('type', 'LoadBalancer') ? ['loadBalancerClass'] : []),
    ];
    const todo =
      'keep it; to get another address, delete the old Service before the new one is applied, at a time when its clients can do without it';
    return fields
      .flatMap((field) => under(open, ['spec', field]))
      .filter(changes)
      .map((field) => ({ ...field, todo }));
  },
};

/**
 * The API server keeps values that were removed from the manifest. That matters only if the value was `None`. A value that was added differs
 * from the assigned one.
 */
function changes({ was, is, path }: { was?: unknown; is?: unknown; path: readonly string[] }): boolean {
  switch (path[1]) {
    case 'clusterIP':
      return is === undefined || is === '' ? was === 'None' : true;
    case 'loadBalancerClass':
      return true;
    default:
      return first(was) !== undefined && first(is) !== undefined && first(was) !== first(is);
  }
}

/** Only the first value is fixed. Further address families and addresses may be added or removed. */
function first(list: unknown): unknown {
  return Array.isArray(list) ? list[0] : undefined;
}
