import type * as k8s from '../../../core/manifests/k8s';
import { selectsLabels } from '../../../core/manifests/node-selection';
import {
  PdbPlan,
  ProbePlan,
  ComponentKind,
  ComponentPlan,
  ConflictPlan,
  Domain,
  EndpointRole,
  Failure,
  TerminationPlan,
  HttpGetPlan,
  PlacementPlan,
  ResourcePlan,
  UpdateStrategy,
  UpdatePlan,
  VolumePlan,
  WorkloadPlan,
} from '../../../core/plan';
import { sortedJson } from '../content-hash';
import { unwrapCronJob } from '../jobs/cron-job';
import { Manifest } from '../manifest';
import { memberEndpointName, podOwnerName } from '../names';
import { topologyKey, unreachableMinDomains } from '../pods/placement';
import { unescapeDollars } from '../pods/variable-expansion';
import { parseQuantity } from '../quantity';

/*
 * Reads the plan back from the objects. Values that the rules need are read from the objects; values that objects don't
 * contain are copied from the plan. Without patches the result equals the plan, as a test checks, so every difference
 * comes from a patch.
 */

/** Reports a patch with an effect that can't be expressed in a plan. */
type ReportConflict = (
  object: Pick<ReadableObject, 'kind' | 'metadata'>,
  field: string,
  got: unknown,
  expected: string,
  guarantee: 'survives' | 'servesDuringMaintenance',
) => void;

type FindObject = <Name extends Kind>(kind: Name, name: string | undefined) => OfKind<Name> | undefined;

/** An object that owns pods. A patch can remove any field, so this file also reads required fields with `?.`. */
type PodOwner = k8s.StatefulSet | k8s.Deployment | k8s.Job;
type ReadableObject = PodOwner | k8s.Service | k8s.PodDisruptionBudget;
type Kind = ReadableObject['kind'];
type OfKind<Name extends Kind> = Extract<ReadableObject, { kind: Name }>;

function filterByKind<Name extends Kind>(kind: Name, objects: Manifest[]): OfKind<Name>[] {
  return objects.filter((object): object is OfKind<Name> => object.kind === kind);
}

const OWNER_KINDS: Record<ComponentKind, PodOwner['kind']> = {
  [ComponentKind.STATEFUL_SET]: 'StatefulSet',
  [ComponentKind.DEPLOYMENT]: 'Deployment',
  [ComponentKind.JOB]: 'Job',
};

const FALLBACK_PLACEMENT = { domain: Domain.HOST, maxPods: 0 };
/** The default of Kubernetes. */
const DEFAULT_GRACE_SECONDS = 30;

export function readPlanFromObjects(plan: WorkloadPlan, objects: Manifest[]): WorkloadPlan {
  const conflicts: ConflictPlan[] = [...plan.conflicts];
  const report: ReportConflict = (object, field, got, expected, guarantee) => {
    const isGuaranteed =
      guarantee === 'survives' ? plan.guarantees.survives !== Failure.NONE : plan.guarantees.servesDuringMaintenance;
    if (!isGuaranteed) return;
    conflicts.push({
      setting: `${object.kind} ${object.metadata?.name}: ${field}`,
      got: formatFieldValue(got),
      expected,
      guarantee,
    });
  };
  const unwrapped = objects.map(unwrapCronJob);
  const find: FindObject = (kind, name) =>
    filterByKind(kind, unwrapped).find((object) => object.metadata?.name === name);

  const components = plan.components.map((component) => {
    const owner = find(OWNER_KINDS[component.kind], podOwnerName(plan, component));
    if (!owner) return component;
    if (owner.kind === 'StatefulSet') {
      reportStatefulSetConflicts(owner, component, report);
      reportHeadlessConflicts(owner, find('Service', owner.spec?.serviceName), report);
      reportExposureConflicts(plan, component, find, report);
    }
    if (component.ranks) conflicts.push(...rankDnsConflicts(find('Service', owner.spec?.template?.spec?.subdomain)));
    reportSelectorConflict(owner, report);
    return readComponent(plan, component, owner, report);
  });
  const pdbs = readPdbs(plan, components, objects, find, report);
  return { ...plan, components, pdbs, conflicts, onOneNode: readOnOneNode(plan, find) };
}

function readComponent(
  plan: WorkloadPlan,
  component: ComponentPlan,
  owner: PodOwner,
  report: ReportConflict,
): ComponentPlan {
  const pod = owner.spec?.template?.spec ?? {};
  const container: Partial<k8s.Container> =
    (pod.containers ?? []).find((candidate) => candidate.name === component.name) ?? {};
  reportCommandConflicts(component, owner, container, report);
  const renderedReplicas = owner.kind === 'Job' ? (owner.spec?.parallelism ?? 1) : (owner.spec?.replicas ?? 1);
  const replicas = component.suspended && renderedReplicas === 0 ? component.replicas : renderedReplicas;
  return {
    ...component,
    replicas,
    image: container.image ?? component.image,
    resources: readResources(component.resources, container.resources, owner, report),
    readinessProbe: readProbe(component.readinessProbe, container.readinessProbe),
    livenessProbe: readProbe(component.livenessProbe, container.livenessProbe),
    termination: readPreStop(component.termination, pod, container),
    placement: readPlacement(plan, component, replicas, owner),
    volumes: component.volumes?.map((volume) => readVolume(plan, volume, owner)),
    update: readUpdate(component.update, owner),
  };
}

// ---- workload object

function reportStatefulSetConflicts(owner: k8s.StatefulSet, component: ComponentPlan, report: ReportConflict): void {
  const { podManagementPolicy = 'OrderedReady', updateStrategy = {}, replicas = 1 } = owner.spec ?? {};
  if (podManagementPolicy !== 'Parallel' && component.readinessProbe && replicas > 1) {
    report(
      owner,
      'spec.podManagementPolicy',
      podManagementPolicy,
      "Parallel, because members that wait for each other can't start one after the other",
      'survives',
    );
  }
  const partition = updateStrategy.rollingUpdate?.partition ?? 0;
  if (partition !== 0) {
    report(
      owner,
      'spec.updateStrategy.rollingUpdate.partition',
      partition,
      '0, because members with lower ordinals would keep the old template',
      'servesDuringMaintenance',
    );
  }
  const maxUnavailable = updateStrategy.rollingUpdate?.maxUnavailable ?? 1;
  if (maxUnavailable !== 1) {
    report(
      owner,
      'spec.updateStrategy.rollingUpdate.maxUnavailable',
      maxUnavailable,
      '1, because only one member may restart at a time',
      'servesDuringMaintenance',
    );
  }
}

function reportHeadlessConflicts(
  owner: k8s.StatefulSet,
  service: k8s.Service | undefined,
  report: ReportConflict,
): void {
  if (!service) {
    report(owner, 'spec.serviceName', owner.spec?.serviceName, 'the headless Service of the component', 'survives');
    return;
  }
  if (service.spec?.clusterIP !== 'None') {
    report(
      service,
      'spec.clusterIP',
      service.spec?.clusterIP,
      'None, because each member needs a DNS name',
      'survives',
    );
  }
  if (service.spec?.publishNotReadyAddresses !== true) {
    report(
      service,
      'spec.publishNotReadyAddresses',
      service.spec?.publishNotReadyAddresses ?? false,
      'true, because members must find each other before they are ready and while they stop',
      'survives',
    );
  }
}

/**
 * Returns a conflict for each patched field of the headless Service that DNS names need. Without these names, the nodes
 * of a training job would wait for each other forever.
 */
function rankDnsConflicts(service: k8s.Service | undefined): ConflictPlan[] {
  if (!service) return [];
  const expected: k8s.Service['spec'] = { clusterIP: 'None', publishNotReadyAddresses: true };
  return (['clusterIP', 'publishNotReadyAddresses'] as const)
    .filter((field) => service.spec?.[field] !== expected[field])
    .map((field) => ({
      setting: `Service ${service.metadata?.name}: spec.${field}`,
      got: formatFieldValue(service.spec?.[field]),
      expected: `${expected[field]}, because each node needs a DNS name when it starts`,
      guarantee: 'the guarantees',
    }));
}

/**
 * Reports exposed Services of single members that omit unready pods. Clients must reach members with data even if they
 * are not ready.
 */
function reportExposureConflicts(
  plan: WorkloadPlan,
  component: ComponentPlan,
  find: FindObject,
  report: ReportConflict,
): void {
  for (const endpoint of plan.endpoints.filter(
    ({ component: name, role }) => name === component.name && role === EndpointRole.EACH,
  )) {
    for (let ordinal = 0; ordinal < component.replicas; ordinal++) {
      const name = memberEndpointName(plan, component, endpoint, ordinal);
      const service = find('Service', name);
      if (service?.spec?.publishNotReadyAddresses !== true) {
        report(
          service ?? { kind: 'Service', metadata: { name } },
          'spec.publishNotReadyAddresses',
          service?.spec?.publishNotReadyAddresses ?? false,
          'true, because a member serves the data that it leads before it is ready and while it stops',
          'servesDuringMaintenance',
        );
      }
    }
  }
}

function reportSelectorConflict(owner: PodOwner, report: ReportConflict): void {
  if (owner.kind === 'Job') return; // Kubernetes generates its selector
  const podLabels = owner.spec?.template?.metadata?.labels ?? {};
  if (!selectsLabels(owner.spec?.selector, podLabels)) {
    report(
      owner,
      'spec.selector',
      owner.spec?.selector,
      `a selector that matches its own pods, ${formatFieldValue(podLabels)}`,
      'survives',
    );
  }
}

function readUpdate(planned: UpdatePlan, owner: PodOwner): UpdatePlan {
  const minReadySeconds = owner.kind === 'Job' ? undefined : owner.spec?.minReadySeconds;
  const strategy = readUpdateOrder(owner);
  // a hold only defers the planned rollout
  const isHeld = planned.held && strategy === UpdateStrategy.REPLACE;
  return {
    ...(isHeld ? { strategy: planned.strategy, held: true } : { strategy }),
    minReadySeconds: minReadySeconds ?? (planned.minReadySeconds === undefined ? undefined : 0),
  };
}

function readUpdateOrder({ kind, spec }: PodOwner): UpdateStrategy {
  if (kind === 'StatefulSet') {
    return spec?.updateStrategy?.type === 'OnDelete' ? UpdateStrategy.REPLACE : UpdateStrategy.ROLLING_UPDATE;
  }
  if (kind === 'Job') return UpdateStrategy.REPLACE;
  if (spec?.strategy?.type === 'Recreate') return UpdateStrategy.RECREATE;
  // the only other type is RollingUpdate, and Kubernetes uses 25 % for both values by default
  const { maxSurge = '25%', maxUnavailable = '25%' } = spec?.strategy?.rollingUpdate ?? {};
  if (isZero(maxUnavailable)) return UpdateStrategy.SURGE;
  return isZero(maxSurge) && maxUnavailable === 1 ? UpdateStrategy.ROLLING_UPDATE : UpdateStrategy.RECREATE;
}

function isZero(value: number | string): boolean {
  return value === 0 || value === '0%';
}

// ---- container

/**
 * Reports a patched readiness probe or preStop hook. Another command may be correct, but it can't be checked, and the
 * guarantees depend on the engine's command.
 */
function reportCommandConflicts(
  component: ComponentPlan,
  owner: PodOwner,
  container: Partial<k8s.Container>,
  report: ReportConflict,
): void {
  const plannedReadiness = component.readinessProbe?.command;
  const actualReadiness = container.readinessProbe?.exec?.command?.map(unescapeDollars);
  if (plannedReadiness && actualReadiness && sortedJson(plannedReadiness) !== sortedJson(actualReadiness)) {
    report(
      owner,
      'readinessProbe.exec.command',
      actualReadiness,
      `${formatFieldValue(plannedReadiness)}, which passes when the pod is a full member again`,
      'servesDuringMaintenance',
    );
  }
  const { httpGet } = component.readinessProbe ?? {};
  const actualHttp = container.readinessProbe?.httpGet;
  if (httpGet && actualHttp && !isSameHttpTarget(httpGet, actualHttp)) {
    report(
      owner,
      'readinessProbe.httpGet',
      actualHttp,
      `${httpGet.path} at port ${httpGet.port}, which answers when the pod is a full member again`,
      'servesDuringMaintenance',
    );
  }
  const plannedPreStop = component.termination?.preStop;
  const actualPreStop = container.lifecycle?.preStop?.exec?.command;
  if (plannedPreStop && sortedJson(plannedPreStop) !== sortedJson(actualPreStop ?? null)) {
    report(
      owner,
      'lifecycle.preStop.exec.command',
      actualPreStop,
      `${formatFieldValue(plannedPreStop)}, which waits until the other members can serve without it`,
      'servesDuringMaintenance',
    );
  }
}

function readResources(
  planned: ResourcePlan,
  resources: k8s.ResourceRequirements | undefined,
  owner: PodOwner,
  report: ReportConflict,
): ResourcePlan {
  const requested = parseQuantity(resources?.requests?.memory);
  const limit = parseQuantity(resources?.limits?.memory);
  const isAsDeclared = requested === planned.memoryRequestBytes && limit === planned.memoryBytes;
  if (limit === undefined || (requested !== undefined && requested !== limit && !isAsDeclared)) {
    report(
      owner,
      'memory of the main container',
      `request ${formatFieldValue(resources?.requests?.memory)}, limit ${formatFieldValue(resources?.limits?.memory)}`,
      'the same value for both, because a node that runs out of memory kills pods that use more than they requested',
      'survives',
    );
  }
  const millis = (quantity: unknown) => {
    const cores = parseQuantity(quantity);
    return cores === undefined ? undefined : Math.round(cores * 1000);
  };
  return {
    ...planned,
    cpuMillis: millis(resources?.requests?.cpu ?? resources?.limits?.cpu),
    cpuLimitMillis: millis(resources?.limits?.cpu),
    // without a limit, only the request is guaranteed
    memoryBytes: limit ?? requested ?? 0,
    ...(planned.memoryRequestBytes !== undefined && { memoryRequestBytes: requested }),
  };
}

/** Reads a probe back into a plan. Returns undefined unless it runs a command or has the planned target. */
function readProbe(planned: ProbePlan | undefined, probe: k8s.Probe | undefined): ProbePlan | undefined {
  const hasPlannedUrl = probe?.httpGet && planned?.httpGet && isSameHttpTarget(planned.httpGet, probe.httpGet);
  const hasPlannedPort = probe?.tcpSocket && probe.tcpSocket.port === planned?.tcpSocket?.port;
  if (!probe || !(probe.exec || hasPlannedUrl || hasPlannedPort)) return undefined;
  const failures = probe.failureThreshold ?? 3;
  return {
    command: (probe.exec?.command ?? []).map(unescapeDollars),
    ...(hasPlannedUrl && { httpGet: planned!.httpGet }),
    ...(hasPlannedPort && { tcpSocket: planned!.tcpSocket }),
    periodSeconds: probe.periodSeconds ?? 10,
    timeoutSeconds: probe.timeoutSeconds ?? 1,
    failureThreshold: failures === 3 ? planned?.failureThreshold : failures,
    terminationGracePeriodSeconds: probe.terminationGracePeriodSeconds,
  };
}

function isSameHttpTarget(http: HttpGetPlan, httpGet: k8s.HTTPGetAction): boolean {
  return http.path === httpGet.path && http.port === httpGet.port;
}

function readPreStop(
  planned: TerminationPlan | undefined,
  pod: Partial<k8s.PodSpec>,
  container: Partial<k8s.Container>,
): TerminationPlan | undefined {
  const preStop = container.lifecycle?.preStop?.exec?.command;
  const gracePeriodSeconds = pod.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;
  if (!planned && !preStop && gracePeriodSeconds === DEFAULT_GRACE_SECONDS) return undefined;
  return {
    preStop,
    preStopSeconds: preStop ? (planned?.preStopSeconds ?? 0) : 0,
    stopSeconds: planned?.stopSeconds ?? 0,
    killedAfterSeconds: planned?.killedAfterSeconds,
    gracePeriodSeconds,
  };
}

function readVolume(plan: WorkloadPlan, planned: VolumePlan, owner: PodOwner): VolumePlan {
  const statefulSet = owner.kind === 'StatefulSet' ? owner.spec : undefined;
  const claim = (statefulSet?.volumeClaimTemplates ?? []).find(
    (candidate) => candidate.metadata?.name === planned.name,
  );
  if (!claim) {
    const volume = (owner.spec?.template?.spec?.volumes ?? []).find((candidate) => candidate.name === planned.name);
    return {
      ...planned,
      persistent: volume?.persistentVolumeClaim !== undefined,
      bytes: parseQuantity(volume?.emptyDir?.sizeLimit),
      inMemory: volume?.emptyDir?.medium === 'Memory' ? true : planned.inMemory && false,
    };
  }
  const { whenDeleted = 'Retain', whenScaled = 'Retain' } = statefulSet?.persistentVolumeClaimRetentionPolicy ?? {};
  const retain = whenDeleted === 'Retain' && whenScaled === 'Retain';
  const storageClass = claim.spec?.storageClassName;
  return {
    ...planned,
    persistent: true,
    bytes: parseQuantity(claim.spec?.resources?.requests?.storage),
    retain: retain === (planned.retain ?? true) ? planned.retain : retain,
    storageClass:
      storageClass === (planned.storageClass ?? plan.site.storageClass) ? planned.storageClass : storageClass,
  };
}

// ---- placement

/** Reads the limits for the component's own pods. The user's rules about other pods are ignored. */
function readPlacement(
  plan: WorkloadPlan,
  component: ComponentPlan,
  replicas: number,
  owner: PodOwner,
): PlacementPlan[] | undefined {
  const template = owner.spec?.template ?? {};
  const podLabels = template.metadata?.labels ?? {};
  const selectsOwnPods = (term: Pick<k8s.PodAffinityTerm, 'labelSelector'>) =>
    selectsLabels(term?.labelSelector, podLabels);
  const findDomain = (key: string) => [Domain.HOST, Domain.ZONE].find((over) => topologyKey(plan, over) === key);
  const found: PlacementPlan[] = [];
  const addPlacement = (key: string, maxPods: number, required: boolean) => {
    const domain = findDomain(key);
    if (domain) found.push({ domain, maxPods, required });
  };

  const antiAffinity = template.spec?.affinity?.podAntiAffinity ?? {};
  for (const term of antiAffinity.requiredDuringSchedulingIgnoredDuringExecution ?? []) {
    if (selectsOwnPods(term)) addPlacement(term.topologyKey, 1, true);
  }
  for (const { podAffinityTerm: term } of antiAffinity.preferredDuringSchedulingIgnoredDuringExecution ?? []) {
    if (selectsOwnPods(term)) addPlacement(term.topologyKey, 1, false);
  }
  for (const constraint of template.spec?.topologySpreadConstraints ?? []) {
    const over = findDomain(constraint.topologyKey) ?? FALLBACK_PLACEMENT.domain;
    const hard = constraint.whenUnsatisfiable !== 'ScheduleAnyway';
    // if minDomains is not larger than the number of domains, the skew is relative to the emptiest one and there is no
    // fixed limit
    const isFixedLimit = (constraint.minDomains ?? 1) >= unreachableMinDomains(plan, over, replicas);
    const zones = plan.site.zones.length;
    const even =
      over === Domain.ZONE &&
      hard &&
      constraint.maxSkew === 1 &&
      constraint.minDomains === zones &&
      component.placement?.some((one) => one.even);
    if (selectsOwnPods(constraint)) {
      addPlacement(
        constraint.topologyKey,
        even ? Math.ceil(replicas / zones) : constraint.maxSkew,
        even || (hard && isFixedLimit),
      );
    }
  }
  const planned = component.placement;
  const comparisonKey = (placements: PlacementPlan[]) =>
    placements
      .map(({ domain, maxPods, required }) => `${domain} ${maxPods} ${required}`)
      .sort()
      .join();
  return comparisonKey(found) === comparisonKey(planned ?? []) ? planned : found;
}

/**
 * Returns the components whose pod affinity still keeps them on one node. A component whose pods another pod creates
 * has no object to patch, so it is kept.
 */
function readOnOneNode(plan: WorkloadPlan, find: FindObject): string[] | undefined {
  const templateOf = (name: string) => {
    const component = plan.components.find((each) => each.name === name)!;
    return find(OWNER_KINDS[component.kind], podOwnerName(plan, component))?.spec?.template;
  };
  const templates = (plan.onOneNode ?? []).flatMap((name) => templateOf(name) ?? []);
  const colocatesAll = ({ topologyKey: key, labelSelector }: k8s.PodAffinityTerm) =>
    key === topologyKey(plan, Domain.HOST) &&
    templates.every(({ metadata }) => selectsLabels(labelSelector, metadata?.labels ?? {}));
  return plan.onOneNode?.filter((name) => {
    const template = templateOf(name);
    const terms = template?.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return template === undefined || terms.some(colocatesAll);
  });
}

// ---- PDBs

function readPdbs(
  plan: WorkloadPlan,
  components: ComponentPlan[],
  objects: Manifest[],
  find: FindObject,
  report: ReportConflict,
): PdbPlan[] {
  const podLabels = (component: ComponentPlan) =>
    find(OWNER_KINDS[component.kind], podOwnerName(plan, component))?.spec?.template?.metadata?.labels ?? {};
  return filterByKind('PodDisruptionBudget', objects).flatMap((pdb): PdbPlan[] => {
    const selected = components.filter((component) => selectsLabels(pdb.spec?.selector, podLabels(component)));
    if (selected.length === 0) {
      report(
        pdb,
        'spec.selector',
        pdb.spec?.selector,
        'a selector that matches pods, because the PDB protects nothing otherwise',
        'servesDuringMaintenance',
      );
      return [];
    }
    const names = selected.map((component) => component.name);
    const planned = plan.pdbs.find(({ components: theirs }) => [...theirs].sort().join() === [...names].sort().join());
    const pods = selected.reduce((sum, component) => sum + component.replicas, 0);
    return [
      {
        ...planned,
        components: planned?.components ?? names,
        maxUnavailable: allowedEvictions(pdb.spec ?? {}, pods),
      },
    ];
  });
}

/**
 * Returns the number of evictions that a PDB allows while all pods are healthy. Kubernetes rounds percentages up.
 */
function allowedEvictions({ maxUnavailable, minAvailable }: k8s.PodDisruptionBudgetSpec, pods: number): number {
  const count = (value: number | string) =>
    typeof value === 'string' && value.endsWith('%')
      ? Math.ceil((Number(value.slice(0, -1)) * pods) / 100)
      : Number(value);
  if (maxUnavailable !== undefined) return count(maxUnavailable);
  return minAvailable === undefined ? 0 : Math.max(0, pods - count(minAvailable));
}

// ---- selectors

function formatFieldValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  return typeof value === 'string' ? value : sortedJson(value);
}
