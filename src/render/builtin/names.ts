import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { ComponentKind, ComponentPlan, EndpointPlan, EndpointRole, SitePlan, WorkloadPlan } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';

/*
 * These names must never change. docs/reference/identity.md has a copy of the list.
 *
 * Stored names:
 * - A component's StatefulSet, headless Service, ServiceAccount and NetworkPolicy are `<id>-<component>`.
 * - Selectors have `app.kubernetes.io/name` with the system, `app.kubernetes.io/instance` with `<id>`, and
 *   `app.kubernetes.io/component`.
 * - Services for external clients are `<id>-<suffix>`, and for one member `<id>-<component>-<N>-<suffix>`.
 * - Cluster-scoped objects begin with the namespace: the ClusterRole and binding `<ns>:<id>-<first component>:zone`,
 *   and the admission policies and bindings `<ns>.<id>.scale-in`, `<ns>.<id>.scale-in-drained`,
 *   `<ns>.<id>.node.record`, `<ns>.<id>.rollout` and `<ns>.<id>.<component>.rollout`.
 * - The ConfigMap `<id>-<component>-founded` records the bootstrap, `<id>-<component>-<N>-started-empty` a start with
 *   an empty volume, and `<id>-<task>-current` the name of a task's newest Job.
 * - The ConfigMaps `<id>-<system>-access-record`, `<id>-<system>-decision` and `<id>-<system>-existing` have facts for
 *   the commands.
 * - A user's connection URLs are in the Secret `<id>-<user>-url`, or in another namespace `<id>-<user>-url.<ns>`.
 * - A user in another namespace has the objects `<user>.<id>.<ns>` there, and the Role `<user>.<id>.for-<namespace>`
 *   beside the cluster. A Secret `<name>` for another namespace has `<name>.for-<namespace>` and `<name>.from-<ns>`.
 * - A Secret that a Job writes has the annotation `owner.cdk8s-data/<system>.<id>` with the written keys, separated by
 *   spaces, or `*` for a generated password.
 * - A `GeneratedSecret` is the Secret `<id>`. The ConfigMap `<id>-fingerprints` and the table
 *   `cdk8s_data_keys.fingerprints (secret, key, fingerprint)` have the first 12 hexadecimal digits of each value's
 *   SHA-256.
 * - Your own engine has the volume `data`, the task `setup` and the Secrets `<id>-<name>-password`.
 */

/** The label with the system's name. */
export const NAME_LABEL = 'app.kubernetes.io/name';
export const INSTANCE_LABEL = 'app.kubernetes.io/instance';
export const COMPONENT_LABEL = 'app.kubernetes.io/component';
export const MANAGED_BY_LABEL = 'app.kubernetes.io/managed-by';
/** The value of the label app.kubernetes.io/managed-by. */
export const MANAGED_BY_VALUE = 'cdk8s-data';

/** The labels that are reserved for the library. */
export const RESERVED_LABELS = [NAME_LABEL, INSTANCE_LABEL, COMPONENT_LABEL, MANAGED_BY_LABEL];

/**
 * Returns the selector of a component's pods. It must never change, because the selector of a StatefulSet can't be
 * changed.
 */
export function selectorLabels(plan: WorkloadPlan, component: string): Record<string, string> {
  return { [NAME_LABEL]: plan.system, [INSTANCE_LABEL]: plan.name, [COMPONENT_LABEL]: component };
}

/** Returns the selector for the pods of several components. */
export function componentsSelector(plan: WorkloadPlan, components: string[]): k8s.LabelSelector {
  return components.length === 1
    ? { matchLabels: selectorLabels(plan, components[0]) }
    : {
        matchLabels: { [NAME_LABEL]: plan.system, [INSTANCE_LABEL]: plan.name },
        matchExpressions: [{ key: COMPONENT_LABEL, operator: 'In', values: [...components].sort() }],
      };
}

/** Returns the labels of a component's objects and pods. */
export function componentLabels(plan: WorkloadPlan, component: string): Record<string, string> {
  return { ...selectorLabels(plan, component), [MANAGED_BY_LABEL]: MANAGED_BY_VALUE };
}

/** Returns the labels of objects that belong to the whole workload. */
export function workloadLabels(plan: WorkloadPlan): Record<string, string> {
  return { [NAME_LABEL]: plan.system, [INSTANCE_LABEL]: plan.name, [MANAGED_BY_LABEL]: MANAGED_BY_VALUE };
}

/**
 * Returns the labels of objects that all runs of a job share. `part`: the component or task, if the object belongs to
 * one.
 */
export function crossRunLabels(plan: WorkloadPlan, part?: string): Record<string, string> {
  const planWithoutRun = { ...plan, name: nameWithoutRun(plan) };
  return part === undefined ? workloadLabels(planWithoutRun) : componentLabels(planWithoutRun, part);
}

/** Returns the name of a component's or task's objects. */
export function partName(plan: Pick<WorkloadPlan, 'name'>, part: string): string {
  return `${plan.name}-${part}`;
}

/**
 * Returns the name of a component's or task's ServiceAccount. All runs of a job share it, because platforms and
 * registries grant permissions to its name.
 */
export function serviceAccountName(plan: WorkloadPlan, part: string): string {
  const existing = plan.components.find(({ name }) => name === part)?.pod?.existingServiceAccount;
  return existing ?? `${nameWithoutRun(plan)}-${part}`;
}

/** Returns the workload's name without the suffix of its run, if it has one. */
function nameWithoutRun({ workName: name, name: run }: WorkloadPlan): string {
  return name ?? run;
}

/**
 * Returns the name of the object that owns a component's pods, and of its ConfigMap. It includes the run if each run
 * has separate objects.
 */
export function podOwnerName(plan: WorkloadPlan, component: ComponentPlan): string {
  const name = partName(plan, component.name);
  return component.run === undefined ? name : `${name}-${component.run}`;
}

/** Returns the name of an endpoint's Service. */
export function endpointServiceName(plan: WorkloadPlan, endpoint: EndpointPlan): string {
  return endpoint.suffix === undefined ? plan.name : `${plan.name}-${endpoint.suffix}`;
}

/** Returns the DNS names of a workload's Services. Its certificates also have those that an operator adds. */
export function serviceHosts(plan: WorkloadPlan): string[] {
  const services = [
    ...plan.endpoints.map((endpoint) => endpointServiceName(plan, endpoint)),
    ...plan.components.map(({ name }) => partName(plan, name)),
  ];
  return [
    ...services.map((service) => `${service}.${plan.namespaceName}.svc`),
    ...plan.certificates.flatMap(({ dnsNames }) => dnsNames),
  ];
}

/**
 * Returns the DNS names of a Service for certificates: `events.orders.svc`, with and without the cluster domain.
 * Clients use both forms, and TLS compares the name that the client used.
 */
export function serviceDnsNames(service: string, { clusterDomain = 'cluster.local' }: SitePlan): string[] {
  return [service, `${service}.${clusterDomain}`];
}

/** Returns the name of a member's own Service, for endpoints with the role EACH. */
export function memberEndpointName(
  plan: WorkloadPlan,
  component: ComponentPlan,
  endpoint: EndpointPlan,
  ordinal: number,
): string {
  const member = `${partName(plan, component.name)}-${ordinal}`;
  return endpoint.suffix === undefined ? member : `${member}-${endpoint.suffix}`;
}

/** Returns the name of the ConfigMap that records that the component was bootstrapped. */
export function bootstrapMarkerName(plan: WorkloadPlan, component: ComponentPlan): string {
  return `${partName(plan, component.name)}-founded`;
}

/** Returns the name of a component's permissions outside of its namespace. */
export function clusterRoleName(plan: WorkloadPlan, component: ComponentPlan): string {
  // with colons, as in zoneReaderName
  return `${plan.namespaceName}:${partName(plan, component.name)}`;
}

/** Returns the name of the cluster-wide permission to read the zone of a node. */
export function zoneReaderName(plan: WorkloadPlan, component: ComponentPlan): string {
  // namespaces and other names can't contain colons, so two workloads never get the same name
  return `${plan.namespaceName}:${partName(plan, component.name)}:zone`;
}

/** Returns the name of the cluster-scoped policy that refuses to remove members that were not drained. */
export function scaleInGuardName(plan: WorkloadPlan): string {
  // neither the namespace nor the name contains a dot, and a policy name can't contain colons
  return `${plan.namespaceName}.${plan.name}.scale-in`;
}

/** Returns the name of the cluster-scoped policy that pauses rollouts or, with a component, the name of its binding. */
export function rolloutGuardName(plan: WorkloadPlan, component?: ComponentPlan): string {
  return [plan.namespaceName, plan.name, ...(component ? [component.name] : []), 'rollout'].join('.');
}

/*
 * The longest names. For some kinds the API server accepts longer names but then can't create the pods,
 * so each limit follows from the shortest label, host name or object name that Kubernetes derives from the name.
 */

/** Label values, host names and names of Services. */
const MAX_LABEL_LENGTH = 63;
/** Kubernetes adds the pod label controller-revision-hash: `<name>-<10 characters>` (kubernetes#64023). */
const MAX_STATEFUL_SET_NAME_LENGTH = MAX_LABEL_LENGTH - 11;
/** A CronJob creates Jobs with the name `<name>-<10 digits>`. The API server checks the length. */
const MAX_CRON_JOB_NAME_LENGTH = MAX_LABEL_LENGTH - 11;
/** The length of the hash at the end of a task's Job name. */
export const TASK_HASH_LENGTH = 10;

const DNS_LABEL = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
/** A Service's name must begin with a letter, and the workload has a Service with its own name. */
const SERVICE_NAME = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;
const PORT_NAME = /^(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*$/;

function checkNameSyntax(path: string, what: string, name: string, pattern: RegExp, allowedStart: string): void {
  if (!pattern.test(name)) {
    const suggestion = name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^[^a-z]+|-+$/g, '');
    refuse({
      path,
      what,
      got: `"${name}"`,
      expected: `lower case letters, digits and hyphens, beginning with ${allowedStart} and ending with a letter or a digit`,
      change: suggestion ? `write "${suggestion}"` : 'use another name',
    });
  }
}

/** Reports by how much the plan's name must be shortened. `name` is `<plan><rest>`. */
function checkNameLength(path: string, plan: WorkloadPlan, kind: string, name: string, limit: number): void {
  if (name.length <= limit) return;
  refuse({
    path,
    what: `name of the ${kind}`,
    got: `"${name}" with ${name.length} characters`,
    expected: `at most ${limit}`,
    change: shortenNameRemedy(plan, name.length - limit),
  });
}

/**
 * Returns a hint how to shorten the plan's name. If the plan is a run of a job, the job's name must be shortened and
 * not that of the run.
 */
export function shortenNameRemedy(plan: WorkloadPlan, excessLength: number): string {
  const name = nameWithoutRun(plan);
  const maxLength = name.length - excessLength;
  const run = plan.name.startsWith(`${name}-`) ? ` beside its run "${plan.name.slice(name.length + 1)}"` : '';
  if (maxLength < 1) return run ? 'shorten its run' : 'shorten the names of its parts';
  return `shorten "${name}" to ${maxLength} characters or fewer${run}, such as "${name.slice(0, maxLength).replace(/-+$/, '')}"`;
}

/** Checks the name in a construct's `prop`, which is also the name of a Service. */
export function checkWorkloadName(path: string, prop: string, plan: WorkloadPlan): void {
  const name = nameWithoutRun(plan);
  if (SERVICE_NAME.test(name)) return;
  refuse({
    path,
    what: prop,
    got: `'${name}'`,
    expected: 'lower case letters, digits and hyphens, beginning with a letter and ending with a letter or a digit',
    change: `write ${prop}: ${suggestValidSpelling(name, SERVICE_NAME, 'orders', name.replace(/^[^a-z]+/i, ''))}`,
  });
}

function checkJobNames(path: string, plan: WorkloadPlan, component: ComponentPlan): void {
  const { job: { schedule, after } = {}, sweep, replicas } = component;
  const name = podOwnerName(plan, component);
  if (schedule || after) checkNameLength(path, plan, 'CronJob', name, MAX_CRON_JOB_NAME_LENGTH);
  // a CronJob appends the minutes since 1970
  const job = schedule ? `${name}-00000000` : name;
  checkNameLength(
    path,
    plan,
    'last pod of the Job',
    `${job}-${(sweep?.trials.length ?? replicas) - 1}`,
    MAX_LABEL_LENGTH,
  );
}

/** Checks all names that follow from the plan. */
export function checkPlanNames(path: string, plan: WorkloadPlan): void {
  checkNameSyntax(path, 'name', plan.name, SERVICE_NAME, 'a letter');
  checkNameSyntax(path, 'namespace', plan.namespaceName, DNS_LABEL, 'a letter or a digit');
  if (plan.namespaceName.length > MAX_LABEL_LENGTH) {
    refuse({
      path,
      what: 'namespace',
      got: `"${plan.namespaceName}" with ${plan.namespaceName.length} characters`,
      expected: `at most ${MAX_LABEL_LENGTH}`,
      change: 'shorten it',
    });
  }
  checkNameSyntax(path, 'system', plan.system, DNS_LABEL, 'a letter or a digit');
  const hasOnlyJobs = plan.components.every(({ kind }) => kind === ComponentKind.JOB);
  // the checks for pod names are stricter and report by how much a name must be shortened
  if (!hasOnlyJobs) checkNameLength(path, plan, 'Service', plan.name, MAX_LABEL_LENGTH);
  const seen = new Set<string>();
  for (const component of plan.components) {
    const what = `component ${component.name}`;
    checkNameSyntax(path, what, component.name, DNS_LABEL, 'a letter or a digit');
    if (seen.has(component.name)) {
      refuse({ path, what, got: 'the same name twice', expected: 'a unique name', change: 'rename one of them' });
    }
    seen.add(component.name);
    const name = partName(plan, component.name);
    switch (component.kind) {
      case ComponentKind.STATEFUL_SET:
        checkNameLength(path, plan, 'StatefulSet', name, MAX_STATEFUL_SET_NAME_LENGTH);
        // the pod's name is also its host name and a label
        checkNameLength(path, plan, 'last pod', `${name}-${component.replicas - 1}`, MAX_LABEL_LENGTH);
        break;
      case ComponentKind.DEPLOYMENT:
        checkNameLength(path, plan, 'Deployment', name, MAX_LABEL_LENGTH);
        break;
      case ComponentKind.JOB:
        // the host name of the pod with the last index; the API server checks it
        if (component.run !== undefined) {
          checkNameSyntax(path, `run of component ${component.name}`, component.run, DNS_LABEL, 'a letter or a digit');
        }
        checkJobNames(path, plan, component);
        break;
    }
    for (const port of component.ports) {
      if (!PORT_NAME.test(port.name) || port.name.length > 15) {
        refuse({
          path,
          what: `port of component ${component.name}`,
          got: `"${port.name}"`,
          expected: 'at most 15 lower case letters, digits and single hyphens, with a letter among them',
          change: 'use a shorter or simpler name',
        });
      }
    }
  }
  for (const endpoint of plan.endpoints) {
    if (endpoint.suffix !== undefined) {
      checkNameSyntax(path, `suffix of endpoint ${endpoint.name}`, endpoint.suffix, DNS_LABEL, 'a letter or a digit');
    }
    const component = plan.components.find((candidate) => candidate.name === endpoint.component);
    const longest =
      component && endpoint.role === EndpointRole.EACH
        ? memberEndpointName(plan, component, endpoint, component.replicas - 1)
        : endpointServiceName(plan, endpoint);
    checkNameLength(path, plan, 'Service', longest, MAX_LABEL_LENGTH);
  }
}

/** Checks the name of a task and of its object. */
export function checkTaskName(path: string, plan: WorkloadPlan, task: string, scheduled: boolean): void {
  checkNameSyntax(path, `task ${task}`, task, DNS_LABEL, 'a letter or a digit');
  const name = partName(plan, task);
  if (scheduled) {
    checkNameLength(path, plan, 'CronJob', name, MAX_CRON_JOB_NAME_LENGTH);
  } else {
    checkNameLength(path, plan, 'Job', `${name}-${'0'.repeat(TASK_HASH_LENGTH)}`, MAX_LABEL_LENGTH);
  }
}

/** Returns the name of the ConfigMap that contains the name of the newest Job of an exclusive task. */
export function currentJobConfigMapName(plan: WorkloadPlan, task: string): string {
  return `${partName(plan, task)}-current`;
}

/**
 * The variable with the name of the ConfigMap that records the bootstrap. It stays the same for the lifetime of the
 * system.
 */
export const BOOTSTRAP_MARKER_VARIABLE = 'FOUNDING_MARKER';

/** Returns the name of the ConfigMap with a job's working files. `owner`: the name of the component's Job. */
export function workingFilesName(owner: string): string {
  return `${owner}-files`;
}

export const STARTER_PART = 'wait';

/** Returns the name of the Job that waits for other jobs, and then starts this one. */
export function starterName(plan: Pick<WorkloadPlan, 'name'>): string {
  return partName(plan, STARTER_PART);
}

/**
 * The annotation with the hash of a pod's files. A pod keeps the files that it started with, so a changed file must
 * change the pod template, unless the plan excludes the file.
 */
export const FILES_ANNOTATION = 'cdk8s-data/files';

/** The variable with the label selector of a task's Jobs. */
export const JOB_SELECTOR_VARIABLE = 'TASK_JOBS';
