import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, PortPlan } from '../../../../core/plan';
import { majorOf } from '../../../../core/props/version';

/** Settings that have separate fields in a FlinkDeployment. */
const KEYS_WITH_SPEC_FIELD = [
  'jobmanager.memory.process.size',
  'parallelism.default',
  'taskmanager.memory.process.size',
];
/**
 * Settings that the operator's validator rejects.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/flink-kubernetes-operator/src/main/java/org/apache/flink/kubernetes/operator/validation/DefaultValidator.java
 */
const FORBIDDEN_KEYS = ['high-availability.cluster-id', 'kubernetes.cluster-id', 'kubernetes.namespace'];

const CHECKPOINT_DIR_KEYS = ['execution.checkpointing.dir', 'state.checkpoints.dir'];
const SAVEPOINT_DIR_KEYS = ['execution.checkpointing.savepoint-dir', 'state.savepoints.dir'];
const OPERATOR_PREFIX = 'kubernetes.operator.';

/** Returns the value of a setting that has several names. */
function findSetting(settings: Record<string, string>, names: string[]): string | undefined {
  const name = names.find((each) => (settings[each] ?? '').trim() !== '');
  return name === undefined ? undefined : settings[name];
}

/** Whether Flink's high availability is on. Without it, no standby takes over. */
export function isHighlyAvailable(settings: Record<string, string>): boolean {
  const type = settings['high-availability.type'] ?? settings['high-availability'];
  return type !== undefined && type.toUpperCase() !== 'NONE';
}

/** How a changed job restores its state. */
enum UpgradeMode {
  /** From a savepoint with which the job is stopped. An unhealthy job continues from its last checkpoint. */
  SAVEPOINT = 'savepoint',
  /** From the last checkpoint. */
  LAST_STATE = 'last-state',
  /** The job starts without state. */
  STATELESS = 'stateless',
}

/** Returns the upgrade mode. Only a job that keeps no state starts without state. */
export function upgradeMode(settings: Record<string, string>, keepsState: boolean): UpgradeMode {
  if (!keepsState) return UpgradeMode.STATELESS;
  return findSetting(settings, SAVEPOINT_DIR_KEYS) === undefined ? UpgradeMode.LAST_STATE : UpgradeMode.SAVEPOINT;
}

/** The values from which `flinkConfiguration` is derived. */
interface SettingsInput {
  /** The version of Flink. */
  readonly version: string;
  readonly components: [ComponentPlan, ComponentPlan];
  readonly keepsState: boolean;
  readonly extraSettings: Record<string, string>;
}

/**
 * Returns the settings of a FlinkDeployment, sorted. @throws for settings that the operator's validator would reject
 */
export function resolveFlinkConfiguration(
  path: string,
  { version, components: [leader, worker], keepsState, extraSettings }: SettingsInput,
): Record<string, string> {
  const settings: Record<string, string> = {
    ...leader.settings,
    ...worker.settings,
    ...portSettings(worker.ports),
    ...extraSettings,
  };
  const refuseSetting = (key: string, expected: string, change: string): never =>
    refuse({ path, what: `config['${key}']`, got: `'${settings[key]}'`, expected, change });
  const forbidden = FORBIDDEN_KEYS.find((key) => settings[key] !== undefined);
  if (forbidden) {
    refuseSetting(
      forbidden,
      'no value, because the operator derives it from the name and namespace of the FlinkDeployment',
      'remove it',
    );
  }
  const highlyAvailable = isHighlyAvailable(settings);
  if (settings[`${OPERATOR_PREFIX}deployment.rollback.enabled`] === 'true' && !highlyAvailable) {
    refuseSetting(
      `${OPERATOR_PREFIX}deployment.rollback.enabled`,
      'a processor with state, because rollbacks need the metadata of highly available JobManagers',
      'declare state, or remove this setting',
    );
  }
  if (
    settings[`${OPERATOR_PREFIX}cluster.health-check.enabled`] === 'true' &&
    settings[`${OPERATOR_PREFIX}jm-deployment-recovery.enabled`] === 'false'
  ) {
    refuseSetting(
      `${OPERATOR_PREFIX}cluster.health-check.enabled`,
      `${OPERATOR_PREFIX}jm-deployment-recovery.enabled: 'true', with which the operator restarts unhealthy clusters`,
      'remove one of the two settings',
    );
  }
  if (keepsState && findSetting(settings, CHECKPOINT_DIR_KEYS) === undefined) {
    refuse({
      path,
      what: 'state',
      got: 'no directory for checkpoints',
      expected: `${CHECKPOINT_DIR_KEYS[0]}, because a changed job could not restore its state without it`,
      change: 'declare state',
    });
  }
  const savepointSetting = [
    'periodic.savepoint.interval',
    'job.upgrade.last-state.max.allowed.checkpoint.age',
    'job.savepoint-on-deletion',
  ]
    .map((key) => `${OPERATOR_PREFIX}${key}`)
    .find((key) => settings[key] !== undefined && settings[key] !== 'false');
  if (savepointSetting && findSetting(settings, SAVEPOINT_DIR_KEYS) === undefined) {
    refuseSetting(
      savepointSetting,
      `a directory for savepoints: ${SAVEPOINT_DIR_KEYS[0]}`,
      'declare state, or remove this setting',
    );
  }
  if (leader.replicas > 1 && !highlyAvailable) {
    refuse({
      path,
      what: 'leaders',
      got: `${leader.replicas} without high availability`,
      expected: '1, or a processor with state, because a standby needs the stored metadata of the JobManager',
      change: 'declare state',
    });
  }
  checkAutoscaler(settings, refuseSetting);
  if (majorOf(version) >= 2) {
    unnestRegion(settings);
    checkNesting(settings, refuseSetting);
  }
  return Object.fromEntries(
    Object.keys(settings)
      .filter((key) => !KEYS_WITH_SPEC_FIELD.includes(key))
      .sort()
      .map((key) => [key, settings[key]]),
  );
}

/**
 * Renames the region of a store that also has an endpoint, whose key is a prefix of the region's. The plugin for S3
 * reads both names.
 */
function unnestRegion(settings: Record<string, string>): void {
  if (settings['s3.endpoint'] === undefined || settings['s3.endpoint.region'] === undefined) return;
  settings['fs.s3a.endpoint.region'] = settings['s3.endpoint.region'];
  delete settings['s3.endpoint.region'];
}

/**
 * Refuses a setting whose name is below that of another one. Flink 2 reads its settings as nested YAML, where a key
 * can't have both a value and keys below it. With such a key the operator would create no JobManager.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/flink-kubernetes-operator/src/main/java/org/apache/flink/kubernetes/kubeclient/decorators/FlinkConfMountDecorator.java
 */
function checkNesting(
  settings: Record<string, string>,
  refuseSetting: (key: string, expected: string, change: string) => never,
): void {
  for (const key of Object.keys(settings)) {
    const parts = key.split('.');
    const parentKey = parts
      .map((_, at) => parts.slice(0, at).join('.'))
      .find((name) => name !== '' && settings[name] !== undefined);
    if (parentKey) {
      refuseSetting(
        key,
        `no setting below '${parentKey}', which has a value, because the operator writes both as nested YAML`,
        'remove one of them, or use an alternative name of the setting',
      );
    }
  }
}

/**
 * Returns fixed numbers for ports that Flink would choose at random, because no network policy could allow those. Flink
 * or the operator defines the others.
 */
function portSettings(ports: PortPlan[]): Record<string, string> {
  const setting = (name: string, key: string) =>
    ports.filter((port) => port.name === name).map(({ containerPort }) => [key, String(containerPort)]);
  return Object.fromEntries([
    ...setting('data', 'taskmanager.data.port'),
    ...setting('query', 'metrics.internal.query-service.port'),
  ]);
}

const AUTOSCALER_PREFIX = 'job.autoscaler.';
/**
 * The limits of the autoscaler's settings.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/flink-autoscaler/src/main/java/org/apache/flink/autoscaler/validation/AutoscalerValidator.java
 */
const AUTOSCALER_BOUNDS: Readonly<Record<string, readonly [number, number]>> = {
  'observed-scalability.coefficient-min': [0.01, 1],
  'scale-down.max-factor': [0, Infinity],
  'scale-up.max-factor': [0, Infinity],
  'utilization.target': [0, 1],
};
const DEFAULT_TARGET_UTILIZATION = 0.7;

/** Whether the autoscaler sets the number of workers. */
export function isAutoscaled(settings: Record<string, string>): boolean {
  return settings[`${AUTOSCALER_PREFIX}enabled`] === 'true';
}

function checkAutoscaler(
  settings: Record<string, string>,
  refuseSetting: (key: string, expected: string, change: string) => never,
): void {
  if (!isAutoscaled(settings)) return;
  const target = Number(settings[`${AUTOSCALER_PREFIX}utilization.target`] ?? DEFAULT_TARGET_UTILIZATION);
  for (const [name, [min, max]] of Object.entries({
    ...AUTOSCALER_BOUNDS,
    'utilization.max': [target, 1] as const,
    'utilization.min': [0, target] as const,
  })) {
    const key = `${AUTOSCALER_PREFIX}${name}`;
    const value = settings[key];
    if (value === undefined || (value.trim() !== '' && Number(value) >= min && Number(value) <= max)) continue;
    refuseSetting(key, `a number of ${min} ${max === Infinity ? 'or more' : `to ${max}`}`, 'remove it');
  }
}
