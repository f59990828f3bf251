import { counter, ExportedMetric, gauge } from '../../core/metrics/jmx-exporter';

/** The exported metrics: https://cassandra.apache.org/doc/5.0/cassandra/managing/operating/metrics.html */

const bean = (properties: string) => `org.apache.cassandra.metrics:type=${properties}`;

/** DownEndpointCount would also count decommissioned members for three days. */
export const UP_MEMBERS = gauge(
  'cassandra_up_members',
  'org.apache.cassandra.net:type=FailureDetector',
  'Members that this one sees as up.',
  'UpEndpointCount',
);
export const UNAVAILABLE = counter(
  'cassandra_unavailable_requests_total',
  bean('ClientRequest,scope=*,name=Unavailables'),
  'Requests with too few live copies.',
);
export const TIMEOUTS = counter(
  'cassandra_timed_out_requests_total',
  bean('ClientRequest,scope=*,name=Timeouts'),
  'Requests that too few copies answered in time.',
);
export const REQUESTS = counter(
  'cassandra_requests_total',
  bean('ClientRequest,scope=*,name=Latency'),
  'Requests of clients.',
);
export const LATENCY = gauge(
  'cassandra_request_p99_microseconds',
  bean('ClientRequest,scope=*,name=Latency'),
  'Recent latency, 99th percentile.',
  '99thPercentile',
);
export const DROPPED_WRITES = counter(
  'cassandra_dropped_writes_total',
  bean('DroppedMessage,scope=MUTATION_REQ,name=Dropped'),
  'Writes that this copy dropped.',
);
const mutationStage = (name: string) => bean(`ThreadPools,path=request,scope=MutationStage,name=${name}`);
export const ACTIVE_WRITES = gauge(
  'cassandra_active_writes',
  mutationStage('ActiveTasks'),
  'Writes that this copy is applying.',
);
export const APPLIED_WRITES = counter(
  'cassandra_applied_writes_total',
  mutationStage('CompletedTasks'),
  'Writes that this copy has applied.',
  'Value',
);
export const HINTS = counter(
  'cassandra_hints_total',
  bean('Storage,name=TotalHints'),
  'Writes that were stored for members that did not answer.',
);
export const LOAD = gauge('cassandra_data_bytes', bean('Storage,name=Load'), 'Size of the data.', 'Count');
export const COMPACTIONS = gauge(
  'cassandra_pending_compactions',
  bean('Compaction,name=PendingTasks'),
  'Compactions that wait.',
);
export const UNREPAIRED_SECONDS = gauge(
  'cassandra_longest_unrepaired_seconds',
  bean('AutoRepair,name=LongestUnrepairedSec,repairType=*'),
  'Age of the oldest last repair.',
);
export const FAILED_RANGES = gauge(
  'cassandra_failed_repair_ranges',
  bean('AutoRepair,name=FailedTokenRangesCount,repairType=*'),
  'Ranges that failed in the last repair.',
);

export const EXPORTED_METRICS: readonly ExportedMetric[] = [
  UP_MEMBERS,
  UNAVAILABLE,
  TIMEOUTS,
  REQUESTS,
  LATENCY,
  DROPPED_WRITES,
  ACTIVE_WRITES,
  APPLIED_WRITES,
  HINTS,
  LOAD,
  COMPACTIONS,
  UNREPAIRED_SECONDS,
  FAILED_RANGES,
];

/**
 * The values of MBean properties that are exported. Other scopes are omitted, because Cassandra counts each request
 * again by its consistency level.
 */
export const EXPORTED_PROPERTY_VALUES = {
  scope: ['Read', 'Write', 'RangeSlice', 'CASRead', 'CASWrite'],
  repairType: ['FULL', 'full'],
};

/** The label that distinguishes clusters, `<namespace>/<name>`. */
export const CLUSTER_LABEL = 'cassandra_cluster';
