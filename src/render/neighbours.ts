import { IConstruct } from 'constructs';
import { Problem } from '../core/guarantees/message';
import { memoize } from '../core/manifests/lookups';
import { WorkloadPlan } from '../core/plan';

/** The paths of an app's workloads that store data, by namespace. */
const dataSystemsOfApp = memoize<Map<string, string[]>, IConstruct>(() => new Map());

/** Records a workload if it stores data. */
export function registerDataSystem(scope: IConstruct, { groups, namespaceName }: WorkloadPlan): void {
  if (!groups.some(({ holdsState }) => holdsState)) return;
  const systems = dataSystemsOfApp(scope.node.root);
  systems.set(namespaceName, [...(systems.get(namespaceName) ?? []), scope.node.path]);
}

/**
 * Returns a warning if pods of the workload may delete any pod of their namespace, and the app has a data system there.
 */
export function findPodDeletionRisk(
  scope: IConstruct,
  { components, namespaceName }: WorkloadPlan,
): Problem | undefined {
  const deletingComponent = components.find(({ permissions = [] }) =>
    permissions.some(
      ({ resource, verbs, resourceNames }) =>
        resource === 'pods' && verbs.includes('delete') && resourceNames === undefined,
    ),
  );
  if (deletingComponent === undefined) return undefined;
  const { path, root } = scope.node;
  const others = (dataSystemsOfApp(root).get(namespaceName) ?? []).filter((other) => other !== path);
  if (others.length === 0) return undefined;
  return {
    path,
    what: 'namespace',
    problem: `its ${deletingComponent.name} may delete any pod in ${namespaceName}, including those of ${others.join(', ')}, because Kubernetes can't limit that RBAC permission to its own pods`,
    change: 'move it to a chart with another namespace. A cluster that it uses then needs secretSync',
  };
}
