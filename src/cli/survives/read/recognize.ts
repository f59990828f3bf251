import { Inventory } from './inventory';
import { textOf } from './selectors';
import { commandOf, Settings } from './settings';
import { dataVolume, volumeOf } from './storage';
import { podSpecOf, readinessOf, replicasOf, restartOf } from './workload';
import { nameOf } from '../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { Server, Servers, SystemDefinition } from '../definition';
import { Template } from '../model';
import { SYSTEMS } from '../systems';

/** A workload that runs a system, or a proxy that may belong to one. */
export interface Recognized {
  readonly system: SystemDefinition;
  readonly template: Template;
  readonly pool: Servers;
  readonly isProxy: boolean;
  readonly version?: string;
}

/** Images that have the name of a system, but are tools for it. */
const TOOLS = /exporter|operator|reloader|backup|admin|dashboard|console|commander|insight|manager|injector|[-_](ui|cli|client|box|k8s|tools?)$/;

/** Returns the system that a workload runs. A proxy may fit several systems. */
export function recognize(template: Template, inventory: Inventory): Recognized[] {
  const containers = mapsOf(podSpecOf(template.source).containers).filter((container) => !TOOLS.test(imageOf(container).name));
  const first = imageOf(containers[0] ?? {}).name;
  const proxied = SYSTEMS.filter(({ proxies }) => proxies?.test(first));
  if (proxied.length > 0) {
    const server = serverOf(template, containers[0], inventory);
    return proxied.map((system) => recognized(system, template, containers[0], server, undefined, inventory));
  }
  const found = containers.flatMap((container) => {
    const signs = signsOf(container);
    const durable = () => dataVolume(template.source, podSpecOf(template.source), container, undefined, inventory).storage.value !== 'pod';
    const byImage = (system: SystemDefinition) => Number(system.images.test(signs.image));
    return SYSTEMS.filter((system) => runs(system, signs, durable)).sort((a, b) => byImage(b) - byImage(a)).flatMap((system) => {
      const server = serverOf(template, container, inventory);
      const role = system.roleOf(server);
      return role === undefined ? [] : [recognized(system, template, container, server, role, inventory)];
    });
  });
  return [...found.filter(({ pool }) => pool.storage.value !== 'none'), ...found].slice(0, 1);
}

interface Signs {
  readonly image: string;
  readonly name: string;
  readonly command: string;
  readonly ports: readonly number[];
  readonly variables: readonly string[];
}

function signsOf(container: Fields): Signs {
  const image = imageOf(container).name;
  const variables = mapsOf(container.env).map(({ name }) => textOf(name) ?? '');
  return { image, name: `${image} ${textOf(container.name)}`, command: commandOf(container), ports: portsOf(container), variables };
}

function runs({ images, signs }: SystemDefinition, { image, name, command, ports, variables }: Signs, durable: () => boolean): boolean {
  const port = ports.some((one) => signs.ports.includes(one));
  const started = signs.command.test(command);
  const variable = variables.some((one) => signs.variable?.test(one));
  // clients and tasks use the images of servers, too
  if (images.test(image)) return port || started || variable || command === '' || command.startsWith('-') || durable();
  return [port, started, variable, signs.name.test(name)].filter(Boolean).length >= 2 || (variable && durable());
}

function portsOf(container: Fields): number[] {
  const ports = [...mapsOf(container.ports).map(({ containerPort }) => containerPort), at(container, 'readinessProbe', 'tcpSocket', 'port')];
  return ports.filter((port) => typeof port === 'number');
}

function imageOf({ image }: Fields): { name: string; version?: string } {
  const [name, tag = ''] = (textOf(image) ?? '').replace(/@.*/, '').replace(/.*\//, '').toLowerCase().split(':');
  return { name, version: /^v?(\d+(\.\d+)?)/.exec(tag)?.[1] };
}

function serverOf({ source, labels }: Template, container: Fields, inventory: Inventory): Server {
  const pod = podSpecOf(source);
  const roles = Object.entries(labels).filter(([key]) => /(^|\/)(component|role)$/.test(key)).map(([, value]) => value);
  return {
    image: imageOf(container).name,
    version: imageOf(container).version,
    names: [textOf(container.name), ...roles, nameOf(source).name].join(' ').toLowerCase(),
    command: commandOf(container),
    ports: portsOf(container),
    probe: textOf(at(container, 'readinessProbe', 'httpGet', 'path')) ?? commandOf(mapOf(at(container, 'readinessProbe', 'exec'))),
    sidecars: mapsOf(pod.containers).filter((other) => other !== container).map((other) => `${textOf(other.name)} ${imageOf(other).name} ${commandOf(other)}`).join('\n'),
    settings: Settings.ofContainer(source, pod, container, inventory),
  };
}

/** A container without a role is a proxy. */
function recognized(
  system: SystemDefinition, template: Template, container: Fields, server: Server, role: string | undefined, inventory: Inventory,
): Recognized {
  const { source } = template;
  const hasData = role !== undefined && !system.stateless?.includes(role);
  const inMemory = hasData ? system.inMemory?.(server) : undefined;
  const volume = !hasData ? volumeOf(source, 'spec.volumeClaimTemplates', 'none')
    : inMemory ? { storage: { value: 'pod' as const, field: inMemory }, bound: false }
      : dataVolume(source, podSpecOf(source), container, server.settings.variable(...system.dataDirectory ?? [])?.value, inventory);
  const pool: Servers = {
    ...template,
    ...server,
    ...volume,
    name: nameOf(source).name,
    role: role ?? 'proxy',
    replicasField: replicasOf(source, inventory).field,
    scheduling: { spec: podSpecOf(source), path: 'spec.template.spec' },
    readiness: readinessOf(source, container),
    restart: restartOf(template, hasData),
    budgets: [],
  };
  return { system, template, pool, isProxy: role === undefined, version: system.images.test(server.image) ? server.version : undefined };
}
