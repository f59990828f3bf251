import { script } from './files';
import {
  ADMIN,
  DATA_PATH,
  FILES_PATH,
  passwordSecret,
  PASSWORDS_PATH,
  PLAIN,
  PLAIN_PROXY_PORT,
  PLAIN_SERVER_PORT,
  PROXY_PORT,
  PROXY_STATE_PORT,
  SENTINEL_PORT,
  SERVER,
  SERVER_PORT,
  TLS_PATH,
  VALKEY_USER,
} from './identity';
import { Images } from './images';
import {
  Audience,
  ProbePlan,
  SidecarPlan,
  ComponentKind,
  ComponentPlan,
  FilePlan,
  PortPlan,
  SecretMountPlan,
  UpdateStrategy,
  ResourcePlan,
} from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { requestedCpuMillis } from '../../core/props/resources';
import { contentHash } from '../../render/builtin/content-hash';
import { tlsSecretName } from '../../workloads/cluster/clients/credentials';
import { PlanRequest } from '../../workloads/cluster/engine';
import { headlessDnsName } from '../../workloads/cluster/members/addresses';
import { dataVolume } from '../../workloads/cluster/members/data-volume';
import { memberPlacement } from '../../workloads/cluster/members/placement';

/**
 * The name of the port behind the Service. It is the same with and without a proxy, so that the Service reaches both
 * kinds of pods during a change.
 */
export const CLIENT_PORT_NAME = 'client';

/** With a shorter period, the probes of an idle cluster would use more CPU than its servers. */
const PROBE_SECONDS = 5;

const scriptCommand = (name: string) => ['bash', `${FILES_PATH}/${name}`];

const REPAIR_SCRIPT = 'repair-aof.sh';
const ALIVE_SCRIPT = 'alive.sh';

/** A minute is longer than the longest `failoverAfter`, so a frozen primary is replaced before it is restarted. */
const RESTART_IF_FROZEN: ProbePlan = {
  command: scriptCommand(ALIVE_SCRIPT),
  periodSeconds: 20,
  timeoutSeconds: 10,
  failureThreshold: 4,
  terminationGracePeriodSeconds: 5,
};

/** Succeeds while the proxy runs, also without a primary or a free connection. */
const ASK_PROXY = { command: [], httpGet: { port: PROXY_STATE_PORT, path: '/' } };

function ports(replicas: number): PortPlan[] {
  const audience = Audience.CLIENTS;
  return replicas === 1
    ? [{ name: CLIENT_PORT_NAME, containerPort: SERVER_PORT, audience }]
    : [
        { name: CLIENT_PORT_NAME, containerPort: PROXY_PORT, audience },
        { name: 'server', containerPort: SERVER_PORT, audience, peers: [SERVER] },
        { name: 'sentinel', containerPort: SENTINEL_PORT, audience, peers: [SERVER] },
      ];
}

/** Returns the servers with a port without TLS. Only the proxies connect to that of another pod. */
export function withPlaintextPort(component: ComponentPlan): ComponentPlan {
  const plain: PortPlan[] =
    component.replicas === 1
      ? [{ name: PLAIN, containerPort: PLAIN_SERVER_PORT, audience: Audience.CLIENTS }]
      : [
          { name: PLAIN, containerPort: PLAIN_PROXY_PORT, audience: Audience.CLIENTS },
          { name: 'plain-server', containerPort: PLAIN_SERVER_PORT, audience: Audience.PEERS, peers: [SERVER] },
        ];
  return { ...component, ports: [...component.ports, ...plain] };
}

/**
 * Returns the Sentinel and the proxy that run beside each server. A Service can only select the primary by a label,
 * which needs an operator, or by readiness, which would block restarts and drains. So each pod has a proxy.
 */
function sidecars(images: Images): SidecarPlan[] {
  return [
    {
      name: 'sentinel',
      command: scriptCommand('sentinel.sh'),
      memoryBytes: 64 * MIB,
      cpuMillis: 50,
      livenessProbe: RESTART_IF_FROZEN,
    },
    {
      name: 'proxy',
      image: images.proxy,
      command: scriptCommand('proxy.sh'),
      memoryBytes: 128 * MIB,
      cpuMillis: 100,
      readinessProbe: { ...ASK_PROXY, periodSeconds: PROBE_SECONDS, timeoutSeconds: 4, failureThreshold: 2 },
      livenessProbe: { ...RESTART_IF_FROZEN, ...ASK_PROXY },
    },
  ];
}

/** The name of a volume has at most 63 characters. */
export function passwordVolumeName(user: string): string {
  return `password-${user.length <= 50 ? user : contentHash(user, 16)}`;
}

/** The Secret with a user's password. It is optional, because a missing password must only lock out its user. */
export function passwordMount(user: string, secretName: string): SecretMountPlan {
  const name = passwordVolumeName(user);
  return { name, secretName, path: `${PASSWORDS_PATH}/${user}`, key: 'password', optional: true };
}

/** The cluster autoscaler keeps the node of a pod with any other `emptyDir` on disk. */
const EVICTABLE_SETTINGS = { 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': 'kept' };

/** The pods with the servers. With several of them, each also runs a Sentinel and a proxy. */
export function serverComponent(
  request: PlanRequest,
  images: Images,
  memory: Pick<ResourcePlan, 'memoryBytes' | 'memoryRequestBytes'>,
  files: FilePlan[],
  failoverSeconds: number,
): ComponentPlan {
  const { replicas, resources, storage } = request;
  return {
    name: SERVER,
    kind: ComponentKind.STATEFUL_SET,
    replicas,
    image: images.server,
    command: scriptCommand(storage.persistent ? REPAIR_SCRIPT : 'server.sh'),
    ...(replicas > 1 && { sidecars: sidecars(images) }),
    runAsUser: VALKEY_USER,
    resources: { cpuMillis: requestedCpuMillis(resources, 250), cpuLimitMillis: resources.cpuLimitMillis, ...memory },
    ports: ports(replicas),
    environment: { HEADLESS: headlessDnsName(request, SERVER), REPLICAS: String(replicas) },
    secretVariables: [{ name: 'REDISCLI_AUTH', secretName: passwordSecret(request.name, ADMIN), key: 'password' }],
    files: [...files, script(ALIVE_SCRIPT), ...(storage.persistent ? [script(REPAIR_SCRIPT)] : [])],
    filesPath: FILES_PATH,
    volumes: [
      dataVolume(DATA_PATH, storage),
      { name: 'run', path: '/tmp', bytes: 16 * MIB, persistent: false, inMemory: true },
      // the settings that the pod started with, which must last through a reboot
      { name: 'kept', path: '/var/kept', bytes: MIB, persistent: false },
    ],
    secrets: [{ name: 'tls', secretName: tlsSecretName(request, SERVER), path: TLS_PATH }],
    livenessProbe: RESTART_IF_FROZEN,
    // A server that runs a long script answers no probe, and must stay Ready.
    readinessProbe: {
      command: scriptCommand('ready.sh'),
      periodSeconds: PROBE_SECONDS,
      timeoutSeconds: 30,
      failureThreshold: Math.ceil(failoverSeconds / PROBE_SECONDS) + 1,
    },
    // The limits of stop.sh, with time for servers that don't answer; then `shutdown-timeout`, and the last write to
    // the volume.
    termination: { preStop: scriptCommand('stop.sh'), preStopSeconds: 90, stopSeconds: 20, gracePeriodSeconds: 110 },
    placement: memberPlacement(request.guarantees, request.site, replicas),
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    fullCopies: true,
    pod: { ...request.pods, annotations: { ...EVICTABLE_SETTINGS, ...request.pods?.annotations } },
  };
}
