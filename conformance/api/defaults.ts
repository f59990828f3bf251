// The defaults that CRDs add to objects of this library. A test fails if a row never applies.
import { Default } from './compare';

const below = (kind: string, values: Record<string, unknown>): Default[] =>
  Object.entries(values).map(([path, value]) => ({ kinds: [kind], path: `spec.${path}`, value }));

/**
 * The manifests don't contain `suspend` and `managedBy`. Controllers of queues set these fields, and the next apply
 * would revert them.
 */
export const DEFAULTS: readonly Default[] = [
  { kinds: ['TFJob', 'PyTorchJob'], path: 'spec.runPolicy.suspend', value: false },
  { kinds: ['TrainJob'], path: 'spec.suspend', value: false },
  { kinds: ['TrainJob'], path: 'spec.managedBy', value: 'trainer.kubeflow.org/trainjob-controller' },
  // in version 2.0.0 of the CRD
  { kinds: ['TrainingRuntime'], path: 'spec.mlPolicy.torch.numProcPerNode', value: 'auto' },
  ...below('Cluster', {
    'enableSuperuserAccess': false,
    'failoverDelay': 0,
    'logLevel': 'info',
    'maxSyncReplicas': 0,
    'minSyncReplicas': 0,
    'monitoring.disableDefaultQueries': false,
    'monitoring.enablePodMonitor': false,
    'postgresGID': 26,
    'postgresUID': 26,
    'primaryLease.leaseDurationSeconds': 15,
    'primaryLease.releasedLeaseDurationSeconds': 1,
    'primaryLease.renewDeadlineSeconds': 10,
    'primaryUpdateStrategy': 'unsupervised',
    'replicationSlots.highAvailability.enabled': true,
    'replicationSlots.highAvailability.slotPrefix': '_cnpg_',
    'replicationSlots.updateInterval': 30,
    'startDelay': 3600,
    'storage.resizeInUseVolumes': true,
    'switchoverDelay': 3600,
  }),
  ...below('Database', { ensure: 'present' }),
  ...below('K8ssandraCluster', {
    'cassandra.config.jvmOptions.gc': 'G1GC',
    'cassandra.datacenters.[users].stopped': false,
    'medusa.storageProperties.concurrentTransfers': 0,
    'medusa.storageProperties.maxBackupAge': 0,
    'medusa.storageProperties.multiPartUploadThreshold': 104857600,
    'medusa.storageProperties.transferMaxBandwidth': '50MB/s',
    'reaper.autoScheduling.initialDelayPeriod': 'PT15S',
    'reaper.autoScheduling.percentUnrepairedThreshold': 10,
    'reaper.autoScheduling.periodBetweenPolls': 'PT10M',
    'reaper.autoScheduling.scheduleSpreadPeriod': 'PT6H',
    'reaper.autoScheduling.timeBeforeFirstSchedule': 'PT5M',
    'reaper.keyspace': 'reaper_db',
    'reaper.secretsProvider': 'internal',
    'reaper.skipSchemaMigration': false,
    'secretsProvider': 'internal',
  }),
  ...below('ObjectStore', {
    'instanceSidecarConfiguration.logLevel': 'info',
    'instanceSidecarConfiguration.retentionPolicyIntervalSeconds': 1800,
  }),
  ...below('Pooler', { 'pgbouncer.paused': false }),
];
