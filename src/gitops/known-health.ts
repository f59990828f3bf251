import { ResourceHealth } from './resource-health';
import { StatusCheck } from './status-check';

/** The health check of a known operator's custom resource. */
export interface KnownHealth extends ResourceHealth {
  /** Whether Argo CD has its own check: resource_customizations/ of https://github.com/argoproj/argo-cd/tree/v3.5.1 */
  readonly inArgoCd: boolean;
}

const is = (type: string, status = 'True') => StatusCheck.condition(type, { status });
const field = (path: string, ...values: string[]) => StatusCheck.field(path, values);

function kinds(
  group: string,
  names: string,
  ready: StatusCheck[],
  failed: StatusCheck[] = [],
  inArgoCd = false,
): KnownHealth[] {
  return names.split(' ').map((kind) => ({ group, kind, ready, failed, inArgoCd }));
}

const BUILT_IN = true;
/** Strimzi reports this reason while it creates a cluster. */
const notReady = StatusCheck.condition('NotReady', { exceptReason: 'Creating' });
/**
 * A Kafka resource is Ready while Cruise Control moves partitions after scaling, and while brokers can't be removed because they hold partitions:
 * KafkaAutoRebalancingReconciler and KafkaClusterCreator in Strimzi's cluster-operator.
 */
const scaling = StatusCheck.anyOf([
  field('autoRebalance.state', 'RebalanceOnScaleDown', 'RebalanceOnScaleUp'),
  StatusCheck.condition('Warning', { reason: 'ScaleDownPreventionCheck' }),
]);
const invalidSchedule = field('scheduleState', 'FailedValidation');
/** States of a job that is not running. */
const restarting = field(
  'jobStatus.state',
  'INITIALIZING',
  'CREATED',
  'RECONCILING',
  'RESTARTING',
  'FAILING',
  'CANCELLING',
);

/**
 * Health checks from the CRDs and sources of: Strimzi 1.2.0, cert-manager 1.21.1, CloudNativePG 1.30.0, cass-operator 1.32.0,
 * k8ssandra-operator 1.32.5, redis-operator 0.26.0, valkey-operator 0.5.0, scylla-operator 1.21.1, opensearch-operator 3.0.2, ECK 3.5.0,
 * flink-kubernetes-operator 1.15.0, training-operator 1.9.4, Volcano 1.15.1, spark-kubernetes-operator 1.0.0, spark-operator 2.5.2, Trainer 2.3.0, JobSet 0.12.0, Kueue 0.19.2,
 * KubeRay 1.7.0, LWS 0.10.0.
 *
 * KafkaRebalance is omitted, because a rebalance template never gets a status, and a proposal waits for a person.
 *
 * Flux has no checks for these kinds. It uses kstatus, which treats resources without a Ready condition as ready, even if they have
 * no status yet (https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md).
 */
export const KNOWN_HEALTH: KnownHealth[] = [
  // Argo CD's own check ignores the generation, so it reports Healthy while a change is still being applied
  ...kinds('kafka.strimzi.io', 'Kafka', [is('Ready'), StatusCheck.not(scaling)], [notReady]),
  ...kinds(
    'kafka.strimzi.io',
    'KafkaConnect KafkaConnector KafkaBridge KafkaUser',
    [is('Ready')],
    [notReady],
    BUILT_IN,
  ),
  ...kinds('kafka.strimzi.io', 'KafkaTopic', [is('Ready')], [is('Ready', 'False')]),
  ...kinds('kafka.strimzi.io', 'KafkaMirrorMaker2', [is('Ready')], [notReady]),
  // from Confluent's examples, which wait for this condition; no status of a KafkaRestClass is documented
  ...kinds('platform.confluent.io', 'Kafka KRaftController', [
    field('phase', 'RUNNING'),
    is('platform.confluent.io/cluster-ready'),
  ]),
  ...kinds('platform.confluent.io', 'KafkaTopic', [is('platform.confluent.io/app-ready')], [field('state', 'ERROR')]),
  ...kinds('cert-manager.io', 'Certificate Issuer ClusterIssuer', [is('Ready')], [], BUILT_IN),
  // a ScheduledBackup and an ObjectStore have no status that shows whether they work
  ...kinds('postgresql.cnpg.io', 'Cluster', [is('Ready')], [], BUILT_IN),
  ...kinds(
    'postgresql.cnpg.io',
    'Backup',
    [field('phase', 'completed')],
    [field('phase', 'failed', 'walArchivingFailing')],
  ),
  // paused as declared
  ...kinds('postgresql.cnpg.io', 'Pooler', [field('phase', 'active', 'paused')], [field('phase', 'failed')]),
  ...kinds(
    'postgresql.cnpg.io',
    'Database Publication Subscription',
    [field('applied', 'true')],
    [field('applied', 'false')],
  ),
  ...kinds(
    'cassandra.datastax.com',
    'CassandraDatacenter',
    [field('cassandraOperatorProgress', 'Ready'), is('Ready')],
    [is('Valid', 'False')],
  ),
  ...kinds('control.k8ssandra.io', 'CassandraTask', [is('Complete')], [is('Failed')]),
  // The generation is observed when the datacenters and Reaper are ready. An error is often a conflict that passes. A MedusaBackupSchedule shows no failures.
  ...kinds('k8ssandra.io', 'K8ssandraCluster', [is('CassandraInitialized'), field('error', 'None')]),
  ...kinds('reaper.k8ssandra.io', 'Reaper', [is('Ready')]),
  ...kinds('control.k8ssandra.io', 'K8ssandraTask', [is('Complete')], [is('Failed'), is('Invalid')]),
  ...kinds('redis.redis.opstreelabs.in', 'RedisCluster', [field('state', 'Ready')], [field('state', 'Failed')]),
  ...kinds('valkey.io', 'ValkeyCluster', [field('state', 'Ready'), is('Ready')], [field('state', 'Failed')]),
  ...kinds(
    'scylla.scylladb.com',
    'ScyllaCluster ScyllaDBCluster',
    [is('Available'), is('Progressing', 'False')],
    [is('Degraded')],
  ),
  // a single node can't store replicas, so it stays yellow
  ...kinds(
    'opensearch.org',
    'OpenSearchCluster',
    [field('phase', 'RUNNING'), field('health', 'green', 'yellow')],
    [field('health', 'red')],
  ),
  ...kinds(
    'opensearch.opster.io',
    'OpenSearchCluster',
    [field('phase', 'RUNNING'), field('health', 'green', 'yellow')],
    [field('health', 'red')],
  ),
  ...kinds(
    'elasticsearch.k8s.elastic.co',
    'Elasticsearch',
    [field('phase', 'Ready'), field('health', 'green', 'yellow')],
    [field('phase', 'Invalid')],
    BUILT_IN,
  ),
  // red until its first start has succeeded
  ...kinds('kibana.k8s.elastic.co', 'Kibana', [field('health', 'green')]),
  ...kinds(
    'rabbitmq.com',
    'RabbitmqCluster',
    [is('AllReplicasReady'), is('ClusterAvailable')],
    [is('ReconcileSuccess', 'False')],
    BUILT_IN,
  ),
  // a deployment stays STABLE while its job fails repeatedly; Argo CD's own check only reads the lifecycle
  ...kinds(
    'flink.apache.org',
    'FlinkDeployment FlinkSessionJob',
    [field('lifecycleState', 'STABLE', 'SUSPENDED'), StatusCheck.not(restarting)],
    [field('lifecycleState', 'FAILED', 'ROLLED_BACK'), field('jobStatus.state', 'FAILED')],
  ),
  ...kinds(
    'flink.apache.org',
    'FlinkStateSnapshot',
    [field('state', 'COMPLETED')],
    [field('state', 'FAILED', 'ABANDONED')],
  ),
  // the last two states follow both success and failure, so they don't show which one it was
  ...kinds(
    'spark.apache.org',
    'SparkApplication',
    [
      field(
        'currentState.currentStateSummary',
        'RunningHealthy',
        'Succeeded',
        'ResourceReleased',
        'TerminatedWithoutReleaseResources',
      ),
    ],
    [
      field(
        'currentState.currentStateSummary',
        'Failed',
        'SchedulingFailure',
        'DriverEvicted',
        'DriverStartTimedOut',
        'DriverReadyTimedOut',
        'ExecutorsStartTimedOut',
      ),
    ],
  ),
  ...kinds(
    'sparkoperator.k8s.io',
    'SparkApplication',
    [field('applicationState.state', 'RUNNING', 'COMPLETED', 'SUSPENDED')],
    [field('applicationState.state', 'FAILED', 'SUBMISSION_FAILED')],
    BUILT_IN,
  ),
  // a schedule that is created suspended gets no status
  ...kinds('sparkoperator.k8s.io', 'ScheduledSparkApplication', [StatusCheck.not(invalidSchedule)], [invalidSchedule]),
  // a running job is neither ready nor failed; it is ready when it is done
  ...kinds('kubeflow.org', 'TFJob PyTorchJob', [is('Succeeded')], [is('Failed')]),
  ...kinds(
    'batch.volcano.sh',
    'Job',
    [field('state.phase', 'Completed')],
    [field('state.phase', 'Failed', 'Aborted', 'Terminated')],
  ),
  ...kinds('trainer.kubeflow.org', 'TrainJob', [is('Complete')], [is('Failed')]),
  ...kinds('jobset.x-k8s.io', 'JobSet', [is('Completed')], [is('Failed')]),
  // `stopPolicy` stops a queue intentionally
  ...kinds(
    'kueue.x-k8s.io',
    'ClusterQueue LocalQueue',
    [StatusCheck.anyOf([is('Active'), StatusCheck.condition('Active', { status: 'False', reason: 'Stopped' })])],
    [StatusCheck.condition('Active', { status: 'False', exceptReason: 'Stopped' })],
  ),
  ...kinds('ray.io', 'RayCluster', [is('RayClusterProvisioned'), is('HeadPodReady')], [is('ReplicaFailure')]),
  ...kinds('leaderworkerset.x-k8s.io', 'LeaderWorkerSet', [is('Available')]),
];
