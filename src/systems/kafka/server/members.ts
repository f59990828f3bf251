import { recordMounts } from './empty-volumes';
import {
  brokerListeners,
  brokerPorts,
  EXTERNAL_LISTENER,
  INTERNAL_LISTENER,
  Listener,
  QUORUM_LISTENER,
  quorumListener,
  quorumPort,
} from './listeners';
import { ADMIN_CERTIFICATE } from './subjects';
import { MEMBER_TMP_BYTES } from './tmp-sizes';
import {
  ComponentKind,
  ComponentPlan,
  FilePlan,
  ResourcePlan,
  SecretMountPlan,
  UpdateStrategy,
  PortPlan,
} from '../../../core/plan';
import { orNone } from '../../../core/plan/absent';
import { dnsName } from '../../../core/platform/network';
import { propertiesFile } from '../../../core/props/properties-file';
import { tlsSecretName } from '../../../workloads/cluster/clients/credentials';
import { PlanRequest, StorageRequest } from '../../../workloads/cluster/engine';
import { headlessDnsName } from '../../../workloads/cluster/members/addresses';
import { dataVolume } from '../../../workloads/cluster/members/data-volume';
import { heapOptions } from '../../../workloads/cluster/members/java-heap';
import { memberPlacement } from '../../../workloads/cluster/members/placement';
import { BROKER_ID_OFFSET, CONTROLLER, CONTROLLER_ID_OFFSET, DATA_PATH, KAFKA_USER } from '../identity';
import { KafkaExternalAccess, ORDINAL_PLACEHOLDER } from '../kafka-external-access';
import { commonScript, script } from '../scripts';
import { fileSettings } from '../settings/live-settings';
import { addressSettings, ADMIN_TLS_PATH, MEMBER_TLS_PATH } from '../settings/settings';

/**
 * The components of a Kafka cluster: brokers and controllers.
 */

/** The brokers or the controllers of a cluster. Each group becomes a component. */
export interface MemberGroup {
  readonly name: string;
  readonly roles: string[];
  readonly replicas: number;
  readonly storage: StorageRequest;
  readonly resources: ResourcePlan;
  readonly settings: Record<string, string>;
  readonly draining?: number[];
}

/** The properties that all members of a cluster share. */
export interface ResolvedCluster {
  readonly request: PlanRequest;
  readonly image: string;
  readonly clusterId: string;
  readonly metadataVersion: string;
  readonly plaintext: boolean;
  readonly superUsers: string[];
  readonly bootstrapControllers: string[];
  readonly externalAccess?: KafkaExternalAccess;
  /** The brokers' ports for `addedListeners`. */
  readonly addedPorts: PortPlan[];
}

/** The in-memory folder with the files of a member. */
const RUN_PATH = '/run/member';

/**
 * The limits for a shutdown in seconds. The preStop hook waits at most 240 s. Then a broker waits up to 300 s for the
 * controller's consent to its controlled shutdown (`Duration.ofMinutes(5)` in BrokerServer) and flushes its
 * logs. The total of 600 s is the default limit of cluster autoscalers. With
 * `guards.rollout` the API server makes rolling restarts wait without a limit.
 */
const BROKER_STOP = { preStopSeconds: 240, stopSeconds: 330, gracePeriodSeconds: 600 };
/**
 * A single broker can't move its leaderships. With a controlled shutdown, it would wait 300 s for a controller that may
 * have been deleted at the same time.
 */
const SINGLE_BROKER_SETTINGS = { 'controlled.shutdown.enable': 'false' };
/** A controller only transfers its leadership. */
const CONTROLLER_STOP = { preStopSeconds: 120, stopSeconds: 30, gracePeriodSeconds: 180 };

/**
 * The time limit for a call of a Kafka tool in the readiness probe and the preStop hook. Each call starts a JVM, which
 * takes 2 s on an idle core. On a node where six members started at once on two cores, calls with a limit of 20 s never
 * completed and slowed each other down (observed). The kubelet runs only one probe of a pod at a time, so a long limit
 * has no cost.
 */
const TOOL_TIMEOUT_SECONDS = 60;

/**
 * How long the readiness probe waits for the socket of a starting process, in seconds. Otherwise each start would also
 * wait for the next probe.
 */
const LISTEN_SECONDS = 20;

/**
 * A probe of a frozen server takes up to 24 s, so the server is restarted after it has accepted no connection for at
 * least 80 s. The controllers have fenced a broker long before. A frozen process ignores SIGTERM, so it does not get
 * the pod's grace period.
 */
const LIVENESS = { periodSeconds: 15, timeoutSeconds: 30, failureThreshold: 4, terminationGracePeriodSeconds: 30 };

/** The segments of the metadata log. They stay empty until a controller has joined a quorum. */
const METADATA_LOG = `${DATA_PATH}/log/__cluster_metadata-0/*.log`;

/** Returns the component of the plan for the brokers or the controllers. */
export function memberComponent(cluster: ResolvedCluster, group: MemberGroup): ComponentPlan {
  const { request, plaintext } = cluster;
  const isBroker = group.roles.includes('broker');
  const isController = group.roles.includes('controller');
  const external = isBroker ? cluster.externalAccess : undefined;
  const isMultiZone = request.site.zones.length > 1;
  const stop = isBroker ? BROKER_STOP : CONTROLLER_STOP;
  return {
    name: group.name,
    kind: ComponentKind.STATEFUL_SET,
    replicas: group.replicas,
    image: cluster.image,
    command: ['bash', `${RUN_PATH}/files/${external ? 'external.sh' : 'start.sh'}`],
    runAsUser: KAFKA_USER,
    resources: group.resources,
    ports: [
      ...(isBroker ? brokerPorts(plaintext, external).concat(cluster.addedPorts) : []),
      ...(isController ? [quorumPort(isBroker)] : []),
    ],
    environment: memberEnvironment(cluster, group, stop.preStopSeconds),
    settings: group.settings,
    files: [
      serverProperties(cluster, group),
      // only read when the disk of the first member is formatted, so a change needs no restart
      { name: 'metadata-version', content: `${cluster.metadataVersion}\n`, rolls: false },
      commonScript('member.sh'),
      ...[
        'log4j2.yaml',
        'kafka-member.sh',
        'start.sh',
        'free-space.sh',
        'empty-volume.sh',
        'alive.sh',
        'ready.sh',
        'stop.sh',
        ...(plaintext ? [] : ['renew.sh']),
        ...(external ? ['external.sh'] : []),
      ].map(script),
    ],
    prepare: {
      ...(isMultiZone && { zones: request.site.zones }),
      ...(isController && { founderVolume: 'data', joinedFiles: METADATA_LOG }),
    },
    runPath: RUN_PATH,
    temporaryBytes: MEMBER_TMP_BYTES,
    volumes: [dataVolume(DATA_PATH, group.storage)],
    configMaps: orNone(recordMounts(request, group)),
    secrets: plaintext
      ? []
      : [
          secretMount('member-tls', tlsSecretName(request, group.name), MEMBER_TLS_PATH),
          secretMount('admin-tls', tlsSecretName(request, ADMIN_CERTIFICATE), ADMIN_TLS_PATH),
        ],
    readinessProbe: {
      command: ['bash', `${RUN_PATH}/files/ready.sh`],
      periodSeconds: 10,
      timeoutSeconds: LISTEN_SECONDS + group.roles.length * TOOL_TIMEOUT_SECONDS + 5,
      failureThreshold: 3,
    },
    livenessProbe: { command: ['bash', `${RUN_PATH}/files/alive.sh`], ...LIVENESS },
    termination: { preStop: ['bash', `${RUN_PATH}/files/stop.sh`], ...stop },
    placement: memberPlacement(request.guarantees, request.site, group.replicas),
    update: { strategy: UpdateStrategy.ROLLING_UPDATE, minReadySeconds: 10 },
    ...(group.draining?.length && { draining: group.draining }),
    ...(request.drainsFirst && { drainsFirst: true }),
    pod: request.pods,
  };
}

/** Returns the properties file of a member, without the settings that a Job applies at run time. */
function serverProperties(
  { plaintext, superUsers, bootstrapControllers: voters, externalAccess }: ResolvedCluster,
  group: MemberGroup,
): FilePlan {
  const isBroker = group.roles.includes('broker');
  return {
    name: isBroker ? 'server.properties' : 'controller.properties',
    content: propertiesFile({
      ...(isBroker && group.replicas === 1 && SINGLE_BROKER_SETTINGS),
      ...fileSettings(settingsForRoles(group)),
      ...addressSettings(group.roles, voters, plaintext, superUsers, isBroker ? externalAccess : undefined),
    }),
  };
}

/**
 * Returns the settings of a group, without `default.replication.factor` for members that are only brokers. Controllers
 * apply that setting, and a broker logs a warning that it is ignored (observed with 4.3.1).
 */
function settingsForRoles({ roles, settings }: MemberGroup): Record<string, string> {
  const { 'default.replication.factor': factor, ...rest } = settings;
  return roles.includes('controller') ? settings : rest;
}

/** The variables for the scripts kafka-member.sh, start.sh and external.sh, which document them. */
function memberEnvironment(cluster: ResolvedCluster, group: MemberGroup, waitSeconds: number): Record<string, string> {
  const { request, plaintext } = cluster;
  const isBroker = group.roles.includes('broker');
  const isController = group.roles.includes('controller');
  const advertised: Listener[] = [
    ...(isBroker ? brokerListeners(plaintext) : []),
    ...(isController ? [quorumListener(plaintext)] : []),
  ];
  return {
    ADVERTISED: advertised.map((l) => `${l.name}:${l.portNumber}`).join(' '),
    ...(isBroker && { BROKER_PORT: String(INTERNAL_LISTENER.portNumber) }),
    ...(isController && { CONTROLLER_PORT: String(QUORUM_LISTENER.portNumber), FOUNDING_DIR: `${DATA_PATH}/founding` }),
    CLUSTER_ID: cluster.clusterId,
    ...(isBroker && cluster.externalAccess && externalAddressVariables(cluster.externalAccess)),
    HEADLESS: dnsName(request.site, headlessDnsName(request, group.name)),
    KAFKA_HEAP_OPTS: heapOptions(group.resources),
    NODE_ID_OFFSET: String(group.name === CONTROLLER ? CONTROLLER_ID_OFFSET : BROKER_ID_OFFSET),
    STOP_WAIT_SECONDS: String(waitSeconds),
    TLS: String(!plaintext),
  };
}

/**
 * Returns the variables from which external.sh derives a broker's external address. They are the same for all brokers,
 * except for the ordinal, so that adding a broker does not restart the others.
 */
function externalAddressVariables({ _brokerExposure: brokers }: KafkaExternalAccess): Record<string, string> {
  return {
    EXTERNAL_HOST: brokers.host,
    EXTERNAL_PORT:
      brokers.nodePort === undefined
        ? String(EXTERNAL_LISTENER.portNumber)
        : `${brokers.nodePort}+${ORDINAL_PLACEHOLDER}`,
  };
}

function secretMount(name: string, secretName: string, path: string): SecretMountPlan {
  return { name, secretName, path };
}
