import {
  ADMIN,
  ADMIN_PATH,
  adminSecret,
  CASSANDRA_USER,
  CQL_PORT,
  DATA_PATH,
  DATACENTER,
  FILES_PATH,
  INTERNODE_PORT,
  NODE,
  ringRecordName,
  RUN_PATH,
  SINGLE_RACK,
  TLS_PATH,
} from './identity';
import { describeRemovalSteps } from './operations';
import { Ring, ringPlacement } from './ring';
import { script } from './scripts';
import { configurationFile, TOKENS_PER_MEMBER, refuseSecret } from './settings';
import { refuse } from '../../core/guarantees/message';
import { Audience, ComponentKind, ComponentPlan, ConflictPlan, ResourcePlan, UpdateStrategy } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { isSecretSetting } from '../../core/props/embedded-password';
import { codeForType, stringLiteralCode } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';
import { podsHaveZoneLabel } from '../../render/builtin/init-containers/prepare-container';
import { tlsSecretName } from '../../workloads/cluster/clients/credentials';
import { PlanRequest } from '../../workloads/cluster/engine';
import { headlessDnsName } from '../../workloads/cluster/members/addresses';
import { dataVolume } from '../../workloads/cluster/members/data-volume';

/** The parts of a member that follow from the engine's options. */
export interface MemberSpec {
  readonly image: string;
  readonly ring: Ring;
  readonly resources: ResourcePlan;
  readonly settings: Record<string, string>;
  readonly jvmOptions: string[];
  /** The ordinals of the members that a person has decommissioned. */
  readonly decommissioned: number[];
}

/** Reports the option with which Cassandra's `SyncUtil` never syncs a file. Cassandra's own tests use it. */
export function jvmOptionConflicts({ guarantees }: PlanRequest, jvmOptions: string[]): ConflictPlan[] {
  const skipsSync = jvmOptions.some((option) => /^-Dcassandra\.skip_sync=true$/i.test(option));
  if (!skipsSync || !guarantees.keepsAcknowledgedWrites) return [];
  const setting = 'jvmOptions -Dcassandra.skip_sync';
  return [{ setting, got: 'true', expected: 'false', guarantee: 'keepsAcknowledgedWrites' }];
}

/**
 * Checks and returns `jvmOptions`. An option must not contain blanks, because the start script splits the options
 * there.
 */
export function checkJvmOptions(path: string, options: string[] = []): string[] {
  for (const option of options) {
    if (!/^-\S+$/.test(option)) {
      const change = `write jvmOptions: ${jvmOptionsCode(options)}`;
      refuse({
        path,
        what: 'jvmOptions',
        got: formatValue(option),
        expected: 'a list of options that begin with a hyphen and have no blanks',
        change,
      });
    }
    const [, property, value] = /^(-D[^=]+)=(.*)/.exec(option) ?? [];
    if (property && isSecretSetting(property, value)) refuseSecret(path, `jvmOptions ${property}`);
    const complaint = { path, what: `jvmOptions '${option}'` };
    if (/^-(Xm[sx]|XX:Max(RAM|HeapSize|DirectMemorySize))/.test(option)) {
      refuse({
        ...complaint,
        problem: 'the rules must know the heap, and buffers outside of it get half of its size',
        change: `write heap: ${codeForType('Size', /^-Xm[sx](.*)/.exec(option)?.[1]) ?? 'Size.gibibytes(4)'}`,
      });
    }
    if (
      /^-Dcassandra\.(replace_|allow_unsafe_|consistent\.|ignore_(dc|rack)|autorepair\.enable|auto_bootstrap|join_ring|initial_token|config[=.]|start_)/.test(
        option,
      )
    ) {
      refuse({
        ...complaint,
        problem: 'it would apply to all members, and override how they join and repair the ring',
        change: 'remove it',
      });
    }
    if (/^-XX:\+Use(Z|Shenandoah|Parallel|Serial)GC$/.test(option) && !options.includes('-XX:-UseG1GC')) {
      refuse({
        ...complaint,
        problem: 'the image chooses G1, and Java does not start with two collectors',
        change: "add '-XX:-UseG1GC'",
      });
    }
  }
  return options;
}

/** Returns the JVM options of the server. They come after those of the image, so that they override them. */
export function serverJvmOptions({
  resources: { cpuMillis = 0, cpuLimitMillis = cpuMillis },
  jvmOptions,
}: MemberSpec): string[] {
  const cores = Math.max(2, Math.ceil(cpuLimitMillis / 1000));
  return [
    // cassandra-env.sh and Java count the cores of the node
    ...['ActiveProcessorCount', 'ParallelGCThreads', 'ConcGCThreads'].map((name) => `-XX:${name}=${cores}`),
    // a dump of the heap would fill the node's disk
    '-XX:-HeapDumpOnOutOfMemoryError',
    // the image's `kill -9` has no effect on process 1
    '-XX:+ExitOnOutOfMemoryError',
    '-Dcassandra.autorepair.enable=true',
    // otherwise a member whose bootstrap was interrupted refuses to try again
    '-Dcassandra.reset_bootstrap_progress=true',
    // writes need the acknowledgement of a joining member, by default for five minutes after it has died
    '-Dcassandra.failed_bootstrap_timeout_ms=60000',
    ...jvmOptions,
  ];
}

/**
 * Returns the variables and permissions with which a new member finds its zone. A member with data reads its rack from
 * the volume.
 */
function zoneLookup(
  { name, replicas, site }: PlanRequest,
  { zones }: Ring,
): Required<Pick<ComponentPlan, 'environment' | 'permissions'>> {
  if (zones.length === 0) return { environment: {}, permissions: [] };
  const environment = { ZONE_LABEL: site.zoneLabel };
  const pods = {
    apiGroup: '',
    resource: 'pods',
    verbs: ['get'],
    resourceNames: Array.from({ length: replicas }, (_, ordinal) => `${name}-${NODE}-${ordinal}`),
  };
  return podsHaveZoneLabel(site)
    ? { environment, permissions: [pods] }
    : {
        environment: { ...environment, READS_NODE: 'true' },
        permissions: [pods, { apiGroup: '', resource: 'nodes', verbs: ['get'], clusterWide: true }],
      };
}

/**
 * member.py writes the file when nodetool has reported the mode NORMAL. Until then nothing restarts a member, because a
 * bootstrap can take days.
 */
const READY_FILE = `${RUN_PATH}/ready`;

/**
 * Begins the handshake of Java RMI on the port of nodetool, because the kernel still accepts the connections of a
 * frozen JVM.
 */
const JVM_CHECK_COMMAND = "exec 3<>/dev/tcp/127.0.0.1/7199 && printf 'JRMI\\0\\2K' >&3 && read -t 10 -n 1 <&3";

/** The probes use no file of the ConfigMap, because a rollback would remove it from all running members at once. */
const PROBES: Pick<ComponentPlan, 'readinessProbe' | 'livenessProbe'> = {
  readinessProbe: {
    command: [
      'bash',
      '-c',
      `test -e ${READY_FILE} && : </dev/tcp/127.0.0.1/${CQL_PORT.containerPort} && ${JVM_CHECK_COMMAND}`,
    ],
    periodSeconds: 5,
    timeoutSeconds: 15,
  },
  // Two minutes outlast a pause of the garbage collector. A frozen member can't drain, so it is killed at once.
  livenessProbe: {
    command: ['bash', '-c', `test ! -e ${READY_FILE} || { ${JVM_CHECK_COMMAND}; }`],
    periodSeconds: 15,
    timeoutSeconds: 15,
    failureThreshold: 8,
    terminationGracePeriodSeconds: 5,
  },
};

/** The members of the ring. */
export function nodeComponent(request: PlanRequest, member: MemberSpec): ComponentPlan {
  const { image, ring, resources, settings, decommissioned } = member;
  const racks = ring.zones.join(' ') || SINGLE_RACK;
  const zone = zoneLookup(request, ring);
  const record = ringRecordName(request.name);
  const heapMebibytes = Math.floor((resources.heapBytes ?? 0) / MIB);
  return {
    name: NODE,
    kind: ComponentKind.STATEFUL_SET,
    replicas: request.replicas,
    image,
    command: ['python3', `${FILES_PATH}/member.py`],
    runAsUser: CASSANDRA_USER,
    resources,
    ports: [
      { ...CQL_PORT, audience: Audience.CLIENTS, peers: [NODE] },
      { ...INTERNODE_PORT, audience: Audience.PEERS, peers: [NODE] },
    ],
    // Cassandra 5 identifies its members by their addresses, and fails if a new pod gets the former address of another
    // (CASSANDRA-19221).
    stableAddresses: true,
    environment: {
      ADMIN,
      CASSANDRA_LOG_DIR: '/tmp',
      COPIES: String(ring.copies),
      DATACENTER,
      DIRECT_MEMORY: `${Math.floor(heapMebibytes / 2)}M`,
      HEADLESS: headlessDnsName(request, NODE),
      HEAP: `${heapMebibytes}M`,
      HOME: RUN_PATH,
      RACKS: racks,
      RING: record,
      SERVER_OPTIONS: serverJvmOptions(member).join(' '),
      ...zone.environment,
    },
    settings,
    files: [configurationFile(request, settings), ...['common.py', 'member.py', 'logback.xml'].map(script)],
    filesPath: FILES_PATH,
    runPath: RUN_PATH,
    volumes: [dataVolume(DATA_PATH, request.storage)],
    fixedOnDisk: { racks, replicationFactor: String(ring.copies), tokens: String(TOKENS_PER_MEMBER) },
    secrets: [
      { name: 'tls', secretName: tlsSecretName(request, NODE), path: TLS_PATH },
      { name: 'admin', secretName: adminSecret(request.name), path: ADMIN_PATH },
    ],
    // `create` can't be limited to a name
    permissions: [
      { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
      { apiGroup: '', resource: 'configmaps', verbs: ['get', 'update'], resourceNames: [record] },
      ...zone.permissions,
    ],
    ...PROBES,
    termination: {
      preStop: ['timeout', '150', 'nodetool', 'drain'],
      preStopSeconds: 150,
      stopSeconds: 30,
      gracePeriodSeconds: 180,
    },
    placement: ringPlacement(request, ring),
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    ...(decommissioned.length > 0 && { draining: decommissioned }),
    ...(request.drainsFirst && {
      drainsFirst: true,
      memberRecord: { configMapName: record, steps: `${describeRemovalSteps()}; lower replicas in a later change` },
    }),
    pod: request.pods,
  };
}

/** Returns the code of the user's options with one in each element. */
function jvmOptionsCode(options: string[]): string {
  const words = options.flatMap((text) => text.match(/\S+/g) ?? []);
  const codes = words.map((word) => stringLiteralCode(word.replace(/^(?=[DX])/, '-')));
  const isValid = codes.length > 0 && codes.every((code) => code.startsWith("'-"));
  return isValid ? `[${codes.join(', ')}]` : "['-D<name>=<value without blanks>']";
}
