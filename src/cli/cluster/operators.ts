/*
 * Finds the Deployments of operators in a cluster, and checks that the NetworkPolicies of this library admit them.
 */

import { groupOfVersion } from './lists';
import { OPERATOR_CATALOGUE } from '../../catalogue/operators';
import { KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { asMaps, at, Fields } from '../../core/manifests/value';
import { CatalogueEntry } from '../../operators/vendor/entry';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL, NAME_LABEL } from '../../render/builtin/names';
import { Inventory } from '../../support/model/read/inventory';
import { selectorMatches, toLabels } from '../../support/model/read/selectors';
import { podSpecOf } from '../../support/model/read/workload';

const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name';

export function findOperatorOfGroup(group: string): CatalogueEntry | undefined {
  return OPERATOR_CATALOGUE.find(({ crdNames }) => crdNames.some((name) => name.replace(/^[^.]*\./, '') === group));
}

/** Returns the last two segments of an image's repository, which a mirror keeps: `jetstack/cert-manager-controller`. */
function repositorySuffix(image: unknown): string {
  return String(image)
    .replace(/@.*|:[^/]*$/g, '')
    .split('/')
    .slice(-2)
    .join('/');
}

export function findVersionedImage(
  { versionedImages = [] }: CatalogueEntry,
  deployment: KubeObject,
): string | undefined {
  const images = asMaps(podSpecOf(deployment).containers).map(({ image }) => String(image));
  return images.find((image) => versionedImages.map(repositorySuffix).includes(repositorySuffix(image)));
}

/**
 * Whether a Deployment runs the operator. Owned Deployments are excluded, because those that the operator creates may
 * have its image, unless the owner is OpenShift's Operator Lifecycle Manager.
 */
export function isController(operator: CatalogueEntry, deployment: KubeObject): boolean {
  if (asMaps(deployment.metadata.ownerReferences).some(({ kind }) => kind !== 'ClusterServiceVersion')) return false;
  return (
    operator.controllers.some(({ name }) => name === objectNameOf(deployment).name) ||
    labelOf(deployment, NAME_LABEL) === operator.name ||
    findVersionedImage(operator, deployment) !== undefined
  );
}

function watchesNamespace({ watch }: CatalogueEntry, deployment: KubeObject, namespace: string): boolean {
  const variables = asMaps(podSpecOf(deployment).containers).flatMap(({ env }) => asMaps(env));
  const variable = variables.find(({ name }) => name === (watch?.variable ?? 'WATCH_NAMESPACE'));
  if (at(variable, 'valueFrom', 'fieldRef', 'fieldPath') === 'metadata.namespace') {
    return namespaceOf(deployment) === namespace;
  }
  const names = String(variable?.value ?? '')
    .split(/[\s,]+/)
    .filter(Boolean);
  return names.length === 0 || names.includes('*') || names.includes(namespace);
}

/** Returns the Deployments of an operator that watch a namespace. */
export function findControllers(
  operator: CatalogueEntry,
  deployments: readonly KubeObject[],
  namespace: string,
): KubeObject[] {
  return deployments.filter((one) => isController(operator, one) && watchesNamespace(operator, one, namespace));
}

/** A NetworkPolicy that keeps an operator from the pods that it manages. */
export interface RefusedOperator {
  readonly policy: KubeObject;
  /** It continues a sentence that begins with the policy. */
  readonly text: string;
  readonly fix: string;
}

const policiesByNamespace = memoize((inventory: Inventory) =>
  groupByKeys(inventory.ofKind('networking.k8s.io/NetworkPolicy'), (policy) => [namespaceOf(policy)]),
);

/** Returns the NetworkPolicy of a custom resource's construct that is meant to admit its operator, but does not. */
export function findRefusedOperator(
  resource: KubeObject,
  inventory: Inventory,
  deployments: readonly KubeObject[],
): RefusedOperator | undefined {
  const operator = findOperatorOfGroup(groupOfVersion(resource.apiVersion));
  const connectsToPods = operator?.ports.some((port) => port.from === 'operator' && !port.deployments);
  if (!operator || !connectsToPods || !isLibraryObject(resource)) return undefined;
  const controllers = findControllers(operator, deployments, namespaceOf(resource));
  if (controllers.length === 0) return undefined;
  const policies = policiesByNamespace(inventory).get(namespaceOf(resource)) ?? [];
  const isOwn = (policy: KubeObject) =>
    isLibraryObject(policy) &&
    [NAME_LABEL, INSTANCE_LABEL].every((label) => labelOf(policy, label) === labelOf(resource, label));
  for (const policy of policies.filter(isOwn)) {
    const labels = toLabels(at(policy, 'spec', 'podSelector', 'matchLabels'));
    const rules = policies
      .filter((other) => other === policy || selectorMatches(other.spec?.podSelector ?? {}, labels))
      .flatMap(({ spec }) => asMaps(spec?.ingress));
    for (const wanted of asMaps(policy.spec?.ingress)) {
      // in the policies of a construct, only the operator is selected by a namespace and by labels
      const peers = asMaps(wanted.from).filter(
        ({ namespaceSelector, podSelector }) => namespaceSelector && podSelector,
      );
      const isAdmitted = (controller: KubeObject) =>
        rules.some((rule) => coversPorts(rule, wanted) && admits(rule, controller, namespaceOf(policy)));
      if (peers.length > 0 && !controllers.some(isAdmitted)) {
        return { policy, ...describeRefusal(operator, controllers[0], peers[0]) };
      }
    }
  }
  return undefined;
}

function coversPorts(rule: Fields, wanted: Fields): boolean {
  const [open, needed] = [rule, wanted].map(({ ports }) => asMaps(ports));
  const isOpen = ({ port }: Fields) =>
    open.some((one) => one.port === undefined || (port >= one.port && port <= (one.endPort ?? one.port)));
  return open.length === 0 || (needed.length > 0 && needed.every(isOpen));
}

/** Addresses and the labels of namespaces are not known, so a peer with such a condition is assumed to match. */
function admits({ from }: Fields, controller: KubeObject, policyNamespace: string): boolean {
  const matches = ({ ipBlock, namespaceSelector, podSelector = {} }: Fields) =>
    ipBlock !== undefined ||
    ((namespaceSelector
      ? maySelectNamespace(namespaceSelector, controller)
      : namespaceOf(controller) === policyNamespace) &&
      selectorMatches(podSelector, toLabels(at(controller, 'spec', 'template', 'metadata', 'labels'))));
  return asMaps(from).length === 0 || asMaps(from).some(matches);
}

function maySelectNamespace(selector: Fields, controller: KubeObject): boolean {
  return [undefined, namespaceOf(controller)].includes(at(selector, 'matchLabels', NAMESPACE_NAME_LABEL));
}

function describeRefusal({ name, constructName }: CatalogueEntry, controller: KubeObject, peer: Fields) {
  const namespace = namespaceOf(controller);
  if (!maySelectNamespace(peer.namespaceSelector, controller)) {
    return {
      text: `admits ${name} from ${peer.namespaceSelector.matchLabels[NAMESPACE_NAME_LABEL]}, but it runs in ${namespace}`,
      fix: `write namespaceName: '${namespace}' in ${constructName}.existing()`,
    };
  }
  const labels = Object.entries(toLabels(peer.podSelector.matchLabels)).map((label) => label.join('='));
  return {
    text: `admits ${name} by the label ${labels.join(', ')}, which its pods lack`,
    fix: `add that label to the pods of the Deployment ${namespace}/${objectNameOf(controller).name}`,
  };
}
