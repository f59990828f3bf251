import { readsTopics } from './deleted-records';
import { FlinkStateBackend } from './flink-options';
import { FlinkVersion } from './flink-version';
import {
  BLOB_PORT,
  DATA_PORT,
  LEADER_RPC_PORT,
  PROMETHEUS_PORT,
  METRICS_QUERY_PORT,
  REST_API_PORT,
  WORKER_RPC_PORT,
} from './ports';
import { FlinkStateStore } from './state';
import { WorkDistribution } from './work';
import { refuse } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { Delivery } from '../../core/plan';
import { embedsPassword } from '../../core/props/embedded-password';
import { settingNameHint } from '../../core/props/hint-code';
import { StreamRequest } from '../../workloads/stream/stream-request';

/**
 * Flink's configuration: https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/config/
 */

/** The working directory of Flink's processes. */
export const WORK_PATH = '/var/lib/flink/work';

export const IDLE_TIMEOUT_KEY = 'table.exec.source.idle-timeout';

/**
 * Returns the settings that apply with built-in objects and with an operator.
 * - `restart-strategy.type`: a stream has no end, so the job restarts after every failure, at growing intervals.
 * - `table.exec.source.idle-timeout`: a partition without records would hold back the watermark, so that no window
 *   closes. SQL with a join on event time must choose its own value (sql/joins.ts).
 * - `web.*`: the declaration defines the job, so it can't be submitted, cancelled or rescaled in the web UI.
 * - `execution.checkpointing.externalized-checkpoint-retention`: the last checkpoint is kept, so that a person can
 *   restore it if there is no savepoint.
 */
export function jobSettings(
  work: WorkDistribution,
  backend: FlinkStateBackend,
  state?: FlinkStateStore,
  checkpointSeconds?: number,
): Record<string, string> {
  return {
    'parallelism.default': String(work.parallelism),
    'pipeline.max-parallelism': String(work.maxParallelism),
    'taskmanager.numberOfTaskSlots': String(work.slotsPerWorker),
    'restart-strategy.type': 'exponential-delay',
    'state.backend.type': backend,
    [IDLE_TIMEOUT_KEY]: '1 min',
    'web.cancel.enable': 'false',
    'web.rescale.enable': 'false',
    'web.submit.enable': 'false',
    ...(state &&
      checkpointSeconds !== undefined && {
        'execution.checkpointing.interval': `${checkpointSeconds} s`,
        'execution.checkpointing.dir': `${state.rootUri}/checkpoints`,
        'execution.checkpointing.savepoint-dir': `${state.rootUri}/savepoints`,
        'execution.checkpointing.externalized-checkpoint-retention': 'RETAIN_ON_CANCELLATION',
        'execution.checkpointing.incremental': String(backend === FlinkStateBackend.ROCKSDB),
        'high-availability.type': 'kubernetes',
        'high-availability.storageDir': `${state.rootUri}/ha`,
        ...state.settings,
      }),
  };
}

/**
 * Returns the settings with which a job without state continues at its offsets, which Flink commits only with a
 * checkpoint. The JobManager keeps checkpoints of up to 5 MiB in its memory. Larger ones fail without stopping the job,
 * and a job on RocksDB is expected to have them.
 */
export function offsetSettings(request: StreamRequest, backend: FlinkStateBackend): Record<string, string> {
  if (!readsTopics(request) || backend === FlinkStateBackend.ROCKSDB) return {};
  return {
    'execution.checkpointing.interval': '60 s',
    'execution.checkpointing.storage': 'jobmanager',
    'execution.checkpointing.tolerable-failed-checkpoints': '2147483647',
  };
}

/**
 * Returns the settings that identify the metadata of a run. A standby finds the metadata by these names when it takes
 * over. Each run has different names. The results of ended jobs are kept (`delete-on-commit: false`). Otherwise, a
 * standby that takes over after the job was stopped finds no result, and runs the job again without state (seen on
 * Flink 2.3.0). If there is a result, the standby ends, and so does a Job that is applied again.
 */
export function identitySettings(namespaceName: string, clusterId: string, haId: string): Record<string, string> {
  return {
    'kubernetes.cluster-id': clusterId,
    'kubernetes.namespace': namespaceName,
    // It also defines the folder of the blobs and the job's ID. The default is the same for all processors that share a
    // store.
    'high-availability.cluster-id': haId,
    'job-result-store.delete-on-commit': 'false',
    'application-result-store.delete-on-commit': 'false',
  };
}

/** Returns the settings for addresses and ports. No port is random, so that network policies can contain them. */
export function addressSettings(rpcAddress?: string): Record<string, string> {
  return {
    ...(rpcAddress === undefined
      ? { 'high-availability.jobmanager.port': String(LEADER_RPC_PORT) }
      : { 'jobmanager.rpc.address': rpcAddress }),
    'jobmanager.bind-host': '0.0.0.0',
    'jobmanager.rpc.port': String(LEADER_RPC_PORT),
    'blob.server.port': String(BLOB_PORT),
    'rest.bind-address': '0.0.0.0',
    'rest.port': String(REST_API_PORT),
    'taskmanager.bind-host': '0.0.0.0',
    'taskmanager.rpc.port': String(WORKER_RPC_PORT),
    'taskmanager.data.port': String(DATA_PORT),
    'metrics.internal.query-service.port': String(METRICS_QUERY_PORT),
    'io.tmp.dirs': `${WORK_PATH}/tmp`,
    'process.working-dir': `${WORK_PATH}/process`,
  };
}

/**
 * Returns the settings of Flink's Prometheus reporter, which is part of the distribution. Each series has a label with
 * the processor.
 * - `filterLabelValueCharacters`: by default, the reporter replaces all characters except letters, digits and colons
 *   with `_` (AbstractPrometheusReporter), also in this label.
 */
export function metricSettings(processor: string): Record<string, string> {
  return {
    'metrics.reporters': 'prom',
    'metrics.reporter.prom.factory.class': 'org.apache.flink.metrics.prometheus.PrometheusReporterFactory',
    'metrics.reporter.prom.filterLabelValueCharacters': 'false',
    'metrics.reporter.prom.port': String(PROMETHEUS_PORT),
    'metrics.reporter.prom.scope.variables.additional': `${PROCESSOR_LABEL}:${processor}`,
  };
}

/**
 * The label that identifies the processor, `<namespace>/<name>`. It does not depend on the labels that Prometheus adds
 * when it scrapes.
 */
export const PROCESSOR_LABEL = 'flink_processor';

/** The settings for local recovery: a restarted worker reads its state from its volume. */
export const LOCAL_RECOVERY_SETTINGS = {
  'execution.checkpointing.local-backup.enabled': 'true',
  'execution.state-recovery.from-local': 'true',
};

/**
 * Prefixes of the names of settings that the library derives from the declaration, followed by older names of these
 * settings.
 */
const RESERVED_PREFIXES = [
  'application-result-store.',
  'blob.',
  'cluster.id',
  'execution.checkpointing.dir',
  'execution.checkpointing.interval',
  'execution.checkpointing.externalized',
  'execution.checkpointing.incremental',
  'execution.checkpointing.local-backup',
  'execution.checkpointing.savepoint-dir',
  'execution.checkpointing.storage',
  'execution.savepoint',
  'execution.state-recovery.from-local',
  'execution.state-recovery.path',
  'execution.target',
  'high-availability.cluster-id',
  'high-availability.jobmanager.',
  'high-availability.storageDir',
  'high-availability.type',
  'io.tmp.dirs',
  'job-result-store.',
  'jobmanager.bind',
  'jobmanager.memory.',
  'jobmanager.rpc.',
  'kubernetes.',
  'metrics.internal.query-service',
  'metrics.reporter',
  'parallelism.default',
  'pipeline.jars',
  'pipeline.max-parallelism',
  'process.',
  'rest.address',
  'rest.bind',
  'rest.port',
  'restart-strategy.failure-rate',
  'restart-strategy.fixed-delay',
  'restart-strategy.type',
  'scheduler-mode',
  'state.backend.type',
  'state.checkpoints',
  'state.savepoints',
  'taskmanager.bind',
  'taskmanager.data.',
  'taskmanager.host',
  'taskmanager.memory.',
  'taskmanager.numberOfTaskSlots',
  'taskmanager.resource-id',
  'taskmanager.rpc.',
  'web.cancel.',
  'web.rescale.',
  'web.submit.',
  // older names that Flink 1.20 to 2.3 also accept (withDeprecatedKeys and withFallbackKeys of the options)
  'high-availability.zookeeper.',
  'jobmanager.heap.',
  'jobmanager.web.',
  'library-cache-manager.',
  'recovery.',
  'savepoints.',
  'state.backend.fs.',
  'state.backend.incremental',
  'state.backend.local-recovery',
  'state.checkpoint-storage',
  'taskmanager.heap.',
  'taskmanager.network.memory.',
  'taskmanager.state.local.',
  'taskmanager.tmp.dirs',
  'web.address',
  'web.port',
  // the number of failures in a row after which Flink gives up: a stream has no end
  'restart-strategy.exponential-delay.attempts',
];

export const RUNTIME_MODE_KEY = 'execution.runtime-mode';
export const RUNTIME_MODE_PROBLEM = 'a processor always runs in streaming mode, because batch mode has no checkpoints';
export const RUNTIME_MODE_CHANGE = 'remove it, or run work that ends as a BatchJob with Spark';

/** Names of derived settings that are also prefixes of settings that users may set. */
const RESERVED_NAMES = ['high-availability', 'restart-strategy', 'state.backend'];

/**
 * Names of settings with secret values, which would be readable in a ConfigMap. The class name of a key provider is not
 * secret.
 */
const SECRET_SETTING_NAME = /secret|passw(or)?d|(^|[.-])token($|[.-])|(access|account|private)[.-]?key(?!provider)/i;

/**
 * Checks the user's `config`, and returns it unchanged.
 * @throws if a setting is derived, contradicts a guarantee, contains a secret or is not valid
 */
export function checkFlinkConfig(
  path: string,
  version: FlinkVersion,
  delivery: Delivery | undefined,
  config: Record<string, string> = {},
): Record<string, string> {
  for (const [key, value] of Object.entries(config)) {
    const refuseValue = (expected: string, change: string, got = `'${value}'`): never =>
      refuse({ path, what: `config['${key}']`, got, expected, change });
    const refuseSetting = (problem: string, change: string): never =>
      refuse({ path, what: `config['${key}']`, problem, change });
    if (key.startsWith('kubernetes.operator.')) {
      refuseSetting(
        'only the Flink operator reads this setting',
        `write it in settings of the FlinkOperator: settings: { '${key}': '${value}' }`,
      );
    }
    if (key === RUNTIME_MODE_KEY) refuseSetting(RUNTIME_MODE_PROBLEM, RUNTIME_MODE_CHANGE);
    const reservedPrefix = RESERVED_PREFIXES.find((prefix) => key.startsWith(prefix));
    if (reservedPrefix) {
      refuseSetting(
        `a setting that starts with '${reservedPrefix}' can't be changed, because the library derives it`,
        'remove it',
      );
    }
    if (RESERVED_NAMES.includes(key)) {
      refuseSetting("this setting can't be changed, because the library derives it", 'remove it');
    }
    if (SECRET_SETTING_NAME.test(key)) {
      refuseValue(
        'no secret, because settings are stored in a ConfigMap',
        "store it in a Secret: pods: { secretVariables: [{ name: 'KEY', secretName: '...', key: '...' }] }, or the secretName of the store",
        'a value',
      );
    }
    if (!/^[A-Za-z][\w.-]*$/.test(key)) {
      refuse({
        path,
        what: 'config',
        got: `the name ${JSON.stringify(key)}`,
        expected: 'letters, digits, dots, underscores and hyphens',
        change: settingNameHint(key, 'execution.checkpointing.timeout'),
      });
    }
    if (!/^[!-~]([ -~]*[!-~])?$/.test(value)) {
      refuseValue(
        'one line of ASCII text, without spaces at its ends',
        `write '${key}': '...'`,
        JSON.stringify(value) ?? 'nothing',
      );
    }
    if (!version.standardYaml && value.includes('#')) {
      refuseValue(
        `a value without #, because Flink ${version.minor} reads the rest of the line as a comment`,
        'remove the #',
      );
    }
    if (embedsPassword(value)) {
      refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, `config['${key}']`, {
        path,
        what: `config['${key}']`,
        problem: 'it contains a password, which is readable in the manifests',
        change: 'declare it in pods.secretVariables, and read the variable in the program',
      });
    }
    if (key === CHECKPOINTING_MODE && delivery === Delivery.EXACTLY_ONCE && value !== 'EXACTLY_ONCE') {
      refuseValue(
        'EXACTLY_ONCE, which guarantees.delivery needs',
        'remove it, or write guarantees: { delivery: Delivery.AT_LEAST_ONCE }',
      );
    }
  }
  return config;
}

/** Settings that have no effect on built-in objects, with the reason and the fix. */
const IGNORED_SETTINGS: readonly (readonly [keys: RegExp, problem: string, change: string])[] = [
  [
    /^job\.autoscaler\./,
    'it has no effect, because only the Flink operator has an autoscaler',
    "remove it, or write operator: FlinkOperator.existing({ version: '1.15.0', autoscaling: {} })",
  ],
  [
    /^env\.log\.level$/,
    "it has no effect, because Log4j's configuration in the pods doesn't read it",
    'remove it, and write the level in logLevel of the application',
  ],
  [/^env\.log\.(max|dir)$/, 'it has no effect, because the pods log to the console', 'remove it'],
  [/^yarn\./, 'it has no effect, because only Flink on YARN reads it', 'remove it'],
];

/** @throws for the user's settings that nothing reads without an operator */
export function checkIgnoredSettings(path: string, config: Record<string, string> = {}): void {
  for (const [keys, problem, change] of IGNORED_SETTINGS) {
    const key = Object.keys(config).find((name) => keys.test(name));
    if (key !== undefined) refuse({ path, what: `config['${key}']`, problem, change });
  }
}

export const CLAIM_MODE_KEY = 'execution.state-recovery.claim-mode';
export const CLAIM_MODE_EFFECT =
  'with CLAIM, Flink deletes the checkpoint or savepoint that the job starts from, so no rollback can go back to it';

/** Whether Flink takes over the state that a job starts from. It reads the names of modes in any case. */
export function claimsRestoredState(readSetting: (key: string) => string | undefined): boolean {
  return readSetting(CLAIM_MODE_KEY)?.toUpperCase() === 'CLAIM';
}

export function checkClaimMode(path: string, config: Record<string, string> = {}): void {
  if (!claimsRestoredState((key) => config[key])) return;
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, CLAIM_MODE_KEY, {
    path,
    what: `config['${CLAIM_MODE_KEY}']`,
    problem: CLAIM_MODE_EFFECT,
    change: 'remove it',
  });
}

const CHECKPOINTING_MODE = 'execution.checkpointing.mode';

/**
 * Checks that this version of Flink can read all values, and returns the settings unchanged.
 * @throws if a value is empty and the version is 1.x, which ignores lines without a value and logs a warning
 * (GlobalConfiguration)
 */
export function checkEmptyValues(
  path: string,
  version: FlinkVersion,
  settings: Record<string, string>,
): Record<string, string> {
  const emptyKey = version.standardYaml ? undefined : Object.keys(settings).find((key) => settings[key] === '');
  if (emptyKey === undefined) return settings;
  return refuse({
    path,
    what: `config['${emptyKey}']`,
    got: 'nothing',
    expected: `a value, because the store needs one, and Flink ${version.minor} can't read an empty value`,
    change: `write config: { '${emptyKey}': '...' }, or version: FlinkVersion.V2_3_0`,
  });
}

/**
 * Returns the configuration file, sorted by name, in the format of the version: YAML, or the lines of Flink 1.x, which
 * supports no quotes.
 */
export function configFile(version: FlinkVersion, settings: Record<string, string>): { name: string; content: string } {
  const quoteIfNeeded = (text: string) =>
    !version.standardYaml || (PLAIN_YAML_SCALAR.test(text) && !/^null$/i.test(text)) ? text : JSON.stringify(text);
  return {
    name: version.standardYaml ? 'config.yaml' : 'flink-conf.yaml',
    content: Object.keys(settings)
      .sort()
      .map((key) => `${key}: ${quoteIfNeeded(settings[key])}\n`)
      .join(''),
  };
}

/** Text that YAML reads as the same text without quotes, in any context. */
const PLAIN_YAML_SCALAR = /^[A-Za-z0-9/][A-Za-z0-9_./@ -]*(:\/\/?[A-Za-z0-9_./@-]+)?$/;
