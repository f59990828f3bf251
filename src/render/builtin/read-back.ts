import { fromLiteral } from './command';
import { sortedJson } from './content-hash';
import { jobOf } from './cron-job';
import { Manifest } from './manifest';
import { memberEndpointName, ownerName } from './names';
import { topologyKey, unreachableDomains } from './placement';
import { parseQuantity } from './quantity';
import type * as k8s from '../../core/manifests/k8s';
import { Fields } from '../../core/manifests/value';
import {
  BudgetPlan,
  CheckPlan,
  ComponentLife,
  ComponentPlan,
  ConflictPlan,
  Domain,
  EndpointRole,
  Failure,
  FarewellPlan,
  HttpCheckPlan,
  PlacementPlan,
  ResourcePlan,
  UpdateOrder,
  UpdatePlan,
  VolumePlan,
  WorkloadPlan,
} from '../../core/plan';

/*
 * Reads the plan back from the objects. Values that the rules need are read from the objects; values that objects don't contain are copied from the plan.
 * Without patches the result equals the plan, as a test checks, so every difference comes from a patch.
 */

/** Reports a patch with an effect that can't be expressed in a plan. */
type Report = (
  object: Pick<Known, 'kind' | 'metadata'>,
  field: string,
  got: unknown,
  expected: string,
  guarantee: 'survives' | 'servesDuringMaintenance',
) => void;

type Find = <Name extends Kind>(kind: Name, name: string | undefined) => OfKind<Name> | undefined;

/** A patch can remove any field, so this file also reads required fields with `?.`. */
type Owner = k8s.StatefulSet | k8s.Deployment | k8s.Job;
type Known = Owner | k8s.Service | k8s.PodDisruptionBudget;
type Kind = Known['kind'];
type OfKind<Name extends Kind> = Extract<Known, { kind: Name }>;

function ofKind<Name extends Kind>(kind: Name, objects: Manifest[]): OfKind<Name>[] {
  return objects.filter((object): object is OfKind<Name> => object.kind === kind);
}

const KINDS: Record<ComponentLife, Owner['kind']> = {
  [ComponentLife.MEMBER]: 'StatefulSet',
  [ComponentLife.STATELESS]: 'Deployment',
  [ComponentLife.RUN_TO_COMPLETION]: 'Job',
};

const NO_PLACE = { over: Domain.HOST, atMost: 0 };
/** The default of Kubernetes. */
const GRACE_SECONDS = 30;

export function readBack(plan: WorkloadPlan, objects: Manifest[]): WorkloadPlan {
  const conflicts: ConflictPlan[] = [...plan.conflicts];
  const report: Report = (object, field, got, expected, guarantee) => {
    const promised =
      guarantee === 'survives' ? plan.promise.survives !== Failure.NONE : plan.promise.servesDuringMaintenance;
    if (!promised) return;
    conflicts.push({
      setting: `${object.kind} ${object.metadata?.name}: ${field}`,
      got: text(got),
      expected,
      guarantee,
    });
  };
  const withJobs = objects.map(jobOf);
  const find: Find = (kind, name) => ofKind(kind, withJobs).find((object) => object.metadata?.name === name);

  const components = plan.components.map((component) => {
    const owner = find(KINDS[component.life], ownerName(plan, component));
    if (!owner) return component;
    if (owner.kind === 'StatefulSet') {
      checkStatefulSet(owner, component, report);
      checkHeadless(owner, find('Service', owner.spec?.serviceName), report);
      checkExposed(plan, component, find, report);
    }
    if (component.ranks) conflicts.push(...rankNames(find('Service', owner.spec?.template?.spec?.subdomain)));
    checkSelector(owner, report);
    return readComponent(plan, component, owner, report);
  });
  const budgets = readBudgets(plan, components, objects, find, report);
  return { ...plan, components, budgets, conflicts, onOneNode: readOnOneNode(plan, find) };
}

function readComponent(plan: WorkloadPlan, component: ComponentPlan, owner: Owner, report: Report): ComponentPlan {
  const pod = owner.spec?.template?.spec ?? {};
  const container: Partial<k8s.Container> =
    (pod.containers ?? []).find((candidate) => candidate.name === component.name) ?? {};
  checkCommands(component, owner, container, report);
  const written = owner.kind === 'Job' ? (owner.spec?.parallelism ?? 1) : (owner.spec?.replicas ?? 1);
  const replicas = component.suspended && written === 0 ? component.replicas : written;
  return {
    ...component,
    replicas,
    image: container.image ?? component.image,
    resources: readResources(component.resources, container.resources, owner, report),
    gate: readProbe(component.gate, container.readinessProbe),
    alive: readProbe(component.alive, container.livenessProbe),
    farewell: readFarewell(component.farewell, pod, container),
    placement: readPlacement(plan, component, replicas, owner),
    volumes: component.volumes?.map((volume) => readVolume(plan, volume, owner)),
    update: readUpdate(component.update, owner),
  };
}

// ---- workload object

function checkStatefulSet(owner: k8s.StatefulSet, component: ComponentPlan, report: Report): void {
  const { podManagementPolicy = 'OrderedReady', updateStrategy = {}, replicas = 1 } = owner.spec ?? {};
  if (podManagementPolicy !== 'Parallel' && component.gate && replicas > 1) {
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
  const atOnce = updateStrategy.rollingUpdate?.maxUnavailable ?? 1;
  if (atOnce !== 1) {
    report(
      owner,
      'spec.updateStrategy.rollingUpdate.maxUnavailable',
      atOnce,
      '1, because only one member may restart at a time',
      'servesDuringMaintenance',
    );
  }
}

function checkHeadless(owner: k8s.StatefulSet, service: k8s.Service | undefined, report: Report): void {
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

/** Nodes of a training job find each other by DNS name. Without these fields they would wait forever. */
function rankNames(service: k8s.Service | undefined): ConflictPlan[] {
  if (!service) return [];
  const expected: k8s.Service['spec'] = { clusterIP: 'None', publishNotReadyAddresses: true };
  return (['clusterIP', 'publishNotReadyAddresses'] as const)
    .filter((field) => service.spec?.[field] !== expected[field])
    .map((field) => ({
      setting: `Service ${service.metadata?.name}: spec.${field}`,
      got: text(service.spec?.[field]),
      expected: `${expected[field]}, because each node needs a DNS name when it starts`,
      guarantee: 'the guarantees',
    }));
}

/** Clients must reach members with data even if they are not ready. */
function checkExposed(plan: WorkloadPlan, component: ComponentPlan, find: Find, report: Report): void {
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

function checkSelector(owner: Owner, report: Report): void {
  if (owner.kind === 'Job') return; // Kubernetes generates its selector
  const podLabels = owner.spec?.template?.metadata?.labels ?? {};
  if (!selects(owner.spec?.selector, podLabels)) {
    report(
      owner,
      'spec.selector',
      owner.spec?.selector,
      `a selector that matches its own pods, ${text(podLabels)}`,
      'survives',
    );
  }
}

function readUpdate(planned: UpdatePlan, owner: Owner): UpdatePlan {
  const minReadySeconds = owner.kind === 'Job' ? undefined : owner.spec?.minReadySeconds;
  return {
    order: readOrder(owner),
    settleSeconds: minReadySeconds ?? (planned.settleSeconds === undefined ? undefined : 0),
  };
}

function readOrder({ kind, spec }: Owner): UpdateOrder {
  if (kind === 'StatefulSet') {
    return spec?.updateStrategy?.type === 'OnDelete' ? UpdateOrder.REPLACE : UpdateOrder.SERIAL;
  }
  if (kind === 'Job') return UpdateOrder.REPLACE;
  if (spec?.strategy?.type === 'Recreate') return UpdateOrder.ALL_AT_ONCE;
  // the only other type is RollingUpdate, and Kubernetes uses 25 % for both values by default
  const { maxSurge = '25%', maxUnavailable = '25%' } = spec?.strategy?.rollingUpdate ?? {};
  if (isZero(maxUnavailable)) return UpdateOrder.SURGE;
  return isZero(maxSurge) && maxUnavailable === 1 ? UpdateOrder.SERIAL : UpdateOrder.ALL_AT_ONCE;
}

function isZero(value: number | string): boolean {
  return value === 0 || value === '0%';
}

// ---- container

/** Another command may be correct, but it can't be checked. The guarantees depend on the engine's command. */
function checkCommands(
  component: ComponentPlan,
  owner: Owner,
  container: Partial<k8s.Container>,
  report: Report,
): void {
  const gate = component.gate?.command;
  const gotGate = container.readinessProbe?.exec?.command?.map(fromLiteral);
  if (gate && gotGate && sortedJson(gate) !== sortedJson(gotGate)) {
    report(
      owner,
      'readinessProbe.exec.command',
      gotGate,
      `${text(gate)}, which passes when the pod is a full member again`,
      'servesDuringMaintenance',
    );
  }
  const { http } = component.gate ?? {};
  const gotHttp = container.readinessProbe?.httpGet;
  if (http && gotHttp && !isAsked(http, gotHttp)) {
    report(
      owner,
      'readinessProbe.httpGet',
      gotHttp,
      `${http.path} at port ${http.port}, which answers when the pod is a full member again`,
      'servesDuringMaintenance',
    );
  }
  const farewell = component.farewell?.command;
  const gotFarewell = container.lifecycle?.preStop?.exec?.command;
  if (farewell && sortedJson(farewell) !== sortedJson(gotFarewell ?? null)) {
    report(
      owner,
      'lifecycle.preStop.exec.command',
      gotFarewell,
      `${text(farewell)}, which waits until the other members can serve without it`,
      'servesDuringMaintenance',
    );
  }
}

function readResources(
  planned: ResourcePlan,
  resources: k8s.ResourceRequirements | undefined,
  owner: Owner,
  report: Report,
): ResourcePlan {
  const requested = parseQuantity(resources?.requests?.memory);
  const limit = parseQuantity(resources?.limits?.memory);
  if (limit === undefined || (requested !== undefined && requested !== limit)) {
    report(
      owner,
      'memory of the main container',
      `request ${text(resources?.requests?.memory)}, limit ${text(resources?.limits?.memory)}`,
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
  };
}

/** A probe only equals the planned one if it has the same command or URL. */
function readProbe(planned: CheckPlan | undefined, probe: k8s.Probe | undefined): CheckPlan | undefined {
  const asked = probe?.httpGet && planned?.http && isAsked(planned.http, probe.httpGet);
  if (!probe?.exec && !asked) return undefined;
  const failures = probe.failureThreshold ?? 3;
  return {
    command: (probe.exec?.command ?? []).map(fromLiteral),
    ...(asked && { http: planned!.http }),
    everySeconds: probe.periodSeconds ?? 10,
    timeoutSeconds: probe.timeoutSeconds ?? 1,
    failures: failures === 3 ? planned?.failures : failures,
    graceSeconds: probe.terminationGracePeriodSeconds,
  };
}

function isAsked(http: HttpCheckPlan, httpGet: k8s.HTTPGetAction): boolean {
  return http.path === httpGet.path && http.port === httpGet.port;
}

function readFarewell(
  planned: FarewellPlan | undefined,
  pod: Partial<k8s.PodSpec>,
  container: Partial<k8s.Container>,
): FarewellPlan | undefined {
  const command = container.lifecycle?.preStop?.exec?.command;
  const graceSeconds = pod.terminationGracePeriodSeconds ?? GRACE_SECONDS;
  if (!planned && !command && graceSeconds === GRACE_SECONDS) return undefined;
  return {
    command,
    waitSeconds: command ? (planned?.waitSeconds ?? 0) : 0,
    stopSeconds: planned?.stopSeconds ?? 0,
    killedAfterSeconds: planned?.killedAfterSeconds,
    graceSeconds,
  };
}

function readVolume(plan: WorkloadPlan, planned: VolumePlan, owner: Owner): VolumePlan {
  const statefulSet = owner.kind === 'StatefulSet' ? owner.spec : undefined;
  const claim = (statefulSet?.volumeClaimTemplates ?? []).find(
    (candidate) => candidate.metadata?.name === planned.name,
  );
  if (!claim) {
    const volume = (owner.spec?.template?.spec?.volumes ?? []).find((candidate) => candidate.name === planned.name);
    return {
      ...planned,
      durable: volume?.persistentVolumeClaim !== undefined,
      bytes: parseQuantity(volume?.emptyDir?.sizeLimit),
      inMemory: volume?.emptyDir?.medium === 'Memory' ? true : planned.inMemory && false,
    };
  }
  const { whenDeleted = 'Retain', whenScaled = 'Retain' } = statefulSet?.persistentVolumeClaimRetentionPolicy ?? {};
  const retain = whenDeleted === 'Retain' && whenScaled === 'Retain';
  const storageClass = claim.spec?.storageClassName;
  return {
    ...planned,
    durable: true,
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
  owner: Owner,
): PlacementPlan[] | undefined {
  const template = owner.spec?.template ?? {};
  const podLabels = template.metadata?.labels ?? {};
  const own = (term: Pick<k8s.PodAffinityTerm, 'labelSelector'>) => selects(term?.labelSelector, podLabels);
  const domain = (key: string) => [Domain.HOST, Domain.ZONE].find((over) => topologyKey(plan, over) === key);
  const found: PlacementPlan[] = [];
  const note = (key: string, atMost: number, hard: boolean) => {
    const over = domain(key);
    if (over) found.push({ over, atMost, hard });
  };

  const apart = template.spec?.affinity?.podAntiAffinity ?? {};
  for (const term of apart.requiredDuringSchedulingIgnoredDuringExecution ?? []) {
    if (own(term)) note(term.topologyKey, 1, true);
  }
  for (const { podAffinityTerm: term } of apart.preferredDuringSchedulingIgnoredDuringExecution ?? []) {
    if (own(term)) note(term.topologyKey, 1, false);
  }
  for (const constraint of template.spec?.topologySpreadConstraints ?? []) {
    const over = domain(constraint.topologyKey) ?? NO_PLACE.over;
    const hard = constraint.whenUnsatisfiable !== 'ScheduleAnyway';
    // if minDomains is not larger than the number of domains, the skew is relative to the emptiest one and there is no fixed limit
    const caps = (constraint.minDomains ?? 1) >= unreachableDomains(plan, over, replicas);
    const zones = plan.site.zones.length;
    const even =
      over === Domain.ZONE &&
      hard &&
      constraint.maxSkew === 1 &&
      constraint.minDomains === zones &&
      component.placement?.some((one) => one.even);
    if (own(constraint)) {
      note(constraint.topologyKey, even ? Math.ceil(replicas / zones) : constraint.maxSkew, even || (hard && caps));
    }
  }
  const planned = component.placement;
  const words = (placements: PlacementPlan[]) =>
    placements
      .map(({ over, atMost, hard }) => `${over} ${atMost} ${hard}`)
      .sort()
      .join();
  return words(found) === words(planned ?? []) ? planned : found;
}

/** Returns the components whose pods still need the node of the others. Those without an object, which another pod creates, can't be patched. */
function readOnOneNode(plan: WorkloadPlan, find: Find): string[] | undefined {
  const templateOf = (name: string) => {
    const component = plan.components.find((each) => each.name === name)!;
    return find(KINDS[component.life], ownerName(plan, component))?.spec?.template;
  };
  const templates = (plan.onOneNode ?? []).flatMap((name) => templateOf(name) ?? []);
  const joinsAll = ({ topologyKey: key, labelSelector }: k8s.PodAffinityTerm) =>
    key === topologyKey(plan, Domain.HOST) &&
    templates.every(({ metadata }) => selects(labelSelector, metadata?.labels ?? {}));
  return plan.onOneNode?.filter((name) => {
    const template = templateOf(name);
    const terms = template?.spec?.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return template === undefined || terms.some(joinsAll);
  });
}

// ---- budgets

function readBudgets(
  plan: WorkloadPlan,
  components: ComponentPlan[],
  objects: Manifest[],
  find: Find,
  report: Report,
): BudgetPlan[] {
  const podLabels = (component: ComponentPlan) =>
    find(KINDS[component.life], ownerName(plan, component))?.spec?.template?.metadata?.labels ?? {};
  return ofKind('PodDisruptionBudget', objects).flatMap((budget): BudgetPlan[] => {
    const selected = components.filter((component) => selects(budget.spec?.selector, podLabels(component)));
    if (selected.length === 0) {
      report(
        budget,
        'spec.selector',
        budget.spec?.selector,
        'a selector that matches pods, because the PDB protects nothing otherwise',
        'servesDuringMaintenance',
      );
      return [];
    }
    const names = selected.map((component) => component.name);
    const planned = plan.budgets.find(
      ({ components: theirs }) => [...theirs].sort().join() === [...names].sort().join(),
    );
    const pods = selected.reduce((sum, component) => sum + component.replicas, 0);
    return [{ ...planned, components: planned?.components ?? names, maxUnavailable: allowed(budget.spec ?? {}, pods) }];
  });
}

/** Returns the number of evictions that a budget allows while all pods are healthy. Kubernetes rounds percentages up. */
function allowed({ maxUnavailable, minAvailable }: k8s.PodDisruptionBudgetSpec, pods: number): number {
  const count = (value: number | string) =>
    typeof value === 'string' && value.endsWith('%')
      ? Math.ceil((Number(value.slice(0, -1)) * pods) / 100)
      : Number(value);
  if (maxUnavailable !== undefined) return count(maxUnavailable);
  return minAvailable === undefined ? 0 : Math.max(0, pods - count(minAvailable));
}

// ---- selectors

/** Whether a label selector matches these labels. A missing selector matches nothing, and an empty one matches everything. */
export function selects(selector: Fields | undefined, podLabels: Record<string, string>): boolean {
  if (!selector) return false;
  const matches = Object.entries(selector.matchLabels ?? {}).every(([key, value]) => podLabels[key] === value);
  return (
    matches &&
    (selector.matchExpressions ?? []).every(({ key, operator, values = [] }: Fields) => {
      switch (operator) {
        case 'In':
          return key in podLabels && values.includes(podLabels[key]);
        case 'NotIn':
          return !(key in podLabels && values.includes(podLabels[key]));
        case 'Exists':
          return key in podLabels;
        case 'DoesNotExist':
          return !(key in podLabels);
        default:
          return false;
      }
    })
  );
}

function text(value: unknown): string {
  if (value === undefined) return 'nothing';
  return typeof value === 'string' ? value : sortedJson(value);
}
