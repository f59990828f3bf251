/*
 * Derives the objects that a construct needs from those that it has. The cluster has no list of the declared objects.
 */

import { componentOf, isHeadlessService, isSupporting } from './constructs';
import { State } from './report';
import { CERTIFICATE, runsToCompletion } from './resources';
import { currentJobs, findBackupQuestion } from './tasks';
import { ClusterView, findLiveDefinition, ObjectGroup } from './view';
import { desiredReplicas, jobState } from './workloads';
import { findConstructOf, isLastingJob, RESOURCES } from '../../catalogue/systems';
import { EXISTING_LABEL } from '../../core/manifests/existing';
import {
  annotationOf,
  groupKindOf,
  KubeObject,
  labelOf,
  namespaceOf,
  objectNameOf,
} from '../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { readReferences } from '../../core/manifests/references';
import { asMaps, at } from '../../core/manifests/value';
import { BACKUP_TASK, DRILL_TASK } from '../../render/backup-schedules';
import { RISKS_ANNOTATION } from '../../render/builtin/annotations/accepted-risks';
import { WAITS_FOR_ANNOTATION } from '../../render/builtin/annotations/change-hints';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../render/builtin/names';
import { NeededObject } from '../../support/model/live';
import { isConditionTrue, resourceHealth } from '../../support/model/read/health';
import { Inventory } from '../../support/model/read/inventory';
import { selectorMatches, toLabels } from '../../support/model/read/selectors';
import { readDeclaredGuarantees } from '../model/read/declared-guarantees';

export interface Need extends NeededObject {
  /** The object that shows the need. */
  readonly witness: KubeObject;
  /** The state without the object. @default 'at-risk' */
  readonly state?: State;
  /** Whether a pod can't start without the object. */
  readonly isForStart?: boolean;
  /** Whether the witness may be left from an earlier declaration. */
  readonly mayBeObsolete?: boolean;
}

const NETWORK_POLICY = 'networking.k8s.io/NetworkPolicy';
const BUDGET = 'policy/PodDisruptionBudget';
const [ROLE, ROLE_BINDING] = ['Role', 'RoleBinding'].map((kind) => `rbac.authorization.k8s.io/${kind}`);

/** Returns the objects that a group needs, apart from its main workloads. */
export function readNeeds(group: ObjectGroup, view: ClusterView): Need[] {
  const declared = group.objects.filter((object) => !view.ownerOf(object));
  const ours = declared.filter(isLibraryObject);
  const workloads = ours.filter(({ apiVersion }) => apiVersion === 'apps/v1');
  const jobs = currentJobs(declared, view);
  const active = [
    ...declared.filter(
      (object) => !isSupporting(object) && groupKindOf(object) !== 'batch/Job' && !hasFinished(object),
    ),
    ...jobs.filter((job) => ['running', 'suspended'].includes(jobState(job))),
  ];
  const [resource] = group.system?.objects ?? [];
  const ofOperator = group.system && findLiveDefinition(group.system)?.needs?.(resource, view.inventory);
  return [
    ...(workloads.length > 0 ? serviceNeeds(group, workloads, ours) : []),
    ...active.flatMap((object) => [
      ...startNeeds(object, view),
      ...permissionNeeds(object, ours),
      ...headlessServiceNeeds(group, object),
      ...clientNeeds(object, view),
    ]),
    ...[...active, ...jobs, ...ours.filter(({ kind }) => kind === 'Issuer')].flatMap((object) =>
      certificateNeeds(object, view),
    ),
    ...ours.flatMap(issuerNeeds),
    ...ours.flatMap((object) => policyNeeds(group, object, view)),
    ...workloads.flatMap((workload) => budgetNeeds(workload, group)),
    ...scheduleNeeds(group, ours, view),
    ...(ofOperator ?? []).map((need) => ({ ...need, witness: resource })),
  ];
}

function hasFinished(resource: KubeObject): boolean {
  return runsToCompletion(resource) && resourceHealth(resource) !== 'pending';
}

function podTemplateOf(workload: KubeObject): unknown {
  return at(workload, 'spec', 'template') ?? at(workload, 'spec', 'jobTemplate', 'spec', 'template');
}

/** The objects of each construct of this library, by its namespace and name. */
const objectsByConstruct = memoize((inventory: Inventory) =>
  groupByKeys(inventory.objects, (object) => {
    const isMarker = labelOf(object, EXISTING_LABEL) === 'true';
    const name = isMarker ? object.data?.name : isLibraryObject(object) && labelOf(object, INSTANCE_LABEL);
    return name ? [`${namespaceOf(object)} ${name}`] : [];
  }),
);

/** Returns the construct with whose name another name begins. Of `db` and `db-restored`, the longer one counts. */
function findConstruct(name: string, referrer: KubeObject, { inventory }: ClusterView) {
  const words = name.split('-');
  for (let length = words.length; length > 0; length--) {
    const prefix = words.slice(0, length).join('-');
    const objects = objectsByConstruct(inventory).get(`${namespaceOf(referrer)} ${prefix}`);
    if (objects) return { name: prefix, objects, suffix: words.slice(length).join('-') };
  }
  return undefined;
}

function serviceNeeds({ name }: ObjectGroup, workloads: readonly KubeObject[], ours: readonly KubeObject[]): Need[] {
  const [witness] = workloads;
  const shape = findConstructOf(witness);
  const needs: Need[] = [];
  if (shape?.serviceSuffix !== undefined) {
    const state = shape.type === 'data' ? 'down' : 'at-risk';
    needs.push({ kind: 'Service', name: name + shape.serviceSuffix, effect: "clients can't connect", state, witness });
  }
  needs.push(...workloads.filter(({ kind }) => kind === 'StatefulSet').flatMap((set) => memberServiceNeeds(set, ours)));
  for (const certificate of ours.filter(({ kind }) => kind === 'Certificate')) {
    for (const service of readServiceNames(at(certificate, 'spec', 'dnsNames'), certificate)) {
      const need = { kind: 'Service', name: service, effect: 'nothing answers at its name', witness: certificate };
      if (service === name || service.startsWith(`${name}-`)) needs.push(need);
    }
  }
  return needs;
}

/** Returns the Service that gives the pods of a built-in workload their names. */
function headlessServiceNeeds({ name: construct }: ObjectGroup, witness: KubeObject): Need[] {
  if (!isLibraryObject(witness) || !isBuiltIn(witness)) return [];
  const shape = findConstructOf(witness);
  const component = componentOf(witness) ?? '';
  const name =
    at(witness, 'spec', 'serviceName') ??
    at(podTemplateOf(witness), 'spec', 'subdomain') ??
    (shape?.components?.[component] && `${construct}-${component}`);
  const state = shape?.clientsAddressMembers ? 'down' : 'at-risk';
  return name ? [{ kind: 'Service', name, effect: 'its pods have no DNS names', state, witness }] : [];
}

function isBuiltIn({ apiVersion }: KubeObject): boolean {
  return ['apps/v1', 'batch/v1'].includes(apiVersion);
}

/** If one member has a Service, such as `events-broker-0-external`, all have one, and the cluster has its own. */
function memberServiceNeeds(set: KubeObject, ours: readonly KubeObject[]): Need[] {
  const { name } = objectNameOf(set);
  const pattern = new RegExp(`^${name}-\\d+(-.+)?$`);
  const ordinals = [...Array(desiredReplicas(set)).keys()];
  return ours.flatMap((witness) => {
    const [match, suffix = ''] = (witness.kind === 'Service' && pattern.exec(objectNameOf(witness).name)) || [];
    if (match === undefined) return [];
    const names = [...ordinals.map((i) => `${name}-${i}${suffix}`), `${labelOf(set, INSTANCE_LABEL)}${suffix}`];
    const effect = 'nothing answers at its address';
    return names.map((service) => ({ kind: 'Service', name: service, effect, witness, mayBeObsolete: true }));
  });
}

/** Returns the Services of an object's namespace that occur in a value as `<name>.<namespace>.svc`. */
function readServiceNames(value: unknown, object: KubeObject): string[] {
  const hosts = (JSON.stringify(value) ?? '').matchAll(/(?<![\w-])([a-z][a-z0-9-]*)\.([a-z0-9-]+)\.svc\b/g);
  return [...hosts].flatMap(([, service, namespace]) => (namespace === namespaceOf(object) ? [service] : []));
}

const readRequiredReferences = memoize((object: KubeObject) =>
  readReferences(object.spec).filter(({ isOptional, isPullSecret }) => !isOptional && !isPullSecret),
);

/** Whether Kubernetes or a pod creates a ConfigMap while the workload starts. */
function isCreatedAtStart(name: string, workload: KubeObject): boolean {
  const awaited = annotationOf(workload, WAITS_FOR_ANNOTATION)?.split(' ') ?? [];
  return ['kube-root-ca.crt', ...awaited].includes(name) || (isLastingJob(workload) && /-savepoint-/.test(name));
}

/** Whether the Secrets Store CSI driver may create Secrets for a workload, which exist only while a pod runs. */
function syncsSecrets(workload: KubeObject): boolean {
  const volumes = asMaps(at(podTemplateOf(workload), 'spec', 'volumes'));
  return volumes.some((volume) => at(volume, 'csi', 'driver') === 'secrets-store.csi.k8s.io');
}

/** Returns what a new pod mounts and runs as. Of a workload without a grant, only this library's objects count. */
function startNeeds(witness: KubeObject, view: ClusterView): Need[] {
  const user = `the ${witness.kind} ${objectNameOf(witness).name}`;
  const effect = `${user} can't ${isBuiltIn(witness) ? 'start a pod' : 'use it'}`;
  const isJudged = isLibraryObject(witness) || readGrants(witness, view).length > 0;
  const isIdle =
    !isLibraryObject(witness) && (at(witness, 'spec', 'suspend') === true || at(witness, 'spec', 'replicas') === 0);
  const state = isIdle ? 'healthy' : 'at-risk';
  return readRequiredReferences(witness)
    .filter(
      ({ kind, name }) =>
        kind !== 'Secret' || !syncsSecrets(witness) || findConstruct(name, witness, view) !== undefined,
    )
    .filter(({ kind, name }) => kind !== 'ConfigMap' || !isCreatedAtStart(name, witness))
    .filter(({ name }) => isJudged || findConstruct(name, witness, view) !== undefined)
    .map(({ kind, name }) => ({ kind, name, effect, state, witness, isForStart: true }));
}

/** A Role of this library and its RoleBinding have the same name, and the component of the pods that they are for. */
function permissionNeeds(workload: KubeObject, ours: readonly KubeObject[]): Need[] {
  const accounts = readRequiredReferences(workload).flatMap(({ kind, name }) =>
    kind === 'ServiceAccount' ? [name] : [],
  );
  const isForWorkload = (object: KubeObject) =>
    accounts.includes(objectNameOf(object).name) || componentOf(object) === (componentOf(workload) ?? '');
  const effect = `the pods of ${objectNameOf(workload).name} lack RBAC permissions`;
  return ours
    .filter((object) => [ROLE, ROLE_BINDING].includes(groupKindOf(object)) && isForWorkload(object))
    .flatMap((witness) =>
      [ROLE, ROLE_BINDING].map((kind) => ({
        kind,
        name: objectNameOf(witness).name,
        effect,
        witness,
        mayBeObsolete: true,
      })),
    );
}

/** Returns the users of a workload's grants, from the ConfigMaps `<cluster>-<user>-client` that it mounts. */
function readGrants(workload: KubeObject, view: ClusterView) {
  return readRequiredReferences(workload).flatMap(({ kind, name }) => {
    const cluster = kind === 'ConfigMap' && name.endsWith('-client') && findConstruct(name, workload, view);
    return cluster ? [{ cluster, configMap: name, user: cluster.suffix.replace(/-?client$/, '') }] : [];
  });
}

/** Returns the Services in the variables and files of a workload's grants, and the NetworkPolicies that admit it. */
function clientNeeds(witness: KubeObject, view: ClusterView): Need[] {
  const grants = readGrants(witness, view);
  const template = podTemplateOf(witness);
  if (grants.length === 0 || template === undefined) return [];
  const effect = `the ${witness.kind} ${objectNameOf(witness).name} can't connect`;
  const variables = asMaps(at(template, 'spec', 'containers')).map(({ env }) => env);
  const files = grants.map(({ configMap }) => view.inventory.findByName('ConfigMap', configMap, witness)?.data);
  const services = readServiceNames([variables, files], witness).filter((name) => findConstruct(name, witness, view));
  const labels = toLabels(at(template, 'metadata', 'labels'));
  const admits = (policy: KubeObject) =>
    asMaps(at(policy, 'spec', 'ingress'))
      .flatMap(({ from }) => asMaps(from))
      .some(({ podSelector }) => selectorMatches(podSelector, labels));
  const refused = grants.filter(
    ({ cluster }) =>
      hasServerPolicy(cluster.name, cluster.objects) && !findClientPolicies(cluster.name, witness, view).some(admits),
  );
  return [
    ...services.map((name) => ({ kind: 'Service', name, effect, witness })),
    ...refused.map(({ cluster, user }) => ({
      kind: NETWORK_POLICY,
      name: `${cluster.name}-client-${user}`,
      effect,
      witness,
    })),
  ];
}

/** Whether a NetworkPolicy closes the servers. It has the name of their StatefulSet, or that of the cluster. */
function hasServerPolicy(cluster: string, objects: readonly KubeObject[]): boolean {
  const namesOf = (kind: string) =>
    objects.flatMap((object) => (object.kind === kind ? [objectNameOf(object).name] : []));
  return [cluster, ...namesOf('StatefulSet')].some((name) => namesOf('NetworkPolicy').includes(name));
}

const policiesByNamespace = memoize((inventory: Inventory) =>
  groupByKeys(inventory.ofKind(NETWORK_POLICY), (policy) => [namespaceOf(policy)]),
);

/** Returns the NetworkPolicies that admit the clients of a cluster. They have none of its labels. */
function findClientPolicies(cluster: string, referrer: KubeObject, { inventory }: ClusterView): KubeObject[] {
  const policies = policiesByNamespace(inventory).get(namespaceOf(referrer)) ?? [];
  return policies.filter((policy) => !isLibraryObject(policy) && objectNameOf(policy).name.startsWith(`${cluster}-`));
}

/**
 * Returns the NetworkPolicies of the components with ports. A construct without any NetworkPolicy needs none, because
 * some pipelines remove them all.
 */
function policyNeeds({ name, objects }: ObjectGroup, witness: KubeObject, view: ClusterView): Need[] {
  const suffix = `-${componentOf(witness)}`;
  const hasPorts = isHeadlessService(witness) && objectNameOf(witness).name === name + suffix && witness.spec.ports;
  const suffixes = hasPorts ? [suffix] : RESOURCES.get(groupKindOf(witness))?.policySuffixes;
  if (!suffixes) return [];
  const hasPolicies =
    objects.some(({ kind }) => kind === 'NetworkPolicy') || findClientPolicies(name, witness, view).length > 0;
  const effect = 'its pods accept everybody, or refuse each other if another policy selects them';
  return hasPolicies ? suffixes.map((one) => ({ kind: NETWORK_POLICY, name: name + one, effect, witness })) : [];
}

/** The holders of certificates, apart from components and users. */
const CERTIFICATE_HOLDERS = ['ca', 'server', 'node', 'admin', 'postgres', 'management', 'webhook'];

/**
 * Returns the Certificates of the Secrets `<cluster>-<holder>-tls` that an object uses. Such a Secret outlasts its
 * Certificate. A cluster without any Certificate may have the user's own Secrets.
 */
function certificateNeeds(witness: KubeObject, view: ClusterView): Need[] {
  return readRequiredReferences(witness).flatMap(({ kind, name }): Need[] => {
    const cluster = kind === 'Secret' && name.endsWith('-tls') && findConstruct(name, witness, view);
    if (!cluster || cluster.objects.some((object) => labelOf(object, EXISTING_LABEL) === 'true')) return [];
    const certificates = cluster.objects.filter((object) => object.kind === 'Certificate');
    if (certificates.length === 0 || certificates.some(({ spec }) => spec.secretName === name)) return [];
    const holders = [
      ...CERTIFICATE_HOLDERS,
      ...cluster.objects.map(componentOf),
      ...readGrants(witness, view).map(({ user }) => user),
    ];
    if (!holders.includes(cluster.suffix.replace(/-tls$/, ''))) return [];
    const effect = `the Secret ${name} is not renewed`;
    return [{ kind: CERTIFICATE, name: name.replace(/-tls$/, ''), effect, witness }];
  });
}

/** A Certificate stays Ready without its Issuer, until it is due for renewal. */
function issuerNeeds(witness: KubeObject): Need[] {
  if (groupKindOf(witness) !== CERTIFICATE || !isConditionTrue(witness, 'Ready')) return [];
  const { name, kind = 'Issuer', group = 'cert-manager.io' } = witness.spec.issuerRef;
  return kind === 'Issuer' ? [{ kind: `${group}/Issuer`, name, effect: "certificates can't be renewed", witness }] : [];
}

function budgetNeeds(witness: KubeObject, { objects }: ObjectGroup): Need[] {
  const isPromised = readDeclaredGuarantees([witness]).servesDuringMaintenance && desiredReplicas(witness) > 1;
  if (!isPromised || annotationOf(witness, RISKS_ANNOTATION) !== undefined) return [];
  const labels = toLabels(at(witness, 'spec', 'template', 'metadata', 'labels'));
  const budgets = objects.filter((object) => groupKindOf(object) === BUDGET);
  if (budgets.some(({ spec }) => selectorMatches(spec.selector, labels))) return [];
  const effect = 'drains may stop all its pods at once';
  return [{ kind: BUDGET, name: objectNameOf(witness).name, effect, witness }];
}

/** The scheduled tasks, with the effect of their absence. */
const SCHEDULED_TASKS: Readonly<Record<string, string>> = {
  [BACKUP_TASK]: 'no backup starts',
  [DRILL_TASK]: 'no restore is tested',
  'backup-age': 'the alert for old backups has no data',
  'captures': 'the captures are not maintained',
  'heartbeat': 'the drills find no recent write',
  'restart': 'failed connectors stay stopped',
};

/**
 * Returns the CronJobs of a construct. The files of the servers show that backups are declared. For other tasks, the
 * only evidence is an object that an earlier declaration may have left, so a missing one is a remark.
 */
function scheduleNeeds({ name, objects }: ObjectGroup, ours: readonly KubeObject[], view: ClusterView): Need[] {
  const cronJob = (task: string) => ({ kind: 'batch/CronJob', name: `${name}-${task}`, effect: SCHEDULED_TASKS[task] });
  const server = findBackupQuestion(objects, view)?.server;
  const remarks = ours
    .filter((object) => object.kind === 'ServiceAccount' && Object.hasOwn(SCHEDULED_TASKS, componentOf(object) ?? ''))
    .map((witness): Need => ({ ...cronJob(componentOf(witness)!), witness, state: 'healthy', mayBeObsolete: true }));
  return [...(server ? [{ ...cronJob(BACKUP_TASK), witness: server }] : []), ...remarks];
}
