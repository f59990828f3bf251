import { join } from 'path';
import { Size } from 'cdk8s';
import { brokerConflicts, resolveKafkaCluster } from './brokers';
import {
  FILES_PATH,
  CONFIG_FILE,
  CONFIG_VARIABLE,
  RUN_PATH,
  SOURCES_FILE,
  STATE_PATH,
  STATE_VOLUME,
  SYSTEM,
  VERSION_FILE,
  WORKER,
} from './identity';
import { KafkaStreamsOptions } from './kafka-streams-options';
import { javaToolOptions, resolveStreamsResources, warnOfRocksDbMemory } from './memory';
import { OPERATIONS } from './operations';
import { resolveProbes } from './probes';
import { POD_VARIABLE, streamsSettings } from './settings';
import { maxRebalanceSeconds, Timeouts, resolveTimeouts, COMMIT_INTERVAL_KEY } from './timeouts';
import { checkTuning } from './tuning';
import { agentSetup, monitoring } from './watching';
import { workerPlacement, WorkDistribution, resolveWorkDistribution } from './work';
import { FlowServer } from '../../core/flow/flow-server';
import { fix, formatAlternatives } from '../../core/guarantees/fix';
import { refuse } from '../../core/guarantees/message';
import { acceptsRisk, refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { withJmxExporter } from '../../core/metrics/jmx-exporter';
import {
  ComponentPlan,
  ComponentKind,
  TerminationPlan,
  FilePlan,
  GroupPlan,
  LossEffect,
  Takeover,
  VolumePlan,
  WorkloadPlan,
} from '../../core/plan';
import { dnsName } from '../../core/platform/network';
import { checkImage } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { propertiesFile } from '../../core/props/properties-file';
import { formatValue, checkWholeNumber } from '../../core/props/values';
import { strippedScriptReader } from '../../core/script/script-folder';
import { localStateVolume, StreamRequest } from '../../workloads/stream/stream-request';

const POD_PLACEHOLDER = '{cdk8s-data:pod}';
/**
 * StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_VALUE_LENGTH, without the line break at the end of the file with the
 * zone.
 */
const MAX_ZONE_LENGTH = 29;

/**
 * Returns the plan of a Kafka Streams program: one StatefulSet, whose pods are static members of one consumer group.
 */
export function kafkaStreamsPlan(request: StreamRequest, options: KafkaStreamsOptions): WorkloadPlan {
  const { name, namespaceName, guarantees, site, flows, metrics } = request;
  const { version, config = {} } = options;
  const server = resolveKafkaCluster(request, config);
  const work = resolveWorkDistribution(request, options);
  const timeouts = resolveTimeouts(request, options, server);
  const worker = workerComponent(request, options, work, timeouts, server);
  const component = work.storeCount > 0 ? withOffsetCheck(worker, request, options, server) : worker;
  return {
    name,
    namespaceName,
    system: SYSTEM,
    version: version.version,
    ...(!version.proven && { unproven: `${SYSTEM} ${version.minor}` }),
    guarantees,
    site,
    components: [metrics ? withJmxExporter(component, request, metrics, agentSetup(component, request)) : component],
    groups: workerGroups(request, work, timeouts),
    ...(flows.length > 0 && { flows }),
    // With a readiness probe, all pods are unready during a rebalance, and drains must not evict them together.
    pdbs:
      work.pods > 1
        ? [{ components: [WORKER], maxUnavailable: 1, evictsUnhealthyPods: !component.readinessProbe }]
        : [],
    endpoints: [],
    certificates: [],
    tasks: [],
    ...(metrics && { monitoring: monitoring(request, metrics, work) }),
    operations: OPERATIONS,
    // The default interval follows the RPO, down to one second.
    ...(guarantees.recoveryPointSeconds && {
      changes: { 'recovery/provided': fix`remove config['${COMMIT_INTERVAL_KEY}']` },
    }),
    acceptedRisks: request.acceptedRisks,
    conflicts: brokerConflicts(request, config, server),
  };
}

function workerComponent(
  request: StreamRequest,
  options: KafkaStreamsOptions,
  work: WorkDistribution,
  timeouts: Timeouts,
  server?: FlowServer,
): ComponentPlan {
  const { path, name, namespaceName } = request;
  const { http, applicationId = name, topologyVersion } = options;
  const probes = resolveProbes(path, http);
  const podAddressSuffix = http && `${dnsName(request.site, `${name}-${WORKER}.${namespaceName}.svc`)}:${http.port}`;
  const settings = streamsSettings(
    path,
    { applicationId, topologyVersion, work, timeouts, server, podAddressSuffix },
    options.config ?? {},
  );
  const resources = resolveStreamsResources(path, options, work);
  checkTuning(request, options, { work, timeouts, resources });
  warnOfRocksDbMemory(request, options, work, resources, server);
  return {
    name: WORKER,
    kind: ComponentKind.STATEFUL_SET,
    replicas: work.pods,
    ...(request.suspended && { suspended: true }),
    image: checkImage(path, 'image', options.image),
    ...resolveCommand(path, options),
    namePlaceholder: POD_PLACEHOLDER,
    runAsUser: checkWholeNumber(path, 'user', options.user ?? 1000, 1, 1000),
    resources,
    ...probes,
    environment: {
      JAVA_TOOL_OPTIONS: javaToolOptions(path, options, resources),
      [CONFIG_VARIABLE]: `${FILES_PATH}/${CONFIG_FILE}`,
      [POD_VARIABLE]: POD_PLACEHOLDER,
    },
    settings,
    files: [
      { name: CONFIG_FILE, content: propertiesFile(settings) },
      { name: VERSION_FILE, content: `${options.version.version}\n`, rolls: false },
      ...sourcesFile(server),
    ],
    ...(work.standbysInOtherZones ? zoneInitContainer(request, options) : { filesPath: FILES_PATH }),
    ...(work.storeCount > 0 && { volumes: [stateVolume(path, options)] }),
    restoresState: true,
    secrets: request.secrets,
    configMaps: request.configMaps,
    termination: shutdownTimes(timeouts),
    placement: workerPlacement(request, work),
    pod: request.pods,
  };
}

/**
 * Returns a grace period that covers a whole rebalance, because a thread finishes a running rebalance before it commits
 * and closes its stores. After a SIGKILL, exactly-once delivery discards the stores.
 */
function shutdownTimes({ sessionMs }: Timeouts): TerminationPlan {
  const seconds = maxRebalanceSeconds(sessionMs);
  return { preStopSeconds: 0, stopSeconds: seconds, gracePeriodSeconds: seconds };
}

function resolveCommand(path: string, { command }: KafkaStreamsOptions): Pick<ComponentPlan, 'command' | 'userWords'> {
  if (command === undefined) return {};
  if (command.length > 0) {
    return { command, userWords: command.length };
  }
  return refuse({
    path,
    what: 'command',
    got: formatValue(command),
    expected: 'a program with its arguments',
    change: "write command: ['java', '-jar', '/app/totals.jar']",
  });
}

/**
 * Returns the file with the source topics and their partitions, which `check` compares. There is none for an external
 * cluster.
 */
function sourcesFile(server?: FlowServer): FilePlan[] {
  if (!server) return [];
  const sources = Object.entries(server.partitions).map(([topic, partitions]) => [
    `${server.name}/${topic}`,
    String(partitions),
  ]);
  return [{ name: SOURCES_FILE, content: propertiesFile(Object.fromEntries(sources)), rolls: false }];
}

/** Returns the init container that writes the zone of the node into a file. */
function zoneInitContainer(
  { path, site: { zones }, imageRegistry }: StreamRequest,
  options: KafkaStreamsOptions,
): Pick<ComponentPlan, 'prepare' | 'runPath'> {
  const tooLong = zones.find((zone) => zone.length > MAX_ZONE_LENGTH);
  if (tooLong !== undefined) {
    refuse({
      path,
      what: 'guarantees.survives',
      problem: `the zone '${tooLong}' has more than ${MAX_ZONE_LENGTH} characters, which Kafka Streams refuses in a client tag`,
      change: 'write survives: Failure.NODE, or standbyReplicas: 0 in the application',
    });
  }
  const image = checkImage(path, 'scriptImage', options.scriptImage ?? imageName(IMAGES.bash, imageRegistry));
  return { runPath: RUN_PATH, prepare: { zones, image } };
}

function stateVolume(path: string, { volume = { size: Size.gibibytes(10) } }: KafkaStreamsOptions): VolumePlan {
  return { name: STATE_VOLUME, path: STATE_PATH, ...localStateVolume(path, 'volume', volume) };
}

/**
 * Describes the pods and their tasks for the rules. Any pod can take over any task, because the state is in Kafka;
 * standby replicas only make that faster. The tasks of a stopped pod pause, and continue from their last commit.
 */
function workerGroups(
  { parallelism }: StreamRequest,
  { pods, threadsPerPod }: WorkDistribution,
  { commitMs }: Timeouts,
): GroupPlan[] {
  const common = {
    components: [WORKER],
    copies: pods,
    servesWith: 1,
    takeover: Takeover.NOT_NEEDED,
    holdsState: false,
  };
  return [
    {
      ...common,
      name: 'members',
      lossOfOne: LossEffect.NOTHING,
      moreBy: formatAlternatives(
        fix`write parallelism: ${2 * threadsPerPod}`,
        ...(parallelism > 1 ? [fix`write threadsPerPod: ${Math.ceil(parallelism / 2)}`] : []),
      ),
    },
    {
      ...common,
      name: 'work',
      lossOfOne: LossEffect.PAUSE,
      progress: { keptOutside: true, everySeconds: Math.ceil(commitMs / 1000) },
    },
  ];
}

const readScript = strippedScriptReader(join(__dirname, 'scripts'));

/** The name of the accepted risk that removes the check. */
const RISK = 'offset check';
const SCRIPT = 'check-offsets.sh';
/** The version of the tools. It doesn't follow the brokers, so that their upgrade restarts no program. */
const TOOLS_VERSION = '4.3.1';
/** The settings of a connection whose values begin with the name of a class. */
const CONNECTION_CLASS = /^(sasl|ssl|security)\.(.*\.class|jaas\.config|providers)$/;
const AVAILABLE_CLASS = /^(org\.apache\.kafka\.|\$\{)/;

/** Adds the init container that refuses a program with state but without offsets. */
function withOffsetCheck(
  component: ComponentPlan,
  { path, imageRegistry }: StreamRequest,
  { kafkaImage }: KafkaStreamsOptions,
  server?: FlowServer,
): ComponentPlan {
  const { settings = {}, files = [] } = component;
  if (acceptsRisk(Rule.DATA_INTEGRITY, path, RISK)) return component;
  const ownClass = Object.keys(settings).find(
    (key) => CONNECTION_CLASS.test(key) && !AVAILABLE_CLASS.test(settings[key]),
  );
  if (ownClass !== undefined && kafkaImage === undefined) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, RISK, {
      path,
      what: 'kafkaImage',
      problem: `Kafka's image lacks the class in ${ownClass}, so the pods can't check their offsets. If those expire, the program adds its input to its stores again`,
      change: 'write kafkaImage with an image that has the class in /opt/kafka/libs',
    });
  }
  const topics = Object.keys(server?.partitions ?? {}).sort();
  return {
    ...component,
    files: [...files, { name: SCRIPT, content: readScript(SCRIPT), rolls: false }],
    initStep: {
      image: checkImage(path, 'kafkaImage', kafkaImage ?? imageName(IMAGES.kafka, imageRegistry, TOOLS_VERSION)),
      // The shell interprets no character of these names.
      script: `bash ${FILES_PATH}/${SCRIPT} ${[settings['application.id'], ...topics].join(' ')}\n`,
      environment: {},
      sharedVariables: '.',
    },
  };
}
