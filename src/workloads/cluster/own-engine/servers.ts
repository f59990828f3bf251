import { Duration } from 'cdk8s';
import {
  checkEnginePath,
  containerPlan,
  filePlans,
  LONG_RUNNING_FIELDS,
  refuseFields,
  SERVER_RESOURCES,
} from './containers';
import { EngineContainer, EngineSpec, EngineStatefulSet, PortAccess } from './engine-spec';
import { refuse } from '../../../core/guarantees/message';
import {
  Audience,
  CertificatePlan,
  ComponentKind,
  ComponentPlan,
  Credentials,
  EndpointPlan,
  EndpointRole,
  GroupPlan,
  MemberSelection,
  MonitoringPlan,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../core/plan';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { serviceDnsNames } from '../../../render/builtin/names';
import { clusterCertificate, tlsSecretName } from '../clients/credentials';
import { PlanRequest } from '../engine';
import { fullHeadlessName } from '../members/addresses';
import { dataVolume } from '../members/data-volume';
import { memberPlacement } from '../members/placement';

/* Derives the plan of an engine's servers from its spec. */

const DEFAULT_GRACE_PERIOD = Duration.seconds(30);

const AUDIENCES: Record<PortAccess, Audience> = {
  [PortAccess.CLIENTS]: Audience.CLIENTS,
  [PortAccess.PEERS]: Audience.PEERS,
  [PortAccess.MONITORING]: Audience.MONITORING,
};

/** Returns the plan without tasks. @throws if the spec contradicts itself, or ignores a prop of the cluster */
export function serversPlan(request: PlanRequest, spec: EngineSpec): WorkloadPlan {
  const { name, namespaceName, guarantees, site, acceptedRisks } = request;
  const serving = resolveServingSet(request, spec);
  const groups = spec.statefulSets.map((set) => set.replication._toGroup(set.name, set.replicas ?? request.replicas));
  checkSpec(request, spec, groups);
  const components = spec.statefulSets.map((set, at) => component(request, spec, set, groups[at]));
  // The first certificate is the one that clients see.
  const certified = spec.tlsPath === undefined ? [] : [...new Set([serving, ...spec.statefulSets])];
  return {
    name,
    namespaceName,
    system: spec.system,
    version: spec.version,
    guarantees,
    site,
    components,
    groups,
    pdbs: components
      .filter(({ replicas }) => replicas > 1)
      .map((one) => ({ components: [one.name], maxUnavailable: 1 })),
    endpoints: endpoints(spec, serving),
    certificates: certified.map((set) => certificate(request, spec, set, set === serving)),
    monitoring: monitoring(request, spec),
    scriptImage: imageName(IMAGES.bash, request.imageRegistry),
    tasks: [],
    acceptedRisks,
    conflicts: [],
  };
}

function portsWith(access: PortAccess, ...sets: EngineStatefulSet[]) {
  return sets.flatMap(({ ports }) => ports.filter((port) => port.access === access));
}

/** Returns the StatefulSet that clients connect to. */
function resolveServingSet({ path }: PlanRequest, { statefulSets }: EngineSpec): EngineStatefulSet {
  const serving = statefulSets.filter((set) => portsWith(PortAccess.CLIENTS, set).length > 0);
  if (serving.length === 1) return serving[0];
  return refuse({
    path,
    what: 'engine: statefulSets',
    problem: `${serving.map(({ name }) => name).join(' and ') || 'none of them'} ${serving.length > 1 ? 'have ports' : 'has a port'} for clients, but one Service leads to one StatefulSet`,
    change: 'write access: PortAccess.CLIENTS in exactly one of them',
  });
}

function checkSpec({ path, storage }: PlanRequest, spec: EngineSpec, groups: GroupPlan[]): void {
  const { statefulSets } = spec;
  if (spec.credentials === Credentials.CERTIFICATE && spec.tlsPath === undefined) {
    const problem = 'clients can only log in with certificates over TLS';
    refuse({ path, what: 'engine: credentials', problem, change: "write tlsPath: '/tls'" });
  }
  if (spec.tlsPath !== undefined) checkEnginePath(path, 'engine: tlsPath', spec.tlsPath);
  statefulSets.forEach(({ name, dataPath, emptyDirs = [], storageSize }, at) => {
    const what = `engine: statefulSets[${at}]`;
    for (const folder of emptyDirs) checkEnginePath(path, `${what}.emptyDirs`, folder);
    if (dataPath !== undefined) checkEnginePath(path, `${what}.dataPath`, dataPath);
    if (dataPath !== undefined || !(groups[at].holdsState || storageSize)) return;
    const problem = `the ${name} pods have no volume for their data`;
    refuse({ path, what, problem, change: "write dataPath: '/data'" });
  });
  if (storage.persistent && statefulSets.every(({ dataPath }) => dataPath === undefined)) {
    const change = 'write storage: DataStorage.ephemeral(Size.mebibytes(1))';
    refuse({ path, what: 'storage', problem: 'the engine has no dataPath, so it stores nothing', change });
  }
  // `survives` counts the pods of all groups with one name together.
  const repeated = groups.find(({ name }, at) => groups.findIndex((other) => other.name === name) !== at);
  if (repeated) {
    const problem = `two StatefulSets or quorums have the name '${repeated.name}'`;
    refuse({ path, what: 'engine: statefulSets', problem, change: 'rename one of them' });
  }
}

function component(request: PlanRequest, spec: EngineSpec, set: EngineStatefulSet, group: GroupPlan): ComponentPlan {
  const {
    name,
    ports,
    replicas = request.replicas,
    dataPath,
    emptyDirs = [],
    initContainers = [],
    sidecars = [],
  } = set;
  const index = spec.statefulSets.indexOf(set);
  const what = `engine: statefulSets[${index}]`;
  refuseFields(request, `${what}.container`, set.container, ['name']);
  const { preStop, ...server } = containerPlan(request, set.container, {
    what: `${what}.container`,
    name,
    ports,
    declaresPorts: true,
    defaultResources: SERVER_RESOURCES,
    declaredResources: index === 0 ? request.resources : undefined,
  });
  const bytes = set.storageSize ? set.storageSize.toKibibytes() * 1024 : request.storage.bytes;
  const gracePeriodSeconds = (set.terminationGracePeriod ?? DEFAULT_GRACE_PERIOD).toSeconds();
  const peers = spec.statefulSets.map((each) => each.name);
  return {
    ...server,
    kind: ComponentKind.STATEFUL_SET,
    replicas,
    userWords: server.command?.length,
    runAsUser: spec.runAsUser,
    initContainers: helperPlans(request, `${what}.initContainers`, set, initContainers, LONG_RUNNING_FIELDS),
    addedContainers: helperPlans(request, `${what}.sidecars`, set, sidecars, []),
    files: filePlans(request, what, [set.container, ...initContainers, ...sidecars]),
    ports: ports.map(({ access, ...port }) => ({
      ...port,
      audience: AUDIENCES[access],
      peers: access === PortAccess.MONITORING ? undefined : peers,
    })),
    volumes: [
      ...(dataPath === undefined ? [] : [dataVolume(dataPath, { ...request.storage, bytes })]),
      ...emptyDirs.map((path, at) => ({ name: `empty-${at}`, path, persistent: false })),
    ],
    secrets:
      spec.tlsPath === undefined ? [] : [{ name: 'tls', secretName: tlsSecretName(request, name), path: spec.tlsPath }],
    termination: { preStop, preStopSeconds: 0, stopSeconds: gracePeriodSeconds, gracePeriodSeconds },
    update: { strategy: UpdateStrategy.ROLLING_UPDATE, minReadySeconds: set.minReady?.toSeconds() },
    placement: memberPlacement(request.guarantees, request.site, replicas),
    fixedOnDisk: set.immutableSettings,
    fullCopies: group.copies >= replicas,
    drainsFirst: request.drainsFirst && group.holdsState,
    pod: request.pods,
  };
}

function helperPlans(
  request: PlanRequest,
  list: string,
  { ports }: EngineStatefulSet,
  containers: EngineContainer[],
  refusedFields: readonly (keyof EngineContainer)[],
) {
  return containers.map((container, at) => {
    const what = `${list}[${at}]`;
    const { name = refuse({ path: request.path, what, problem: 'it has no name', change: "write name: 'helper'" }) } =
      container;
    refuseFields(request, what, container, refusedFields);
    return containerPlan(request, container, { what, name, ports });
  });
}

function endpoints({ credentials, tlsPath }: EngineSpec, set: EngineStatefulSet): EndpointPlan[] {
  const pods = set.replication._hasFixedPrimary
    ? { role: EndpointRole.PRIMARY, selectedBy: MemberSelection.ORDINAL }
    : { role: EndpointRole.ANY, selectedBy: MemberSelection.ALL };
  return portsWith(PortAccess.CLIENTS, set).map(({ name }) => ({
    ...pods,
    name,
    component: set.name,
    port: name,
    encrypted: tlsPath !== undefined,
    credentials,
  }));
}

function certificate(request: PlanRequest, spec: EngineSpec, set: EngineStatefulSet, serves: boolean): CertificatePlan {
  const { name, namespaceName, site } = request;
  const service = serves ? serviceDnsNames(`${name}.${namespaceName}.svc`, site).reverse() : [];
  // The library can't know whether the servers compare the subjects of their clients and peers.
  const isLogin = spec.credentials === Credentials.CERTIFICATE || portsWith(PortAccess.PEERS, set).length > 0;
  return {
    ...clusterCertificate(request, set.name, [`*.${fullHeadlessName(request, set.name)}`, ...service]),
    // the names of clients have no dot
    commonName: `${name}.${set.name}`,
    ...(isLogin && { logsInAs: 'a client or a peer of the servers', acceptsAnySubject: true }),
  };
}

function monitoring({ path, metrics }: PlanRequest, spec: EngineSpec): MonitoringPlan | undefined {
  const [port] = portsWith(PortAccess.MONITORING, ...spec.statefulSets);
  if (!metrics || !port) return undefined;
  const { collectorNamespace, scrape, image, dashboard, runbooks } = metrics;
  if (image !== undefined || dashboard || runbooks !== undefined) {
    const problem = 'your engine serves its metrics itself, and has no dashboard and no alerts';
    refuse({ path, what: 'metrics', problem, change: 'write Metrics.ofSystem() without dashboard and runbooks' });
  }
  const unscraped = spec.statefulSets.find((set) => {
    const names = portsWith(PortAccess.MONITORING, set).map(({ name }) => name);
    return names.length > 0 && !names.includes(port.name);
  });
  if (unscraped) {
    const problem = `Prometheus scrapes only the ports named ${port.name}, and the ${unscraped.name} pods have none`;
    refuse({ path, what: 'engine: statefulSets', problem, change: `give their port for monitoring that name` });
  }
  return { port: port.name, path: spec.metricsPath, collectorNamespace, scrape, alerts: [] };
}
