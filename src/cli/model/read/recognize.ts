import { readServerData, ServerData } from './data';
import { findOwnEngineDefinition } from './own-engine';
import { SYSTEMS } from '../../../catalogue/systems';
import { objectNameOf } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { ServerContainer, ServerPool, SystemDefinition } from '../../../support/model/definition';
import { parseImage } from '../../../support/model/read/image';
import { Inventory } from '../../../support/model/read/inventory';
import { containerCommandLine } from '../../../support/model/read/setting-sources';
import { Settings } from '../../../support/model/read/settings';
import {
  isDurable,
  likelyDataMount,
  writableMounts,
  unboundVolume,
  USE_CLAIM_ADVICE,
} from '../../../support/model/read/storage';
import { podSpecOf, readReadiness, readMinReplicas, readRestartBatchSize } from '../../../support/model/read/workload';
import { PodSet, Pool } from '../../../support/model/system';
import { originalVersion } from '../version-fit';

/** A workload that runs a system, or a proxy that may belong to one. */
export interface RecognizedServer {
  readonly system: SystemDefinition;
  readonly podSet: PodSet;
  readonly pool: ServerPool;
  readonly isProxy: boolean;
  readonly version?: string;
  readonly container: Fields;
  /** Undefined for a role without data. */
  readonly data?: ServerData;
  /** Whether the settings keep the data only in memory. */
  readonly inMemory: boolean;
}

/** Images that have the name of a system, but are tools for it. */
const TOOL_IMAGES =
  /exporter|operator|reloader|backup|admin|dashboard|console|commander|insight|manager|injector|[-_](ui|cli|client|box|k8s|tools?)$/;

/** Arguments with which the entrypoint of an image starts its server. */
const ENTRYPOINT_ARGUMENTS = /^($|-|(server|agent|start|start-single-node)(\s|$))/;

/** Returns the system that a workload runs. A proxy may fit several systems. */
export function recognizeWorkload(template: PodSet, inventory: Inventory): RecognizedServer[] {
  const found = recognizeServers(template, inventory);
  if (found.length === 0 || found[0].isProxy) {
    const ownEngineServer = findOwnEngineServer(template, inventory);
    if (ownEngineServer) return [ownEngineServer];
  }
  return found[0]?.isProxy ? found : [...found.filter(({ data }) => data), ...found].slice(0, 1);
}

/** Returns the server of a workload that a user's engine has planned. The library renders its main container first. */
function findOwnEngineServer(template: PodSet, inventory: Inventory): RecognizedServer | undefined {
  const system = findOwnEngineDefinition(template.source);
  const [container] = asMaps(podSpecOf(template.source).containers);
  if (!system || !container) return undefined;
  const server = readServer(template, container, inventory);
  return recognizedServer(system, template, container, server, system.roleOf(server), inventory);
}

/** Returns the server in each container of a workload that has one. */
export function recognizeServers(template: PodSet, inventory: Inventory): RecognizedServer[] {
  const containers = nonToolContainers(template);
  const firstImage = parseImage(containers[0]?.image).name;
  const proxied = SYSTEMS.filter(({ proxyImages }) => proxyImages?.test(firstImage));
  if (proxied.length > 0) {
    const server = readServer(template, containers[0], inventory);
    return proxied.map((system) => recognizedServer(system, template, containers[0], server, undefined, inventory));
  }
  return containers.flatMap((container) => {
    const signs = readContainerSigns(container);
    const hasDurableMount = () =>
      likelyDataMount(writableMounts(template.source, container, inventory).filter(isDurable)) !== undefined;
    const byImage = (system: SystemDefinition) => Number(system.images.test(signs.image));
    return SYSTEMS.filter((system) => isServerOfSystem(system, signs, hasDurableMount))
      .sort((a, b) => byImage(b) - byImage(a))
      .flatMap((system) => {
        const server = readServer(template, container, inventory);
        const role = system.roleOf(server);
        return role === undefined ? [] : [recognizedServer(system, template, container, server, role, inventory)];
      })
      .slice(0, 1);
  });
}

/** Ports of known systems that many other programs use. */
const COMMON_PORTS = [8123, 8201, 8300, 9000, 9092, 9300];

/** Returns a system of which a workload has the image or the port, although it may not run a server of it. */
export function findSimilarSystem(template: PodSet): SystemDefinition | undefined {
  const containers = nonToolContainers(template)
    .map(readContainerSigns)
    .filter(({ image }) => !/proxy/.test(image) && !SYSTEMS.some(({ proxyImages }) => proxyImages?.test(image)));
  const listens = ({ signs }: SystemDefinition, { ports }: ContainerSigns) =>
    ports.some((port) => signs.ports.includes(port) && !COMMON_PORTS.includes(port));
  const isServer = ({ images }: SystemDefinition, { image, command }: ContainerSigns) =>
    images.test(image) && command === '';
  return SYSTEMS.find((system) =>
    containers.some((container) => listens(system, container) || isServer(system, container)),
  );
}

function nonToolContainers({ source }: PodSet): Fields[] {
  return asMaps(podSpecOf(source).containers).filter(({ image }) => !TOOL_IMAGES.test(parseImage(image).name));
}

interface ContainerSigns {
  readonly image: string;
  readonly name: string;
  readonly command: string;
  readonly ports: readonly number[];
  readonly variables: readonly string[];
  readonly mountPaths: readonly string[];
}

function readContainerSigns(container: Fields): ContainerSigns {
  const image = parseImage(container.image).name;
  const variables = asMaps(container.env).map(({ name }) => scalarText(name) ?? '');
  const mountPaths = asMaps(container.volumeMounts).map(({ mountPath }) => scalarText(mountPath) ?? '');
  return {
    image,
    name: `${image} ${scalarText(container.name)}`,
    command: containerCommandLine(container),
    ports: portsOf(container),
    variables,
    mountPaths,
  };
}

function isServerOfSystem(
  { images, signs, data }: SystemDefinition,
  { image, name, command, ports, variables, mountPaths }: ContainerSigns,
  hasDurableMount: () => boolean,
): boolean {
  const hasPort = ports.some((one) => signs.ports.includes(one));
  const hasCommand = signs.command.test(command);
  const hasVariable = variables.some((one) => signs.variable?.test(one));
  // clients and tasks use the images of servers, too
  if (images.test(image)) {
    return hasPort || hasCommand || hasVariable || ENTRYPOINT_ARGUMENTS.test(command) || hasDurableMount();
  }
  if (
    [hasPort, hasCommand, hasVariable, signs.name.test(name)].filter(Boolean).length >= 2 ||
    (hasVariable && hasDurableMount())
  ) {
    return true;
  }
  // clients have the variables with the password, too, and their names often contain that of the system
  const hasInitVariable = variables.some((one) => data.firstStartVariables?.test(one));
  const hasDataFolder = mountPaths.some(
    (path) => /^\/(var\/lib|bitnami|usr\/share)\//.test(path) && signs.name.test(path),
  );
  return [hasPort, hasInitVariable, hasDataFolder].filter(Boolean).length >= 2;
}

function portsOf(container: Fields): number[] {
  const ports = [
    ...asMaps(container.ports).map(({ containerPort }) => containerPort),
    at(container, 'readinessProbe', 'tcpSocket', 'port'),
  ];
  return ports.filter((port) => typeof port === 'number');
}

function readServer({ source, labels }: PodSet, container: Fields, inventory: Inventory): ServerContainer {
  const pod = podSpecOf(source);
  const roles = Object.entries(labels)
    .filter(([key]) => /(^|\/)(component|role)$/.test(key))
    .map(([, value]) => value);
  return {
    image: parseImage(container.image).name,
    version: parseImage(container.image).version,
    names: [scalarText(container.name), ...roles, objectNameOf(source).name].join(' ').toLowerCase(),
    command: containerCommandLine(container),
    ports: portsOf(container),
    probe:
      scalarText(at(container, 'readinessProbe', 'httpGet', 'path')) ??
      containerCommandLine(asMap(at(container, 'readinessProbe', 'exec'))),
    sidecars: asMaps(pod.containers)
      .filter((other) => other !== container)
      .map((other) => `${scalarText(other.name)} ${parseImage(other.image).name} ${containerCommandLine(other)}`)
      .join('\n'),
    settings: Settings.ofContainer(source, pod, container, inventory),
  };
}

/** Returns the problem of a server that saves nothing. If it has no durable volume either, the change adds one. */
function inMemoryProblem({ inMemoryProblem: problem }: SystemDefinition, data?: ServerData): Pool['misplaced'] {
  if (!problem || data?.volume.storage.value !== 'pod') return problem;
  return { ...problem, change: `${problem.change}; ${data.volume.misplaced?.change ?? USE_CLAIM_ADVICE}` };
}

/** The tag of an image that only has the name of a known one may be the version of something else. */
function findOriginalVersion({ engine }: SystemDefinition, data?: ServerData): string | undefined {
  const { family, certain } = data?.family ?? {};
  return originalVersion(engine, family?.software ?? engine, certain ? data?.version : undefined);
}

/**
 * Builds the pool of a recognized container, and finds where it keeps its data. A container without a role is a proxy.
 */
function recognizedServer(
  system: SystemDefinition,
  podSet: PodSet,
  container: Fields,
  server: ServerContainer,
  role: string | undefined,
  inventory: Inventory,
): RecognizedServer {
  const { source } = podSet;
  const hasData = role !== undefined && !system.statelessRoles?.includes(role);
  const inMemory = hasData ? system.findInMemorySetting?.(server) : undefined;
  const data = hasData ? readServerData(system.data, source, container, server.settings, inventory) : undefined;
  const volume = inMemory
    ? {
        storage: { value: 'pod' as const, field: inMemory },
        isBoundToNode: false,
        misplaced: inMemoryProblem(system, data),
      }
    : (data?.volume ?? unboundVolume(source, 'spec.volumeClaimTemplates', 'none'));
  const pool: ServerPool = {
    ...podSet,
    ...server,
    ...volume,
    name: objectNameOf(source).name,
    role: role ?? 'proxy',
    originalVersion: findOriginalVersion(system, data),
    replicasField: readMinReplicas(source, inventory).field,
    scheduling: { spec: podSpecOf(source), path: 'spec.template.spec' },
    readiness: readReadiness(source, container),
    restartBatchSize: readRestartBatchSize(podSet, hasData, readReadiness(source, container).value),
    budgets: [],
  };
  const version = system.images.test(server.image) ? server.version : undefined;
  return {
    system,
    podSet,
    pool,
    isProxy: role === undefined,
    version,
    container,
    data,
    inMemory: inMemory !== undefined,
  };
}
