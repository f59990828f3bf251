import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { readServiceAccountNames } from './store-identity';
import { Risk } from '../../core/guarantees/risk';
import { addValidation } from '../../core/guarantees/validation';
import type * as k8s from '../../core/manifests/k8s';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { containersOfPod } from '../../core/manifests/pod-specs';
import { oncePerSynthesis } from '../../core/manifests/write/single-validation';
import { ObjectStoreKind } from '../../core/plan';
import { Grantee } from '../grantees/grantee';
import { belongsToLibrary, CallSite, isHelmTest } from '../grantees/grantees';
import { changePodTemplates, KINDS_WITHOUT_PODS, objectNamespace } from '../grantees/pod-templates';
import { refuseUnlessGrantAccepts } from '../grantees/store-risks';

/* A cloud gives the identity of a ServiceAccount to all containers of all pods that use it. */

/** The grant of a store without keys. */
interface IdentityGrant {
  readonly call: CallSite;
  readonly grantee: Grantee;
  readonly kind: ObjectStoreKind;
  /** Undefined if the grant is for the whole workload. */
  readonly containerNames?: string[];
  readonly risks: Risk[];
}

/**
 * The annotation of a pod with the containers that get no token. GKE has none, because its metadata server answers
 * the whole pod.
 * @see https://github.com/aws/amazon-eks-pod-identity-webhook#eks-walkthrough
 * @see https://learn.microsoft.com/azure/aks/workload-identity-overview#pod-annotations
 */
const SKIP_ANNOTATIONS: Partial<Record<ObjectStoreKind, { readonly key: string; readonly separator: string }>> = {
  [ObjectStoreKind.S3]: { key: 'eks.amazonaws.com/skip-containers', separator: ',' },
  [ObjectStoreKind.ABFS]: { key: 'azure.workload.identity/skip-containers', separator: ';' },
};

/** The grants of each object of an app. */
const grantsOfApp = memoize((app: IConstruct) => {
  const grantsByObject = new Map<ApiObject, IdentityGrant[]>();
  addValidation(
    app,
    oncePerSynthesis(() => {
      for (const grants of grantsByObject.values()) checkContainers(grants);
      checkAccountsAreNotShared(app, grantsByObject);
    }),
  );
  return grantsByObject;
});

/** Keeps the identity of a grant from other containers and workloads. A job of this library states its own. */
export function limitIdentity(grant: IdentityGrant): void {
  const { object } = grant.grantee;
  if (!object) return;
  const grantsByObject = grantsOfApp(object.node.root);
  const grants = grantsByObject.get(object) ?? [];
  if (grants.length === 0) changePodTemplates(object, (pod) => skipUngrantedContainers(pod, grants));
  grants.push(grant);
  grantsByObject.set(object, grants);
}

function isGranted(container: string, cloud: ObjectStoreKind, grants: IdentityGrant[]): boolean {
  return grants.some(({ kind, containerNames }) => kind === cloud && (containerNames?.includes(container) ?? true));
}

function skipUngrantedContainers(pod: k8s.PodTemplateSpec, grants: IdentityGrant[]): void {
  const names = containersOfPod(pod.spec).map(({ name }) => name);
  for (const cloud of new Set(grants.map(({ kind }) => kind))) {
    const annotation = SKIP_ANNOTATIONS[cloud];
    const ungranted = names.filter((name) => !isGranted(name, cloud, grants));
    if (!annotation || ungranted.length === 0) continue;
    const { key, separator } = annotation;
    const annotations = pod.metadata?.annotations;
    const skipped = new Set([...(annotations?.[key]?.split(separator) ?? []), ...ungranted]);
    pod.metadata = { ...pod.metadata, annotations: { ...annotations, [key]: [...skipped].join(separator) } };
  }
}

/** Refuses a grant for some containers of a workload if its cloud can't skip the others. */
function checkContainers(grants: IdentityGrant[]): void {
  for (const { call, grantee, kind, risks } of grants.filter((grant) => !SKIP_ANNOTATIONS[grant.kind])) {
    const other = grantee.containers().find(({ name }) => !isGranted(name, kind, grants));
    if (!other) continue;
    refuseUnlessGrantAccepts(risks, 'containers', {
      ...call,
      problem: `its container ${other.name} has no grant, but GKE gives the identity to all containers of a pod`,
      change: 'remove containers, or move that container to another workload',
    });
  }
}

/** Refuses a grant to a workload whose ServiceAccount is also that of a workload without such a grant. */
function checkAccountsAreNotShared(app: IConstruct, grantsByObject: Map<ApiObject, IdentityGrant[]>): void {
  const namespaces = new Set([...grantsByObject.keys()].map(objectNamespace));
  const ungranted = app.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => namespaces.has(objectNamespace(object)) && !KINDS_WITHOUT_PODS.includes(object.kind))
    .filter((object) => !grantsByObject.has(object) && !belongsToLibrary(object) && !isHelmTest(object.toJson()));
  const ungrantedByAccount = groupByKeys(ungranted, listAccounts);
  for (const [object, grants] of grantsByObject) {
    const account = listAccounts(object).find((name) => ungrantedByAccount.has(name));
    if (account === undefined) continue;
    const [other] = ungrantedByAccount.get(account)!;
    for (const { call, risks } of grants) {
      refuseUnlessGrantAccepts(risks, 'serviceAccount', {
        ...call,
        problem: `${other.kind} ${other.name} has no grant, but gets the identity through the same ServiceAccount ${account}`,
        change: 'give one of them another ServiceAccount, or give both the grant',
      });
    }
  }
}

/** Returns the ServiceAccounts of an object's pods, as `<namespace>/<name>`. */
export function listAccounts(object: ApiObject): string[] {
  return readServiceAccountNames(object).map((name) => `${objectNamespace(object)}/${name}`);
}
