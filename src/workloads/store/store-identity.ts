import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { formatMessage, refuse, warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import type * as k8s from '../../core/manifests/k8s';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { PlainObject } from '../../core/manifests/write/plain-object';
import { CloudIdentity } from '../../core/plan';
import { chartNamespace } from '../../core/props/construct';
import { isObjectName } from '../../core/props/object-name';
import { Grantee, GranteeContainer } from '../grantees/grantee';
import { CallSite } from '../grantees/grantees';
import { changePodTemplates } from '../grantees/pod-templates';

/*
 * Clouds bind an identity to a ServiceAccount. The pods of a granted workload keep their ServiceAccount. If that is
 * `default`, which all pods of a namespace share, they get a new one.
 */

/** Annotations that the ServiceAccounts of a workload need. */
interface AnnotationRequest {
  readonly call: CallSite;
  readonly grantee: Grantee;
  readonly annotations: Record<string, string>;
}

const DEFAULT_ACCOUNT = 'default';

/**
 * The requests of an app. They are applied when it is validated, because a ServiceAccount may be declared after the
 * grant.
 */
const annotationRequestsOfApp = memoize((app: IConstruct) => {
  const requests: AnnotationRequest[] = [];
  addValidation(app, () => annotateAccounts(app, requests));
  return requests;
});

/** The ServiceAccounts that grants have created in an app, as `<namespace>/<name>`. */
const createdAccountsOfApp = memoize<Set<string>, IConstruct>(() => new Set());

/**
 * Gives a workload the cloud identity of a store: an annotated ServiceAccount, and labels of its pods. For a job of
 * this library, it only checks that the job has this identity.
 * @param identity undefined if the cloud binds the identity to the ServiceAccount without an annotation
 */
export function grantCloudIdentity(
  call: CallSite,
  grantee: Grantee,
  containers: GranteeContainer[],
  { annotations = {}, podLabels }: CloudIdentity = {},
): void {
  const { object } = grantee;
  if (!object) {
    for (const container of containers) checkIdentityOfJob(call, container, annotations);
    return;
  }
  if (readServiceAccountNames(object).includes(DEFAULT_ACCOUNT)) addServiceAccount(grantee, object);
  if (podLabels) {
    changePodTemplates(object, (pod) => {
      pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, ...podLabels } };
    });
  }
  if (Object.keys(annotations).length > 0) {
    annotationRequestsOfApp(object.node.root).push({ call, grantee, annotations });
  }
}

/**
 * Checks that a job already has the store's identity. A grant can't add it, because the job's ServiceAccounts are
 * rendered from its plan, also with operators. The user must annotate an existing ServiceAccount.
 */
function checkIdentityOfJob(call: CallSite, container: GranteeContainer, annotations: Record<string, string>): void {
  const { identity, pod } = container.componentPlan!();
  if (pod?.existingServiceAccount !== undefined) return;
  for (const [key, value] of Object.entries(annotations)) {
    if (identity?.annotations?.[key] === value) continue;
    refuse({
      ...call,
      problem: `its pods lack the store's identity ${value}`,
      change: `write pods: { cloudIdentity: { annotations: { '${key}': '${value}' } } } in its props, and the same identity in its other stores`,
    });
  }
}

function readServiceAccountName({ serviceAccountName, serviceAccount }: k8s.PodSpec): string {
  return serviceAccountName || serviceAccount || DEFAULT_ACCOUNT;
}

export function readServiceAccountNames(object: ApiObject): string[] {
  return podTemplatesIn(object.toJson()).map(({ pod }) => readServiceAccountName(pod.spec));
}

/**
 * Gives pods with the default ServiceAccount a new one. It is named after the workload's user name, so a Job that gets
 * a new name with each release keeps it.
 */
function addServiceAccount({ chart, namespaceName, userName }: Grantee, object: ApiObject): void {
  const name = `${isObjectName(userName) ? userName : object.name}-bucket`;
  const created = createdAccountsOfApp(object.node.root);
  if (!created.has(`${namespaceName}/${name}`)) {
    created.add(`${namespaceName}/${name}`);
    new PlainObject(chart, `ServiceAccount-${name}-in-${namespaceName}`, {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name, namespace: namespaceName },
    } satisfies k8s.ServiceAccount);
  }
  changePodTemplates(object, ({ spec }) => {
    if (readServiceAccountName(spec) !== DEFAULT_ACCOUNT) return;
    spec.serviceAccountName = name;
    delete spec.serviceAccount;
  });
}

/** Annotates the ServiceAccounts, and returns the errors for those that have another identity. */
function annotateAccounts(app: IConstruct, requests: AnnotationRequest[]): string[] {
  const accounts = groupByKeys(
    app.node.findAll().filter((one): one is ApiObject => ApiObject.isApiObject(one) && one.kind === 'ServiceAccount'),
    (account) => [`${account.metadata.namespace ?? chartNamespace(account.chart)}/${account.name}`],
  );
  return requests.flatMap((request) => {
    const { call, grantee, annotations } = request;
    return readServiceAccountNames(grantee.object!).flatMap((name) => {
      const [account] = accounts.get(`${grantee.namespaceName}/${name}`) ?? [];
      if (account) return annotate(account, request);
      const pairs = Object.entries(annotations).map((pair) => pair.join('='));
      warn('identity/account-not-annotated', {
        ...call,
        problem: `its pods use the ServiceAccount ${name}, which this program doesn't declare`,
        change: `annotate that with ${pairs.join(' ')}, and remove the identity from the store`,
      });
      return [];
    });
  });
}

function annotate(account: ApiObject, { call, annotations }: AnnotationRequest): string[] {
  const present: Record<string, string> = account.toJson().metadata.annotations ?? {};
  return Object.entries(annotations).flatMap(([key, value]) => {
    if (present[key] === undefined) account.metadata.addAnnotation(key, value);
    if ((present[key] ?? value) === value) return [];
    return formatMessage({
      ...call,
      problem: `its ServiceAccount ${account.name} has the identity ${present[key]}, but the store needs ${value}`,
      change: 'write the same identity in all stores of the workload, and give it access to them',
    });
  });
}
