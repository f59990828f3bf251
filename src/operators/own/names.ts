import { IConstruct } from 'constructs';
import { ResolvedResource } from './definition';
import { formatSchemaValue } from './validate-value';
import { refuse } from '../../core/guarantees/message';

/*
 * These names must never change. docs/reference/identity.md has a copy of the list.
 *
 * Stored names:
 * - `<id>` is `operatorName`, or the construct's ID. A CRD is `<plural>.<group>`.
 * - The Deployment, its ServiceAccount and its Role are `<id>-controller`. In other namespaces, its permissions are
 *   `<ns>:<id>-controller`. Users get the ClusterRoles `<ns>:<id>:view`, `<ns>:<id>:edit` and `<ns>:<id>:admin`.
 * - The Lease for leader election is `<id>`.
 * - The webhooks have the Service `<id>-webhook`, the configurations `<ns>.<id>`, and the paths `/convert`,
 *   `/validate-<group>-<version>-<kind>` and `/mutate-<group>-<version>-<kind>`.
 * - The ports are 8080 for metrics, 8081 for probes and 9443 for webhooks.
 */

/*
 * The names by which kubectl and the API server find kinds. They must be unique within a group, otherwise the later
 * definition is never established: k8s.io/apiextensions-apiserver v0.36.3, pkg/controller/status/naming_controller.go.
 * kubectl searches all groups for short names, and categories before short names: k8s.io/client-go v0.34.4,
 * restmapper/shortcut.go; k8s.io/cli-runtime v0.34.4, pkg/resource/builder.go.
 */

/** Returns a name that both kinds have, formatted for a message. */
export function findNameConflict(one: ResolvedResource, other: ResolvedResource): string | undefined {
  const resourceNames = ({ plural, singular, shortNames }: ResolvedResource) => [plural, singular, ...shortNames];
  const kinds = ({ kind, listKind }: ResolvedResource) => [kind, listKind];
  const conflictInGroup =
    one.group === other.group
      ? (findCommon(resourceNames(one), resourceNames(other)) ?? findCommon(kinds(one), kinds(other)))
      : undefined;
  if (conflictInGroup !== undefined) return formatSchemaValue(conflictInGroup);
  const shortName =
    findCommon(one.shortNames, [...other.shortNames, ...other.categories]) ??
    findCommon(one.categories, other.shortNames);
  return shortName === undefined ? undefined : `the short name ${formatSchemaValue(shortName)}`;
}

function findCommon(names: string[], others: string[]): string | undefined {
  return names.find((name) => others.includes(name));
}

/** The custom resources of all operators in an app, which stands for one Kubernetes cluster. */
const resourcesByApp = new WeakMap<IConstruct, { readonly path: string; readonly resource: ResolvedResource }[]>();

/**
 * Registers the names of an operator's custom resources.
 * @throws if another operator in the app already uses one of the names
 */
export function registerResourceNames(scope: IConstruct, resources: ResolvedResource[]): void {
  const { path, root } = scope.node;
  const others = resourcesByApp.get(root) ?? [];
  for (const resource of resources) {
    for (const other of others) {
      const name = findNameConflict(resource, other.resource);
      if (name !== undefined) {
        const [ownKind, otherKind] = [resource, other.resource].map(({ kind, group }) => `${kind}.${group}`);
        refuse({
          path,
          what: `names of ${ownKind}`,
          got: `${name}, which ${otherKind} of ${other.path} has`,
          expected: 'unique names',
          change: 'rename it in one of them',
        });
      }
    }
  }
  resourcesByApp.set(root, [...others, ...resources.map((resource) => ({ path, resource }))]);
}
