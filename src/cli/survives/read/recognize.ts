import { dataOf, ServerData } from './data';
import { imageOf } from './image';
import { Inventory } from './inventory';
import { textOf } from './selectors';
import { commandOf, Settings } from './settings';
import { isDurable, likelyDataMount, mountsOf, volumeOf } from './storage';
import { podSpecOf, readinessOf, replicasOf, restartOf } from './workload';
import { nameOf } from '../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { Server, Servers, SystemDefinition } from '../definition';
import { Template } from '../model';
import { SYSTEMS } from '../systems';
import { ownEngineOf } from '../systems/own-engine';

/** A workload that runs a system, or a proxy that may belong to one. */
export interface Recognized {
  readonly system: SystemDefinition;
  readonly template: Template;
  readonly pool: Servers;
  readonly isProxy: boolean;
  readonly version?: string;
  readonly container: Fields;
  /** Undefined for a role without data. */
  readonly data?: ServerData;
  /** Whether the settings keep the data only in memory. */
  readonly inMemory: boolean;
}

/** Images that have the name of a system, but are tools for it. */
const TOOLS =
  /exporter|operator|reloader|backup|admin|dashboard|console|commander|insight|manager|injector|[-_](ui|cli|client|box|k8s|tools?)$/;

/** Arguments with which the entrypoint of an image starts its server. */
const FOR_ENTRYPOINT = /^($|-|(server|agent|start|start-single-node)(\s|$))/;

/** Returns the system that a workload runs. A proxy may fit several systems. */
export function recognize(template: Template, inventory: Inventory): Recognized[] {
  const found = serversIn(template, inventory);
  if (found.length === 0 || found[0].isProxy) {
    const own = ofOwnEngine(template, inventory);
    if (own) return [own];
  }
  return found[0]?.isProxy ? found : [...found.filter(({ data }) => data), ...found].slice(0, 1);
}

/** The library renders the main container first. */
function ofOwnEngine(template: Template, inventory: Inventory): Recognized | undefined {
  const system = ownEngineOf(template.source);
  const [container] = mapsOf(podSpecOf(template.source).containers);
  if (!system || !container) return undefined;
  const server = serverOf(template, container, inventory);
  return recognized(system, template, container, server, system.roleOf(server), inventory);
}

/** Returns the server in each container of a workload that has one. */
export function serversIn(template: Template, inventory: Inventory): Recognized[] {
  const containers = containersOf(template);
  const first = imageOf(containers[0]?.image).name;
  const proxied = SYSTEMS.filter(({ proxies }) => proxies?.test(first));
  if (proxied.length > 0) {
    const server = serverOf(template, containers[0], inventory);
    return proxied.map((system) => recognized(system, template, containers[0], server, undefined, inventory));
  }
  return containers.flatMap((container) => {
    const signs = signsOf(container);
    const durable = () =>
      likelyDataMount(mountsOf(template.source, container, inventory).filter(isDurable)) !== undefined;
    const byImage = (system: SystemDefinition) => Number(system.images.test(signs.image));
    return SYSTEMS.filter((system) => runs(system, signs, durable))
      .sort((a, b) => byImage(b) - byImage(a))
      .flatMap((system) => {
        const server = serverOf(template, container, inventory);
        const role = system.roleOf(server);
        return role === undefined ? [] : [recognized(system, template, container, server, role, inventory)];
      })
      .slice(0, 1);
  });
}

/** Ports of known systems that many other programs use. */
const COMMON_PORTS = [8123, 8201, 8300, 9000, 9092, 9300];

/** Returns a system of which a workload has the image or the port, although it may not run a server of it. */
export function resembledBy(template: Template): SystemDefinition | undefined {
  const containers = containersOf(template)
    .map(signsOf)
    .filter(({ image }) => !/proxy/.test(image) && !SYSTEMS.some(({ proxies }) => proxies?.test(image)));
  const listens = ({ signs }: SystemDefinition, { ports }: Signs) =>
    ports.some((port) => signs.ports.includes(port) && !COMMON_PORTS.includes(port));
  const isServer = ({ images }: SystemDefinition, { image, command }: Signs) => images.test(image) && command === '';
  return SYSTEMS.find((system) =>
    containers.some((container) => listens(system, container) || isServer(system, container)),
  );
}

function containersOf({ source }: Template): Fields[] {
  return mapsOf(podSpecOf(source).containers).filter(({ image }) => !TOOLS.test(imageOf(image).name));
}

interface Signs {
  readonly image: string;
  readonly name: string;
  readonly command: string;
  readonly ports: readonly number[];
  readonly variables: readonly string[];
  readonly mountPaths: readonly string[];
}

function signsOf(container: Fields): Signs {
  const image = imageOf(container.image).name;
  const variables = mapsOf(container.env).map(({ name }) => textOf(name) ?? '');
  const mountPaths = mapsOf(container.volumeMounts).map(({ mountPath }) => textOf(mountPath) ?? '');
  return {
    image,
    name: `${image} ${textOf(container.name)}`,
    command: commandOf(container),
    ports: portsOf(container),
    variables,
    mountPaths,
  };
}

function runs(
  { images, signs, data }: SystemDefinition,
  { image, name, command, ports, variables, mountPaths }: Signs,
  durable: () => boolean,
): boolean {
  const port = ports.some((one) => signs.ports.includes(one));
  const started = signs.command.test(command);
  const variable = variables.some((one) => signs.variable?.test(one));
  // clients and tasks use the images of servers, too
  if (images.test(image)) return port || started || variable || FOR_ENTRYPOINT.test(command) || durable();
  if ([port, started, variable, signs.name.test(name)].filter(Boolean).length >= 2 || (variable && durable())) {
    return true;
  }
  // clients have the variables with the password, too, and their names often contain that of the system
  const initialized = variables.some((one) => data.firstStart?.test(one));
  const folder = mountPaths.some((path) => /^\/(var\/lib|bitnami|usr\/share)\//.test(path) && signs.name.test(path));
  return [port, initialized, folder].filter(Boolean).length >= 2;
}

function portsOf(container: Fields): number[] {
  const ports = [
    ...mapsOf(container.ports).map(({ containerPort }) => containerPort),
    at(container, 'readinessProbe', 'tcpSocket', 'port'),
  ];
  return ports.filter((port) => typeof port === 'number');
}

function serverOf({ source, labels }: Template, container: Fields, inventory: Inventory): Server {
  const pod = podSpecOf(source);
  const roles = Object.entries(labels)
    .filter(([key]) => /(^|\/)(component|role)$/.test(key))
    .map(([, value]) => value);
  return {
    image: imageOf(container.image).name,
    version: imageOf(container.image).version,
    names: [textOf(container.name), ...roles, nameOf(source).name].join(' ').toLowerCase(),
    command: commandOf(container),
    ports: portsOf(container),
    probe:
      textOf(at(container, 'readinessProbe', 'httpGet', 'path')) ??
      commandOf(mapOf(at(container, 'readinessProbe', 'exec'))),
    sidecars: mapsOf(pod.containers)
      .filter((other) => other !== container)
      .map((other) => `${textOf(other.name)} ${imageOf(other.image).name} ${commandOf(other)}`)
      .join('\n'),
    settings: Settings.ofContainer(source, pod, container, inventory),
  };
}

/** A container without a role is a proxy. */
function recognized(
  system: SystemDefinition,
  template: Template,
  container: Fields,
  server: Server,
  role: string | undefined,
  inventory: Inventory,
): Recognized {
  const { source } = template;
  const hasData = role !== undefined && !system.stateless?.includes(role);
  const inMemory = hasData ? system.inMemory?.(server) : undefined;
  const data = hasData ? dataOf(system.data, source, container, server.settings, inventory) : undefined;
  const volume = inMemory
    ? { storage: { value: 'pod' as const, field: inMemory }, bound: false, misplaced: system.notInMemory }
    : (data?.volume ?? volumeOf(source, 'spec.volumeClaimTemplates', 'none'));
  const pool: Servers = {
    ...template,
    ...server,
    ...volume,
    name: nameOf(source).name,
    role: role ?? 'proxy',
    replicasField: replicasOf(source, inventory).field,
    scheduling: { spec: podSpecOf(source), path: 'spec.template.spec' },
    readiness: readinessOf(source, container),
    restart: restartOf(template, hasData, readinessOf(source, container).value),
    budgets: [],
  };
  const version = system.images.test(server.image) ? server.version : undefined;
  return {
    system,
    template,
    pool,
    isProxy: role === undefined,
    version,
    container,
    data,
    inMemory: inMemory !== undefined,
  };
}
