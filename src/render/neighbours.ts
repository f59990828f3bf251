import { IConstruct } from 'constructs';
import { Renderer } from './renderer';
import { warn } from '../core/guarantees/message';
import { acceptsRisk, refuseUnlessAccepted } from '../core/guarantees/named-violations';
import { Rule } from '../core/guarantees/rule';
import { memoize } from '../core/manifests/lookups';
import { WorkloadPlan } from '../core/plan';

/** An app's workloads that store data, and its existing servers with `admin`, by namespace. */
const dataSystemsOfApp = memoize<Map<string, IConstruct[]>, IConstruct>(() => new Map());

const developmentClusters = new WeakSet<IConstruct>();

/** Records that a cluster comes from `development()`, and returns it. */
export function markAsDevelopment<Cluster extends IConstruct>(cluster: Cluster): Cluster {
  developmentClusters.add(cluster);
  return cluster;
}

/** Records a workload if it stores data. */
export function registerDataSystem(scope: IConstruct, { groups, namespaceName }: WorkloadPlan): void {
  if (groups.some(({ holdsState }) => holdsState)) registerAdminSecrets(scope, namespaceName);
}

/** Records a construct whose namespace has the Secrets of a data system's administrator. */
export function registerAdminSecrets(scope: IConstruct, namespaceName: string): void {
  const systems = dataSystemsOfApp(scope.node.root);
  systems.set(namespaceName, [...(systems.get(namespaceName) ?? []), scope]);
}

/**
 * Refuses a workload whose pods may delete any pod of their namespace, if the app has a data system there. Clusters for
 * development only cause a warning.
 */
export function checkNeighbours(
  scope: IConstruct,
  { components, namespaceName }: WorkloadPlan,
  { podCreator }: Renderer,
): void {
  const deletingComponent = components.find(({ permissions = [] }) =>
    permissions.some(
      ({ resource, verbs, resourceNames }) =>
        resource === 'pods' && verbs.includes('delete') && resourceNames === undefined,
    ),
  );
  const deleter = podCreator ?? deletingComponent?.name;
  if (deleter === undefined) return;
  const { path, root } = scope.node;
  const others = (dataSystemsOfApp(root).get(namespaceName) ?? []).filter((other) => other !== scope);
  if (others.length === 0) return;
  const problem = {
    path,
    what: 'namespace',
    problem: `its ${deleter} may delete any pod and mount any Secret in ${namespaceName}, including those of ${others.map(({ node }) => node.path).join(', ')}, because Kubernetes can't limit these RBAC permissions to its own pods`,
    change: 'move it to a chart with another namespace, and write secretSync on the clusters that it uses',
  };
  if (others.some((other) => !developmentClusters.has(other))) {
    refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, 'namespace', problem);
  } else if (!acceptsRisk(Rule.SECURITY_LEAST_PRIVILEGE, scope, 'namespace')) {
    warn('namespace/pod-deletion', problem);
  }
}
