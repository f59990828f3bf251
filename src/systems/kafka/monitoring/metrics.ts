import {
  counter,
  ExportedMetric,
  ExporterSettings,
  gauge,
  jmxExporterFile,
  jmxExporterSettings,
} from '../../../core/metrics/jmx-exporter';
import { FilePlan } from '../../../core/plan';

/**
 * The exported metrics. The JMX exporter's configuration, the alerts and the dashboard use this list.
 *
 * The names follow Strimzi's example rules (packaging/examples/metrics/kafka-metrics.yaml), so that dashboards for
 * those rules work. The lag of consumer groups is missing, because brokers don't export it. It is a metric of the
 * consumer (`records-lag-max`) or of tools that compare offsets.
 */

type HistogramMetric = Omit<ExportedMetric, 'type' | 'attribute'>;

/** Returns gauges for the median and the 99th percentile of a histogram's recent samples. */
const quantiles = (histogram: HistogramMetric): ExportedMetric[] =>
  [
    ['0.5', '50thPercentile'],
    ['0.99', '99thPercentile'],
  ].map(([quantile, attribute]) => ({ ...histogram, type: 'GAUGE', attribute, labels: { quantile } }));

export const ACTIVE_CONTROLLERS = gauge(
  'kafka_controller_kafkacontroller_activecontrollercount',
  'kafka.controller:type=KafkaController,name=ActiveControllerCount',
  'Whether this controller is the active one: 0 or 1.',
);
export const OFFLINE_PARTITIONS = gauge(
  'kafka_controller_kafkacontroller_offlinepartitionscount',
  'kafka.controller:type=KafkaController,name=OfflinePartitionsCount',
  'Partitions without a leader, as this controller knows.',
);
export const FENCED_BROKERS = gauge(
  'kafka_controller_kafkacontroller_fencedbrokercount',
  'kafka.controller:type=KafkaController,name=FencedBrokerCount',
  'Brokers that are registered and do not serve, as this controller knows.',
);
export const CONTROLLER_LAG = gauge(
  'kafka_controller_kafkacontroller_lastappliedrecordlagms',
  'kafka.controller:type=KafkaController,name=LastAppliedRecordLagMs',
  'Age in milliseconds of the last metadata record that this controller applied, or as the active one wrote.',
);
export const CONTROLLER_ERRORS = gauge(
  'kafka_controller_kafkacontroller_metadataerrorcount',
  'kafka.controller:type=KafkaController,name=MetadataErrorCount',
  'Errors of this controller with the metadata log since its start.',
);
export const UNCLEAN_ELECTIONS = counter(
  'kafka_controller_controllerstats_uncleanleaderelections_total',
  'kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec',
  'Leaders elected that were not in sync.',
);
export const UNDER_REPLICATED = gauge(
  'kafka_server_replicamanager_underreplicatedpartitions',
  'kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions',
  'Partitions led by this broker with a copy that is not in sync.',
);
export const UNDER_MIN_ISR = gauge(
  'kafka_server_replicamanager_underminisrpartitioncount',
  'kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount',
  'Partitions led by this broker with fewer copies in sync than min.insync.replicas.',
);
export const ISR_SHRINKS = counter(
  'kafka_server_replicamanager_isrshrinks_total',
  'kafka.server:type=ReplicaManager,name=IsrShrinksPerSec',
  'Copies that fell out of sync, of partitions led by this broker.',
);
export const ISR_EXPANDS = counter(
  'kafka_server_replicamanager_isrexpands_total',
  'kafka.server:type=ReplicaManager,name=IsrExpandsPerSec',
  'Copies that came back into sync, of partitions led by this broker.',
);
export const OFFLINE_LOG_DIRECTORIES = gauge(
  'kafka_log_logmanager_offlinelogdirectorycount',
  'kafka.log:type=LogManager,name=OfflineLogDirectoryCount',
  'Log directories of this broker that failed.',
);
export const LOG_SIZE = gauge(
  'kafka_log_log_size',
  'kafka.log:type=Log,name=Size,topic=*,partition=*',
  "Size in bytes of this broker's copy of a partition.",
);
export const BYTES_IN = counter(
  'kafka_server_brokertopicmetrics_bytesin_total',
  'kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec',
  'Bytes written by clients.',
);
export const BYTES_OUT = counter(
  'kafka_server_brokertopicmetrics_bytesout_total',
  'kafka.server:type=BrokerTopicMetrics,name=BytesOutPerSec',
  'Bytes read by clients.',
);
export const REQUEST_TIME = quantiles({
  name: 'kafka_network_requestmetrics_totaltimems',
  bean: 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=*',
  help: 'Milliseconds from the arrival of a request to its answer.',
});
export const FOLLOWER_FETCHES = counter(
  'kafka_network_requestmetrics_followerfetches_total',
  'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchFollower',
  'Fetch requests of followers that this broker has answered.',
);
export const BROKER_STATE = gauge(
  'kafka_server_kafkaserver_brokerstate',
  'kafka.server:type=KafkaServer,name=BrokerState',
  'State of this broker: 1 starting, 2 recovering, 3 running, 6 and 7 shutting down.',
);
export const HANDLERS_IDLE = gauge(
  'kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent',
  'kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent',
  'Part of the last minute that request handlers were idle: 0 to 1.',
  'OneMinuteRate',
);
export const NETWORK_IDLE = gauge(
  'kafka_network_socketserver_networkprocessoravgidle_percent',
  'kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent',
  'Part of the time that network threads were idle: 0 to 1.',
);
export const QUORUM_LEADER = gauge(
  'kafka_server_raftmetrics_current_leader',
  'kafka.server:type=raft-metrics',
  "Node id of the quorum's leader as this member knows; -1 where it knows none.",
  'current-leader',
);
export const HIGH_WATERMARK = gauge(
  'kafka_server_raftmetrics_high_watermark',
  'kafka.server:type=raft-metrics',
  'Offset up to which the metadata log is committed, as this member knows; -1 where it does not.',
  'high-watermark',
);
export const BROKER_LAG = gauge(
  'kafka_server_brokermetadatametrics_last_applied_record_lag_ms',
  'kafka.server:type=broker-metadata-metrics',
  'Age in milliseconds of the last metadata record that this broker applied.',
  'last-applied-record-lag-ms',
);
export const BROKER_LOAD_ERRORS = gauge(
  'kafka_server_brokermetadatametrics_metadata_load_error_count',
  'kafka.server:type=broker-metadata-metrics',
  'Errors of this broker while it read the metadata log, since its start.',
  'metadata-load-error-count',
);
export const BROKER_APPLY_ERRORS = gauge(
  'kafka_server_brokermetadatametrics_metadata_apply_error_count',
  'kafka.server:type=broker-metadata-metrics',
  'Errors of this broker while it did what the metadata log says, since its start.',
  'metadata-apply-error-count',
);

/** All metrics. The exporter uses the first matching rule, so the most frequent MBeans come first. */
export const EXPORTED_METRICS: readonly ExportedMetric[] = [
  LOG_SIZE,
  ...REQUEST_TIME,
  FOLLOWER_FETCHES,
  BROKER_STATE,
  ACTIVE_CONTROLLERS,
  OFFLINE_PARTITIONS,
  FENCED_BROKERS,
  CONTROLLER_LAG,
  CONTROLLER_ERRORS,
  UNCLEAN_ELECTIONS,
  UNDER_REPLICATED,
  UNDER_MIN_ISR,
  ISR_SHRINKS,
  ISR_EXPANDS,
  OFFLINE_LOG_DIRECTORIES,
  BYTES_IN,
  BYTES_OUT,
  HANDLERS_IDLE,
  NETWORK_IDLE,
  QUORUM_LEADER,
  HIGH_WATERMARK,
  BROKER_LAG,
  BROKER_LOAD_ERRORS,
  BROKER_APPLY_ERRORS,
];

/**
 * The validity period of the certificate that a process uses, as Unix times. start-watched.sh exports them, because
 * Kafka has no such MBeans. Built-in objects only.
 */
export const CERTIFICATE_START = 'kafka_server_certificate_not_before_timestamp_seconds';
export const CERTIFICATE_END = 'kafka_server_certificate_not_after_timestamp_seconds';

/**
 * The label that distinguishes clusters, `<namespace>/<name>`. It does not depend on the labels that Prometheus adds.
 */
export const CLUSTER_LABEL = 'kafka_cluster';

/** The request types with an exported latency. Of about eighty types, these transfer messages. */
const TIMED_REQUEST_TYPES = ['Produce', 'FetchConsumer', 'FetchFollower'];

/** Returns the content of `exporterRules` as data, for operators that write the exporter's configuration themselves. */
export function exporterSettings(cluster: string): ExporterSettings {
  return jmxExporterSettings(EXPORTED_METRICS, { [CLUSTER_LABEL]: cluster }, { request: TIMED_REQUEST_TYPES });
}

/** Returns the configuration of the JMX exporter. */
export function exporterRules(cluster: string): FilePlan {
  return jmxExporterFile(exporterSettings(cluster));
}
