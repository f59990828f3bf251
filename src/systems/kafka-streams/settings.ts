import { RUN_PATH, STATE_PATH } from './identity';
import { isKnownSetting, findSimilarSetting, NUMBER_TYPES, TOPIC_PREFIX } from './known-settings';
import { COMMIT_INTERVAL_KEY, Timeouts, TRANSACTION_TIMEOUT_KEY } from './timeouts';
import { WorkDistribution } from './work';
import { FlowServer } from '../../core/flow/flow-server';
import { refuse, warn } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { checkDefinedValue } from '../../core/props/config-def';
import { settingNameHint } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';
import { contentHash } from '../../render/builtin/content-hash';

/** The variable with the pod's name. */
export const POD_VARIABLE = 'KAFKA_STREAMS_POD';
const POD_NAME_REFERENCE = `\${env:${POD_VARIABLE}}`;

const CONFIG_PROVIDERS = {
  'config.providers': 'directory,env',
  'config.providers.directory.class': 'org.apache.kafka.common.config.provider.DirectoryConfigProvider',
  'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider',
};

/** The values from which the settings are derived. */
interface SettingsInput {
  readonly applicationId: string;
  readonly topologyVersion?: string;
  readonly work: WorkDistribution;
  readonly timeouts: Timeouts;
  readonly server?: FlowServer;
  /** The domain of the pods' DNS names and the port of their HTTP server: `totals-worker.shop.svc:8080`. */
  readonly podAddressSuffix?: string;
}

/**
 * Returns the settings of the program. Sources: StreamsConfig and the group coordinator of Kafka 4.3.1.
 * Each pod is a static member, so that it gets its previous tasks after a restart, without a rebalance.
 */
export function streamsSettings(
  path: string,
  input: SettingsInput,
  config: Record<string, string>,
): Record<string, string> {
  const {
    applicationId,
    work,
    timeouts: { sessionMs, commitMs, transactionMs },
    server,
    podAddressSuffix,
  } = input;
  checkConfig(path, config, server);
  return {
    'acks': 'all',
    'isolation.level': 'read_committed',
    'client.id': POD_NAME_REFERENCE,
    ...config,
    ...(podAddressSuffix !== undefined && { 'application.server': `${POD_NAME_REFERENCE}.${podAddressSuffix}` }),
    ...(server && { ...server.clientSettings, 'replication.factor': String(server.copies) }),
    ...CONFIG_PROVIDERS,
    'application.id': applicationId,
    'group.protocol': 'classic', // the protocol `streams` refuses static members, and ignores num.standby.replicas
    'main.consumer.group.instance.id': `${POD_NAME_REFERENCE}.${assignmentHash(input)}`,
    'main.consumer.session.timeout.ms': String(sessionMs),
    'num.stream.threads': String(work.threadsPerPod),
    'num.standby.replicas': String(work.standbys),
    ...(work.standbysInOtherZones && {
      'client.tag.zone': `\${directory:${RUN_PATH}:zone}`,
      'rack.aware.assignment.tags': 'zone',
    }),
    // a folder below the mount point, because Kafka Streams changes its permissions, which only the owner may do
    'state.dir': `${work.storeCount > 0 ? STATE_PATH : '/tmp'}/stores`,
    'processing.guarantee': transactionMs === undefined ? 'at_least_once' : 'exactly_once_v2',
    [COMMIT_INTERVAL_KEY]: String(commitMs),
    ...(transactionMs !== undefined && { [TRANSACTION_TIMEOUT_KEY]: String(transactionMs) }),
  };
}

/**
 * Returns a hash of the values on which the assignment of tasks depends, apart from the number of pods. A static member
 * that restarts gets its previous assignment without a rebalance, whatever has changed
 * (GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin). With another id it is new.
 */
function assignmentHash({
  topologyVersion = '',
  work: { storeCount, standbys, standbysInOtherZones },
  server,
  podAddressSuffix = '',
}: SettingsInput): string {
  return contentHash(
    [
      topologyVersion,
      storeCount,
      standbys,
      standbysInOtherZones,
      podAddressSuffix,
      Object.keys(server?.partitions ?? {}).sort(),
    ],
    6,
  );
}

/** The prefixes with which StreamsConfig passes a setting to one of its clients. */
const CLIENT_PREFIX = /^((main\.|restore\.|global\.)?consumer|producer|admin)\./;

/** Settings that the library derives from props, each with the remedy for a user who sets it in `config`. */
const DERIVED_FROM_PROPS: [RegExp, string][] = [
  [/^(application|group|transactional)\.id$/, 'write applicationId instead'],
  [/^num\.stream\.threads$/, 'write threadsPerPod instead'],
  [/^num\.standby\.replicas$/, 'write standbyReplicas instead'],
  [/^session\.timeout\.ms$/, 'write sessionTimeout instead'],
  [/^application\.server$/, 'write http: { port: ... } instead'],
  [/^processing\.guarantee$/, 'write guarantees.delivery of the processor instead'],
  [
    /^(rack\.aware\.assignment\.tags|client\.tag\.zone)$/,
    'write guarantees: { survives: Failure.ZONE } in the processor instead',
  ],
  [/^(group\.instance\.id|group\.protocol|state\.dir|acks|config\.providers.*)$/, 'remove it'],
];
const DERIVED_FROM_CLUSTER =
  /^(bootstrap\.servers|security\.protocol|replication\.factor|sasl\..*|ssl\.(key|trust)store\..*)$/;
const SECRET_SETTING_NAME = /(^|\.)(password|secret|keystore\.key|jaas\.config|auth\.user\.info)$/;

function checkConfig(path: string, config: Record<string, string>, server?: FlowServer): void {
  for (const [key, value] of Object.entries(config)) {
    const what = `config['${key}']`;
    // characters that Java's Properties would interpret: separators and comments in names, spaces before a value, and
    // everything beyond Latin-1
    if (!/^[A-Za-z][\w.-]*$/.test(key)) {
      refuse({
        path,
        what: 'config',
        got: `the name ${formatValue(key)}`,
        expected: 'letters, digits, dots, underscores and hyphens',
        change: settingNameHint(key, 'max.task.idle.ms'),
      });
    }
    if (!/^([!-~][ -~]*)?$/.test(value)) {
      refuse({
        path,
        what,
        got: formatValue(value),
        expected: 'one line of ASCII text without leading spaces',
        change: `write '${key}': '...'`,
      });
    }
    const name = key.replace(CLIENT_PREFIX, '');
    const change = findDerivedSettingRemedy(key);
    if (change) refuse({ path, what, problem: 'the library derives this setting', change });
    if (server && DERIVED_FROM_CLUSTER.test(name)) {
      refuse({
        path,
        what,
        problem: `the library derives this setting from the cluster ${server.name}`,
        change: 'remove it',
      });
    }
    if (key === 'transaction.timeout.ms') {
      refuse({
        path,
        what,
        problem: 'Kafka Streams only checks this setting with its prefix',
        change: `write '${TRANSACTION_TIMEOUT_KEY}'`,
      });
    }
    if (
      SECRET_SETTING_NAME.test(name) &&
      !value.includes('${') &&
      (!name.endsWith('jaas.config') || /(password|secret)\s*=/i.test(value))
    ) {
      refuse({
        path,
        what,
        problem: 'the secret would be in the manifests',
        change: 'declare it in pods.secretVariables, and write ${env:NAME} in its place',
      });
    }
    if (isKnownSetting(key)) checkDefinedValue(path, key, value, NUMBER_TYPES.get(name)?.());
    else checkUnknownSetting(path, key);
  }
}

/** Returns how to declare a setting that the library derives. */
function findDerivedSettingRemedy(key: string): string | undefined {
  return DERIVED_FROM_PROPS.find(([names]) => names.test(key.replace(CLIENT_PREFIX, '')))?.[1];
}

function checkUnknownSetting(path: string, key: string): void {
  const what = `config['${key}']`;
  const similar = findSimilarSetting(key);
  const correction = similar && (findDerivedSettingRemedy(similar) ?? `write '${similar}'`);
  if (key.startsWith(TOPIC_PREFIX)) {
    const problem = `Apache Kafka has no topic setting '${key.slice(TOPIC_PREFIX.length)}', so the program can't create its internal topics`;
    refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, key, {
      path,
      what,
      problem,
      change: correction ?? `remove it, or give it a name that does not begin with '${TOPIC_PREFIX}'`,
    });
  } else if (correction) {
    warn('config/ignored', {
      path,
      what,
      problem: `Kafka Streams ignores it, but has a setting '${similar}'`,
      change: `${correction}, unless the program itself reads this name`,
    });
  }
}
