import { ChangeRule } from './rule-definition';
import { formatObjectName, objectNameOf } from '../../../core/manifests/kube-object';
import { formatShortList } from '../../../support/model/words';
import { asOwner } from '../../repository/delivery/owner';
import { dependentResources, dropsCrds, operatorReleases } from '../delivery/operator-crds';
import { ChangeClass } from '../risk/change-class';

export const CHART_CRDS: ChangeRule = {
  id: 'change/chart-crds',
  class: ChangeClass.IN_PLACE,
  proves:
    "If an operator's chart that is not rendered is uninstalled or loses its CRDs, while the input has data systems of that operator, the change is reported as not judged, with a warning.",
  source:
    'Kubernetes, Custom resource definitions: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#delete-a-customresourcedefinition; ' +
    'Helm, Custom Resource Definitions: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/',
  judge: ({ before, after }, remaining, diff) => {
    const [previous, next] = [asOwner(before), asOwner(after)];
    if (!previous || (after && !next)) return [];
    const resources = operatorReleases(previous)
      .filter((release) => dropsCrds(release, previous, next))
      .flatMap((release) => dependentResources(release, previous, diff));
    if (resources.length === 0) return [];
    const names = new Set(resources.map((resource) => formatObjectName(objectNameOf(resource))));
    const remedy =
      `unless the chart keeps its CRDs, they are deleted, and with them ${formatShortList([...names])} and their data: ` +
      'keep the release as it is, or add --pull, which shows what happens to the CRDs';
    return remaining.map((field) => ({ ...field, judged: false, remedy }));
  },
};
