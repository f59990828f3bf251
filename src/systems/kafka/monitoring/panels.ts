import { clusterLabelValue, freeSpaceRatio, clusterSeries, MonitoredCluster } from './alerts';
import {
  ACTIVE_CONTROLLERS,
  BROKER_LAG,
  BYTES_IN,
  BYTES_OUT,
  CONTROLLER_LAG,
  FENCED_BROKERS,
  HANDLERS_IDLE,
  HIGH_WATERMARK,
  ISR_EXPANDS,
  ISR_SHRINKS,
  LOG_SIZE,
  NETWORK_IDLE,
  OFFLINE_PARTITIONS,
  QUORUM_LEADER,
  REQUEST_TIME,
  UNDER_MIN_ISR,
  UNDER_REPLICATED,
} from './metrics';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../../core/metrics/panels';
import { DashboardPlan } from '../../../core/plan';

/**
 * The panels of the dashboard: first the guarantees, then the load of the cluster, then its free capacity.
 */

/**
 * Kafka's documentation on monitoring: request handlers and network threads should be idle for more than 0.3 of the
 * time.
 */
const MIN_IDLE_RATIO = 0.3;

/** Returns the dashboard of a cluster. */
export function dashboard(cluster: MonitoredCluster): DashboardPlan {
  const memberCount = cluster.components.reduce((sum, { replicas }) => sum + replicas, 0);
  return {
    title: `Kafka ${clusterLabelValue(cluster)}`,
    panels: [
      statPanel(
        'Members',
        `Brokers and controllers that give metrics, of ${memberCount}.`,
        `count(${clusterSeries(QUORUM_LEADER, cluster)}) or vector(0)`,
        { goodFrom: memberCount },
      ),
      statPanel(
        'Active controllers',
        'Exactly one.',
        `sum(${clusterSeries(ACTIVE_CONTROLLERS, cluster)}) or vector(0)`,
        {
          goodFrom: 1,
          badFrom: 2,
        },
      ),
      statPanel(
        'Brokers fenced',
        '0, except while a broker restarts.',
        `max(${clusterSeries(FENCED_BROKERS, cluster)})`,
        {
          badFrom: 1,
        },
      ),
      statPanel(
        'Offline partitions',
        'Should be 0: clients cannot read or write them.',
        `max(${clusterSeries(OFFLINE_PARTITIONS, cluster)})`,
        {
          badFrom: 1,
        },
      ),
      statPanel(
        'Below min ISR',
        'Should be 0: these partitions refuse writes with acks=all.',
        `sum(${clusterSeries(UNDER_MIN_ISR, cluster)})`,
        {
          badFrom: 1,
        },
      ),
      statPanel(
        'Under-replicated',
        '0, except while a broker restarts.',
        `sum(${clusterSeries(UNDER_REPLICATED, cluster)})`,
        {
          badFrom: 1,
        },
      ),

      timeSeriesPanel('Bytes in', 'Bytes per second that clients write to each broker.', 'Bps', [
        queryPerLabel(`rate(${clusterSeries(BYTES_IN, cluster)}[5m])`),
      ]),
      timeSeriesPanel('Bytes out', 'Bytes per second that clients read from each broker.', 'Bps', [
        queryPerLabel(`rate(${clusterSeries(BYTES_OUT, cluster)}[5m])`),
      ]),
      timeSeriesPanel(
        'Request time',
        "The slowest broker's median and 99th percentile, from the arrival of a request to its answer. A fetch waits for messages.",
        'ms',
        [
          {
            expression: `max by (request, quantile) (${clusterSeries(REQUEST_TIME[0], cluster)})`,
            legend: '{{request}} {{quantile}}',
          },
        ],
      ),
      timeSeriesPanel(
        'Copies in and out of sync',
        'Copies per second that fell out of sync, and that came back: none, but while a broker restarts.',
        'cps',
        [
          { expression: `sum(rate(${clusterSeries(ISR_SHRINKS, cluster)}[5m]))`, legend: 'out' },
          { expression: `sum(rate(${clusterSeries(ISR_EXPANDS, cluster)}[5m]))`, legend: 'in' },
        ],
      ),
      timeSeriesPanel(
        'Request handlers idle',
        'Ideally more than 0.3.',
        'percentunit',
        [queryPerLabel(clusterSeries(HANDLERS_IDLE, cluster))],
        {
          goodFrom: MIN_IDLE_RATIO,
        },
      ),
      timeSeriesPanel(
        'Network threads idle',
        'Ideally more than 0.3.',
        'percentunit',
        [queryPerLabel(clusterSeries(NETWORK_IDLE, cluster))],
        {
          goodFrom: MIN_IDLE_RATIO,
        },
      ),
      timeSeriesPanel('Metadata lag', 'Age of the last metadata record that a member applied: below a second.', 'ms', [
        queryPerLabel(clusterSeries(CONTROLLER_LAG, cluster)),
        queryPerLabel(clusterSeries(BROKER_LAG, cluster)),
      ]),
      timeSeriesPanel(
        'Metadata commits',
        'Committed metadata records per second: about the same on all members, and never 0.',
        'cps',
        [queryPerLabel(`rate(${clusterSeries(HIGH_WATERMARK, cluster)}[5m])`)],
      ),
      timeSeriesPanel(
        'Log size',
        'Bytes of all replicas on each broker: about the same if the partitions are balanced.',
        'bytes',
        [queryPerLabel(`sum by (pod, instance) (${clusterSeries(LOG_SIZE, cluster)})`)],
      ),
      ...(cluster.components.some(({ persistent }) => persistent)
        ? [
            timeSeriesPanel('Volume free', "Part of each volume that is free. The kubelet's metric.", 'percentunit', [
              { expression: freeSpaceRatio(cluster), legend: '{{persistentvolumeclaim}}' },
            ]),
          ]
        : []),
    ],
  };
}
