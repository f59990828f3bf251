import { clusterOf, freeSpace, of, Watched } from './alerts';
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
import { each, lines, stat } from '../../core/metrics/panels';
import { DashboardPlan } from '../../core/plan';

/**
 * The panels of the dashboard: first the guarantees, then the load of the cluster, then its free capacity.
 */

/** Kafka's documentation on monitoring: request handlers and network threads should be idle for more than 0.3 of the time. */
const LEAST_IDLE = 0.3;

/** Returns the dashboard of a cluster. */
export function dashboard(watched: Watched): DashboardPlan {
  const members = watched.members.reduce((sum, { replicas }) => sum + replicas, 0);
  return {
    title: `Kafka ${clusterOf(watched)}`,
    panels: [
      stat(
        'Members',
        `Brokers and controllers that give metrics, of ${members}.`,
        `count(${of(QUORUM_LEADER, watched)}) or vector(0)`,
        { goodFrom: members },
      ),
      stat('Active controllers', 'Exactly one.', `sum(${of(ACTIVE_CONTROLLERS, watched)}) or vector(0)`, {
        goodFrom: 1,
        badFrom: 2,
      }),
      stat('Brokers fenced', '0, except while a broker restarts.', `max(${of(FENCED_BROKERS, watched)})`, {
        badFrom: 1,
      }),
      stat(
        'Offline partitions',
        'Should be 0: clients cannot read or write them.',
        `max(${of(OFFLINE_PARTITIONS, watched)})`,
        {
          badFrom: 1,
        },
      ),
      stat(
        'Below min ISR',
        'Should be 0: these partitions refuse writes with acks=all.',
        `sum(${of(UNDER_MIN_ISR, watched)})`,
        {
          badFrom: 1,
        },
      ),
      stat('Under-replicated', '0, except while a broker restarts.', `sum(${of(UNDER_REPLICATED, watched)})`, {
        badFrom: 1,
      }),

      lines('Bytes in', 'Bytes per second that clients write to each broker.', 'Bps', [
        each(`rate(${of(BYTES_IN, watched)}[5m])`),
      ]),
      lines('Bytes out', 'Bytes per second that clients read from each broker.', 'Bps', [
        each(`rate(${of(BYTES_OUT, watched)}[5m])`),
      ]),
      lines(
        'Request time',
        "The slowest broker's median and 99th percentile, from the arrival of a request to its answer. A fetch waits for messages.",
        'ms',
        [
          {
            expression: `max by (request, quantile) (${of(REQUEST_TIME[0], watched)})`,
            legend: '{{request}} {{quantile}}',
          },
        ],
      ),
      lines(
        'Copies in and out of sync',
        'Copies per second that fell out of sync, and that came back: none, but while a broker restarts.',
        'cps',
        [
          { expression: `sum(rate(${of(ISR_SHRINKS, watched)}[5m]))`, legend: 'out' },
          { expression: `sum(rate(${of(ISR_EXPANDS, watched)}[5m]))`, legend: 'in' },
        ],
      ),
      lines('Request handlers idle', 'Ideally more than 0.3.', 'percentunit', [each(of(HANDLERS_IDLE, watched))], {
        goodFrom: LEAST_IDLE,
      }),
      lines('Network threads idle', 'Ideally more than 0.3.', 'percentunit', [each(of(NETWORK_IDLE, watched))], {
        goodFrom: LEAST_IDLE,
      }),
      lines('Metadata lag', 'Age of the last metadata record that a member applied: below a second.', 'ms', [
        each(of(CONTROLLER_LAG, watched)),
        each(of(BROKER_LAG, watched)),
      ]),
      lines(
        'Metadata commits',
        'Committed metadata records per second: about the same on all members, and never 0.',
        'cps',
        [each(`rate(${of(HIGH_WATERMARK, watched)}[5m])`)],
      ),
      lines(
        'Log size',
        'Bytes of all replicas on each broker: about the same if the partitions are balanced.',
        'bytes',
        [each(`sum by (pod, instance) (${of(LOG_SIZE, watched)})`)],
      ),
      ...(watched.members.some(({ durable }) => durable)
        ? [
            lines('Volume free', "Part of each volume that is free. The kubelet's metric.", 'percentunit', [
              { expression: freeSpace(watched), legend: '{{persistentvolumeclaim}}' },
            ]),
          ]
        : []),
    ],
  };
}
