import { REST_PORT, SYSTEM, WORKER } from './identity';
import { script } from './scripts';
import { connectionSettings, topicCreationSettings, workerSettings } from './settings';
import { agentSetup, monitoring } from './watching';
import { WorkersRequest } from './workers-request';
import { refuse } from '../../../core/guarantees/message';
import { formatEnumConstant } from '../../../core/guarantees/words';
import { withJmxExporter } from '../../../core/metrics/jmx-exporter';
import {
  Audience,
  ComponentKind,
  ComponentPlan,
  ConflictPlan,
  Delivery,
  Failure,
  FlowDirection,
  FlowEnd,
  GroupPlan,
  LossEffect,
  PodField,
  ResourcePlan,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../core/plan';
import { GIB, MIB } from '../../../core/props/bytes';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { propertiesFile } from '../../../core/props/properties-file';
import { requestedCpuMillis, resolveMemoryRequest } from '../../../core/props/resources';
import { downloadScript, downloadVariables } from '../../../workloads/cluster/downloads';
import { halfOfMemory, heapOptions } from '../../../workloads/cluster/members/java-heap';
import { memberPlacement } from '../../../workloads/cluster/members/placement';
import { KAFKA_USER } from '../identity';
import { script as kafkaScript } from '../scripts';
import { MEMBER_TMP_BYTES } from '../server/tmp-sizes';

const FILES_PATH = '/etc/kafka-connect/files';
/** A worker with Debezium and a heap of 256 MiB runs in this much. */
const MIN_MEMORY_BYTES = 512 * MIB;
/** Tasks get 5 s to stop (`task.shutdown.graceful.timeout.ms`), and the REST server up to 60 s for open requests. */
const STOP_SECONDS = 90;

/**
 * Returns the plan of the workers. They keep their state in Kafka, so they are a Deployment, which also replaces the
 * pods of a lost node.
 */
export function workersPlan(request: WorkersRequest): WorkloadPlan {
  const { name, namespaceName, version, guarantees, site, replicas, metrics, acceptedRisks } = request;
  const component = workerComponent(request);
  const flowEnd = guarantees.delivery === Delivery.EXACTLY_ONCE ? FlowEnd.TRANSACTIONAL : FlowEnd.PLAIN;
  return {
    name,
    namespaceName,
    system: SYSTEM,
    version,
    guarantees,
    site,
    components: [metrics ? withJmxExporter(component, request, metrics, agentSetup(request, FILES_PATH)) : component],
    groups: workerGroups(replicas),
    flows: [{ name: request.kafka.server!.name, direction: FlowDirection.OUT, end: flowEnd }],
    pdbs: replicas > 1 ? [{ components: [WORKER], maxUnavailable: 1, evictsUnhealthyPods: true }] : [],
    endpoints: [],
    certificates: [],
    tasks: [],
    ...(metrics && { monitoring: monitoring(request, metrics) }),
    acceptedRisks,
    conflicts: survivalConflicts(request),
  };
}

function workerComponent(request: WorkersRequest): ComponentPlan {
  const { path, group, replicas, guarantees, site, kafka, image, plugins, pods } = request;
  const resources = workerResources(request);
  const settings = {
    // Other plugins may lack the manifests by which Kafka finds its own and Debezium's without scanning all classes.
    ...(image === undefined && plugins.length === 0 && { 'plugin.discovery': 'service_load' }),
    ...topicCreationSettings(request.topicReplicationFactor),
    ...workerSettings(path, group, guarantees.delivery!, request.config),
  };
  return {
    name: WORKER,
    kind: ComponentKind.DEPLOYMENT,
    replicas,
    image: checkImage(path, 'image', image ?? imageName(IMAGES.kafka, request.imageRegistry, request.version)),
    command: ['bash', `${FILES_PATH}/start.sh`],
    runAsUser: KAFKA_USER,
    resources,
    ports: [{ ...REST_PORT, audience: Audience.PEERS, peers: [WORKER] }],
    environment: { KAFKA_HEAP_OPTS: heapOptions(resources), ...downloadVariables(plugins) },
    fieldRefs: { POD_IP: PodField.IP },
    settings,
    filesPath: FILES_PATH,
    files: [
      script('start.sh'),
      downloadScript(),
      script('renew.sh'),
      script('alive.sh'),
      kafkaScript('log4j2.yaml'),
      {
        name: 'worker.properties',
        content: propertiesFile({ ...connectionSettings(kafka.server!.clientSettings), ...settings }),
      },
    ],
    volumes: [{ name: 'plugins', path: '/var/lib/kafka-connect', persistent: false, bytes: 2 * GIB }],
    temporaryBytes: MEMBER_TMP_BYTES,
    secrets: kafka.secrets,
    configMaps: kafka.configMaps,
    // The worker answers within 10 s. The liveness probe does not use this path, because it also fails while Kafka is
    // down.
    readinessProbe: {
      command: [],
      httpGet: { port: REST_PORT.name, path: '/health' },
      periodSeconds: 5,
      timeoutSeconds: 15,
    },
    livenessProbe: {
      command: ['bash', `${FILES_PATH}/alive.sh`],
      periodSeconds: 30,
      timeoutSeconds: 30,
      failureThreshold: 4,
    },
    termination: { preStopSeconds: 0, stopSeconds: STOP_SECONDS, gracePeriodSeconds: STOP_SECONDS },
    placement: memberPlacement(guarantees, site, replicas),
    // With one worker on each node, an additional pod might find no node.
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    pod: pods,
  };
}

function workerResources({ path, resources }: WorkersRequest): ResourcePlan {
  const { memoryBytes = 2 * GIB, cpuLimitMillis } = resources;
  if (memoryBytes < MIN_MEMORY_BYTES) {
    refuse({
      path,
      what: 'resources.memory',
      got: `${Math.floor(memoryBytes / MIB)} MiB`,
      expected: `at least ${MIN_MEMORY_BYTES / MIB} MiB for the heap and the classes of the plugins`,
      change: 'write resources: { memory: { limit: Size.gibibytes(1) } }',
    });
  }
  const heapBytes = halfOfMemory(memoryBytes, Infinity);
  return {
    cpuMillis: requestedCpuMillis(resources, 500),
    cpuLimitMillis,
    memoryBytes,
    ...resolveMemoryRequest(path, resources, { name: 'the heap', bytes: heapBytes }),
    heapBytes,
  };
}

/**
 * Describes the workers and their tasks for the rules. Any worker can run any task. The tasks of a lost worker pause,
 * and continue from their positions in Kafka.
 */
function workerGroups(replicas: number): GroupPlan[] {
  const common = {
    components: [WORKER],
    copies: replicas,
    servesWith: 1,
    takeover: Takeover.NOT_NEEDED,
    holdsState: false,
  };
  return [
    { ...common, name: 'workers', lossOfOne: LossEffect.NOTHING },
    // `offset.flush.interval.ms`; transactions store the position with each batch
    { ...common, name: 'tasks', lossOfOne: LossEffect.PAUSE, progress: { keptOutside: true, everySeconds: 60 } },
  ];
}

/** Returns a conflict if the workers must survive a larger failure than their Kafka cluster. */
function survivalConflicts({ guarantees: { survives }, kafka }: WorkersRequest): ConflictPlan[] {
  const { name, survives: kafkaSurvives } = kafka.server!;
  const order = [Failure.NONE, Failure.NODE, Failure.ZONE];
  if (order.indexOf(kafkaSurvives) >= order.indexOf(survives)) return [];
  return [
    {
      setting: `guarantees.survives of the Kafka cluster ${name}`,
      got: formatEnumConstant('Failure', kafkaSurvives),
      expected: formatEnumConstant('Failure', survives),
      guarantee: 'survives',
    },
  ];
}
