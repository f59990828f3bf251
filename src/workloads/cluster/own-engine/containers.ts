import { posix } from 'path';
import { EnvFieldPaths, EnvValue, Handler, Probe } from 'cdk8s-plus-27';
import { EngineContainer, EnginePort } from './engine-spec';
import { refuse } from '../../../core/guarantees/message';
import { ContainerPlan, FilePlan, ProbePlan, ResourcePlan, VariablePlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { isMountPath } from '../../../core/props/mount-path';
import { requestedCpuMillis, ResourceRequest, resolveResources } from '../../../core/props/resources';
import { PlanRequest } from '../engine';

/* Converts the containers of an engine, with their types of cdk8s-plus, to parts of a plan. */

/** The resources of a container that declares none. */
type DefaultResources = Required<Pick<ResourcePlan, 'cpuMillis' | 'memoryBytes'>>;

export const SERVER_RESOURCES: DefaultResources = { cpuMillis: 250, memoryBytes: 1024 * MIB };
const HELPER_RESOURCES: DefaultResources = { cpuMillis: 50, memoryBytes: 256 * MIB };

const POD_NAME = EnvValue.fromFieldRef(EnvFieldPaths.POD_NAME);

/** The fields that only a container which keeps running can have. */
export const LONG_RUNNING_FIELDS = ['readiness', 'liveness', 'startup', 'preStop'] as const;

interface ContainerOptions {
  /** Its place in the engine's spec, for messages. */
  readonly what: string;
  readonly name: string;
  /** The ports of the pod. A probe without a port takes the first. */
  readonly ports?: EnginePort[];
  /** Whether it is the container that declares the ports. Only its probes can name them. */
  readonly declaresPorts?: boolean;
  readonly defaultResources?: DefaultResources;
  /** The resources that replace the container's own. */
  readonly declaredResources?: ResourceRequest;
}

export function containerPlan(
  request: PlanRequest,
  container: EngineContainer,
  options: ContainerOptions,
): ContainerPlan {
  const { path, imageRegistry } = request;
  const { what, name, defaultResources = HELPER_RESOURCES, declaredResources = {} } = options;
  const own = resolveResources(path, container.resources, `${what}.resources`);
  const { cpuMillis, cpuLimitMillis } = declaredResources;
  const cpu = (cpuMillis ?? cpuLimitMillis) === undefined ? own : declaredResources;
  const memory = declaredResources.memoryBytes === undefined ? own : declaredResources;
  return {
    name,
    image: imageRegistry === undefined ? container.image : withRegistry(imageRegistry, container.image),
    command: container.command,
    args: container.args,
    variables: Object.entries({ POD_NAME, ...container.env }).map(([variable, value]) => variablePlan(variable, value)),
    resources: {
      cpuMillis: requestedCpuMillis(cpu, own.cpuMillis ?? defaultResources.cpuMillis),
      cpuLimitMillis: cpu.cpuLimitMillis,
      memoryBytes: memory.memoryBytes ?? defaultResources.memoryBytes,
      memoryRequestBytes: memory.memoryRequestBytes,
    },
    readinessProbe: probePlan(container.readiness, options),
    livenessProbe: probePlan(container.liveness, options),
    startupProbe: probePlan(container.startup, options),
    preStop: container.preStop && preStopCommand(path, what, container.preStop),
  };
}

/** Returns the files of all containers of a pod, each once. */
export function filePlans({ path }: PlanRequest, what: string, containers: EngineContainer[]): FilePlan[] {
  const contents = new Map<string, string>();
  for (const [file, content] of containers.flatMap(({ files = {} }) => Object.entries(files))) {
    checkEnginePath(path, `${what}: files`, file);
    if ((contents.get(file) ?? content) !== content) {
      const problem = `two containers have different texts in ${file}, but all containers of a pod see the same files`;
      refuse({ path, what: `${what}: files`, problem, change: 'give one of them another path' });
    }
    contents.set(file, content);
  }
  return [...contents].map(([file, content]) => ({
    name: file.slice(1).replace(/[^-.\w]/g, '_'),
    path: file,
    content,
  }));
}

/** @throws if nothing can be mounted at a path of the spec */
export function checkEnginePath(path: string, what: string, given: string): void {
  if (isMountPath(given)) return;
  const normalized = posix.resolve('/', given);
  const change = `write '${isMountPath(normalized) ? normalized : '/data'}'`;
  refuse({ path, what, got: `'${given}'`, expected: 'an absolute path without a final slash', change });
}

/** @throws if the container has one of these fields */
export function refuseFields(
  { path }: PlanRequest,
  what: string,
  container: EngineContainer,
  fields: readonly (keyof EngineContainer)[],
): void {
  const field = fields.find((each) => container[each] !== undefined);
  if (field === undefined) return;
  refuse({ path, what: `${what}.${field}`, problem: 'it has no effect on this container', change: 'remove it' });
}

/**
 * Replaces the registry of an image. As in Docker, the first part of a name is a registry if it has a dot or a port, or
 * is `localhost`.
 */
function withRegistry(registry: string, image: string): string {
  if (image.startsWith(`${registry}/`)) return image;
  const [first, ...rest] = image.split('/');
  if (rest.length === 0) return `${registry}/library/${image}`;
  const hasRegistry = /[.:]|^localhost$/.test(first);
  return `${registry}/${hasRegistry ? rest.join('/') : image}`;
}

/** Writes a source as the API server stores it. */
function variablePlan(name: string, { value, valueFrom }: EnvValue): VariablePlan {
  if (valueFrom === undefined) return { name, value: String(value ?? '') };
  const { fieldRef, resourceFieldRef } = valueFrom;
  return {
    name,
    valueFrom: {
      ...valueFrom,
      fieldRef: fieldRef && { apiVersion: 'v1', ...fieldRef },
      resourceFieldRef: resourceFieldRef && { ...resourceFieldRef, divisor: resourceFieldRef.divisor?.value ?? '1' },
    },
  };
}

function probePlan(probe: Probe | undefined, { ports = [], declaresPorts }: ContainerOptions): ProbePlan | undefined {
  if (probe === undefined) return undefined;
  // cdk8s-plus has no public way to read a probe.
  const { exec, httpGet, tcpSocket, ...timing } = (probe as any)._toKube({ portNumber: ports[0]?.containerPort });
  const target = ({ host, port: { value } }: { host?: string; port: { value: number } }) => ({
    host,
    port: (declaresPorts && ports.find(({ containerPort }) => containerPort === value)?.name) || value,
  });
  return {
    ...timing,
    command: exec?.command ?? [],
    httpGet: httpGet && { ...target(httpGet), path: httpGet.path, https: httpGet.scheme === 'HTTPS' },
    tcpSocket: tcpSocket && target(tcpSocket),
    // the defaults of Kubernetes
    periodSeconds: timing.periodSeconds ?? 10,
    timeoutSeconds: timing.timeoutSeconds ?? 1,
  };
}

function preStopCommand(path: string, what: string, handler: Handler): string[] {
  const { exec } = (handler as any)._toKube({});
  if (exec) return exec.command;
  return refuse({
    path,
    what: `${what}.preStop`,
    problem: 'it must be a command',
    change: 'use Handler.fromCommand()',
  });
}
