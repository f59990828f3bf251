import { BLOCKS_PORT, RPC_PORT } from './identity';
import { SparkVersion } from './spark-version';
import { ApiPermission, ResourcePlan } from '../../core/plan';

/*
 * Sources: https://spark.apache.org/docs/latest/running-on-kubernetes.html,
 * https://spark.apache.org/docs/latest/security.html, and KubernetesClusterSchedulerBackend in Spark.
 */

type Settings = Record<string, string>;

/** Returns the settings that users may change in `config`. */
export function defaultSettings(version: SparkVersion, graceSeconds: number): Settings {
  return {
    // each driver generates a secret, and passes it to its executors
    'spark.authenticate': 'true',
    'spark.network.crypto.enabled': 'true',
    // the default cipher does not detect changed messages
    ...(version._isAtLeast(4, 3) && { 'spark.network.crypto.cipher': 'AES/GCM/NoPadding' }),
    // an executor that is evicted ends its tasks, and moves its shuffle data and cached blocks to the others
    'spark.decommission.enabled': 'true',
    'spark.storage.decommission.enabled': 'true',
    // by default the driver counts failed executors since its start, so a long run would fail sooner or later
    'spark.executor.failuresValidityInterval': '1h',
    // a JVM can outlive its OutOfMemoryError, and then no other driver starts
    'spark.driver.defaultJavaOptions': '-XX:+ExitOnOutOfMemoryError',
    // otherwise any thread that is no daemon keeps the driver running after the program has ended or failed
    ...(version._isAtLeast(4, 1) && { 'spark.submit.callSystemExitOnMainExit': 'true' }),
    // otherwise an executor that has ended counts as running while its sidecar runs; it is the default of Spark 4
    ...(!version._isAtLeast(4, 0) && { 'spark.kubernetes.executor.checkAllContainers': 'true' }),
    // it replaces the value in the pod template
    ...(version._isAtLeast(4, 1) && { 'spark.kubernetes.executor.terminationGracePeriodSeconds': `${graceSeconds}s` }),
  };
}

/**
 * The ports that the network policies allow, and the settings with which the driver needs no permission for Services,
 * PVCs and ConfigMaps.
 */
export const FIXED_SETTINGS: Settings = {
  'spark.blockManager.port': String(BLOCKS_PORT),
  'spark.driver.port': String(RPC_PORT),
  'spark.kubernetes.driver.ownPersistentVolumeClaim': 'false',
  'spark.kubernetes.driver.service.deleteOnTermination': 'false',
  'spark.kubernetes.executor.disableConfigMap': 'true',
};

/** Returns the settings for the number and the CPU of executors. */
export function executorSettings(
  minExecutors: number,
  maxExecutors: number | undefined,
  cores: number,
  { cpuMillis, cpuLimitMillis }: ResourcePlan,
): Settings {
  return {
    ...(maxExecutors === undefined
      ? { 'spark.executor.instances': String(minExecutors) }
      : {
          'spark.dynamicAllocation.enabled': 'true',
          'spark.dynamicAllocation.maxExecutors': String(maxExecutors),
          'spark.dynamicAllocation.minExecutors': String(minExecutors),
          'spark.dynamicAllocation.shuffleTracking.enabled': 'true',
        }),
    'spark.executor.cores': String(cores),
    ...(cpuMillis !== 1000 * cores && { 'spark.kubernetes.executor.request.cores': `${cpuMillis}m` }),
    ...(cpuLimitMillis !== undefined && { 'spark.kubernetes.executor.limit.cores': `${cpuLimitMillis}m` }),
  };
}

/** Whether the user keeps executors that have ended, to read their logs. */
export function keepsExecutors(settings: Settings): boolean {
  return settings['spark.kubernetes.executor.deleteOnTermination']?.toLowerCase() === 'false';
}

/**
 * Returns the permissions of the driver. It changes the labels and annotations of executors only with some settings.
 */
export function driverPermissions(settings: Settings): ApiPermission[] {
  const patchesExecutors =
    keepsExecutors(settings) ||
    ['decommissionLabel', 'podDeletionCost'].some((key) => `spark.kubernetes.executor.${key}` in settings);
  return [
    {
      apiGroup: '',
      resource: 'pods',
      verbs: ['create', 'delete', 'deletecollection', 'get', 'list', ...(patchesExecutors ? ['patch'] : []), 'watch'],
    },
  ];
}
