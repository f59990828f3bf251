import { ApiObject, App } from 'cdk8s';
import { IConstruct } from 'constructs';
import type * as k8s from '../../src/core/manifests/k8s';
import { KubeObject, labelOf } from '../../src/core/manifests/kube-object';
import { BUILTIN_RENDERER } from '../../src/render/builtin/builtin-renderer';
import { COMPONENT_LABEL } from '../../src/render/builtin/names';
import { PlannedWorkload } from '../../src/render/planned-workload';

export interface Permission {
  readonly verb: string;
  readonly resource: string;
  readonly scope: 'named' | 'namespace' | 'cluster';
}

export interface Account {
  /** The system, with its operator if it has one. */
  readonly system: string;
  readonly component: string;
  readonly permissions: Permission[];
}

/** Returns the ServiceAccounts of all clusters, processors and jobs, with the permissions that are bound to them. */
export function serviceAccounts(app: App): Account[] {
  const rbac = manifests(app, /Role(Binding)?$/);
  return app.node
    .findAll()
    .filter(PlannedWorkload.findFor)
    .flatMap((workload) =>
      manifests(workload, /^ServiceAccount$/).map((account) => ({
        system: systemName(PlannedWorkload.findFor(workload)!),
        component: labelOf(account, COMPONENT_LABEL) ?? account.metadata.name,
        permissions: boundPermissions(account, rbac),
      })),
    );
}

function systemName({ plan, mechanism }: PlannedWorkload): string {
  return mechanism.name === BUILTIN_RENDERER.name
    ? plan.system
    : `${plan.system} on ${mechanism.name.replace(/ v?\d\S*$/, '')}`;
}

function manifests(scope: IConstruct, kinds: RegExp): KubeObject[] {
  return scope.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter(({ kind }) => kinds.test(kind))
    .map((object) => object.toJson());
}

function boundPermissions({ metadata: account }: KubeObject, rbac: KubeObject[]): Permission[] {
  const isAccount = ({ name, namespace }: k8s.ObjectMeta) => name === account.name && namespace === account.namespace;
  return rbac
    .filter(({ subjects }) => subjects?.some(isAccount))
    .flatMap(({ roleRef, metadata: { namespace } }) => {
      const role = rbac.find(
        ({ kind, metadata }) =>
          kind === roleRef.kind && metadata.name === roleRef.name && (metadata.namespace ?? namespace) === namespace,
      );
      if (!role) throw new Error(`${account.name} is bound to ${roleRef.name}, which is not in the manifests.`);
      const reach = namespace === undefined ? 'cluster' : 'namespace';
      return role.rules.flatMap(({ resources = [], verbs, resourceNames }: k8s.PolicyRule) => {
        const scope = resourceNames?.length ? 'named' : reach;
        return resources.flatMap((resource) => verbs.map((verb) => ({ verb, resource, scope })));
      });
    });
}
