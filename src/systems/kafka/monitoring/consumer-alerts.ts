import { clusterSeries } from './alerts';
import { Rule } from '../../../core/guarantees/rule';
import { Alert, lastKnownQuery, MIN_RANGE_SECONDS, MINUTE } from '../../../core/metrics/alerts';
import { AlertSeverity, WorkloadPlan } from '../../../core/plan';

/*
 * The alerts that read kafka_exporter. docs/runbooks/kafka.md has their runbooks.
 */

export const CONSUMER_STOPPED = 'KafkaConsumerStopped';

const END = { name: 'kafka_topic_partition_current_offset' };
const OLDEST = { name: 'kafka_topic_partition_oldest_offset' };
/** It is -1 or missing for a partition in which the group has not committed. */
const COMMITTED = { name: 'kafka_consumergroup_current_offset' };
/** It is missing for a group that Kafka does not know, and always 0 with `group.protocol=consumer`. */
const MEMBERS = { name: 'kafka_consumergroup_members' };

/**
 * Each transaction ends with a marker, which takes an offset. A consumer that commits the offset after its last record
 * stays behind the markers of all parallel producers, and behind aborted records.
 */
const MAX_TRAILING_OFFSETS = 100;

type Cluster = Pick<WorkloadPlan, 'name' | 'namespaceName'>;

/**
 * Returns the alert for each partition in which a group commits nothing while records wait. A sum over the partitions
 * would hide a stuck one, and would add up the short waits of quiet ones.
 * @param transactional the topics that may have transactions
 */
export function consumerStoppedAlert(
  cluster: Cluster,
  group: string,
  topics: string[],
  transactional: (topic: string) => boolean,
): Alert {
  const ofGroup = (metric: typeof END) => clusterSeries(metric, cluster, `consumergroup=${JSON.stringify(group)}`);
  const ofTopics = (metric: typeof END, names = topics) =>
    clusterSeries(metric, cluster, `topic=~"${names.join('|').replaceAll('.', '[.]')}"`);
  const byPartition = (query: string) => `max by (topic, partition) (${query})`;
  const latest = (selector: string) => byPartition(lastKnownQuery(selector));
  const members = `max(${lastKnownQuery(ofGroup(MEMBERS))})`;

  const lostMembers = `${members} == 0 and max(max_over_time(${ofGroup(MEMBERS)}[24h])) > 0`;
  // A group that has lost its members is allowed only the last marker, so that a single waiting transaction counts.
  const trailing = `scalar(vector(1) and (${lostMembers}) or vector(${MAX_TRAILING_OFFSETS}))`;
  const marked = topics.filter(transactional);
  const end = latest(ofTopics(END));
  const endOfRecords = marked.length === 0 ? end : `(${latest(ofTopics(END, marked))} - ${trailing} or ${end})`;
  const oldest = latest(ofTopics(OLDEST));
  const position = [
    `${latest(ofGroup(COMMITTED))} >= 0`,
    // A group may have started at the end of a partition, so only recent records count until its first commit there.
    `min by (topic, partition) (min_over_time(${ofTopics(END)}[1h])) and on () ${members}`,
    oldest,
  ].join(' or ');
  const commits = `${byPartition(`changes(${ofGroup(COMMITTED)}[${MIN_RANGE_SECONDS}s])`)} > 0`;
  return {
    name: CONSUMER_STOPPED,
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.WARNING,
    labels: { consumergroup: group },
    // The second part ends the alert if Kafka has deleted the records.
    expression: `${endOfRecords} > (${position}) and ${end} > ${oldest} unless ${commits}`,
    // longer than a restart, and than the longest pause between two polls (max.poll.interval.ms, 5 minutes)
    forSeconds: 15 * MINUTE,
    summary: `The group ${group} commits nothing in partition {{ $labels.partition }} of {{ $labels.topic }}, although records wait.`,
  };
}

/** Returns the alert for an exporter that reports no offsets. It still answers scrapes if it can't reach Kafka. */
export function consumersUnmonitoredAlert(cluster: Cluster): Alert {
  return {
    name: 'KafkaConsumersUnmonitored',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.WARNING,
    expression: `absent(${clusterSeries(END, cluster)})`,
    // longer than its liveness probe needs to restart it
    forSeconds: 15 * MINUTE,
    summary: 'The exporter of offsets is down, reads nothing or is not scraped, so a stopped consumer causes no alert.',
  };
}
