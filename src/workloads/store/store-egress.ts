import type * as k8s from '../../core/manifests/k8s';
import { PlainObject } from '../../core/manifests/write/plain-object';
import { ObjectStoreRequest } from '../../core/plan';
import { Platform } from '../../core/platform/platform';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { contentHash } from '../../render/builtin/content-hash';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE } from '../../render/builtin/names';
import { egressToDns, egressToStores } from '../../render/builtin/networking/egress/rules';
import { Grantee } from '../grantees/grantee';
import { toKubeLabelSelector } from '../grantees/label-selector';

/**
 * Allows granted pods to connect to a store and to the service of its cloud identity, if their platform asks for egress
 * rules.
 */
export function allowEgressToStore(grantee: Grantee, store: ObjectStoreRequest): void {
  const { construct, chart, namespaceName } = grantee;
  const declared = Platform._appliedTo(construct)?._toSite().egress;
  if (!declared || namespaceName === undefined) return;
  const egress = withResolvedTokens(construct, declared);
  const spec: k8s.NetworkPolicy['spec'] = {
    egress: [egressToDns(egress), ...egressToStores(egress, namespaceName, [store])],
    podSelector: toKubeLabelSelector(grantee.peer().toPodSelector()!.toPodSelectorConfig()),
    policyTypes: ['Egress'],
  };
  // Stores with the same endpoint share a policy.
  const name = `egress-to-bucket-${contentHash(spec, 8)}`;
  const id = `NetworkPolicy-${name}-in-${namespaceName}`;
  if (chart.node.tryFindChild(id)) return;
  new PlainObject(chart, id, {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: namespaceName, labels: { [MANAGED_BY_LABEL]: MANAGED_BY_VALUE } },
    spec,
  } satisfies k8s.NetworkPolicy);
}
