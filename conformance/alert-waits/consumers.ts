// The situations of a consumer group, with the series of kafka_exporter. The values are 30 s apart.
import { Firing, Moment } from '../harness/watching/promtool';

type Series = Record<string, string>;

const CLUSTER = 'kafka_cluster="shop/events"';
const still = (offset: number) => `${offset}x180`;
const RISING = '1000+10x180';

/** `committed`: undefined if the group has no offset. */
function partition(topic: string, number: number, end: string, committed?: string, oldest = still(0)): Series {
  const labels = `${CLUSTER}, topic="${topic}", partition="${number}"`;
  return {
    [`kafka_topic_partition_current_offset{${labels}}`]: end,
    [`kafka_topic_partition_oldest_offset{${labels}}`]: oldest,
    ...(committed && { [`kafka_consumergroup_current_offset{${labels}, consumergroup="billing"}`]: committed }),
  };
}

const orders = (end: string, committed?: string, oldest?: string) => partition('orders', 0, end, committed, oldest);
const ledger = (end: number) => partition('ledger', 0, still(end), still(1000));
const members = (values: string) => ({ [`kafka_consumergroup_members{${CLUSTER}, consumergroup="billing"}`]: values });
const RUNS = members(still(2));
const EMPTY = members('2 0x179');
/** The exporter sees no member of a group with `group.protocol=consumer`. */
const NEW_PROTOCOL = members(still(0));

const stopped = (topic = 'orders', number = 0): Firing => ({
  alert: 'KafkaConsumerStopped',
  labels: { topic, partition: String(number) },
  summary: `The group billing commits nothing in partition ${number} of ${topic}, although records wait.`,
});
const UNMONITORED: Firing = {
  alert: 'KafkaConsumersUnmonitored',
  labels: { kafka_cluster: 'shop/events' },
  summary: 'The exporter of offsets is down, reads nothing or is not scraped, so a stopped consumer causes no alert.',
};
const moment = (what: string, series: Series, at: string, ...firing: Firing[]): Moment => ({
  what,
  series,
  at,
  firing,
});

/** The last commit is in minute 10. */
const STOPS = { ...EMPTY, ...orders(RISING, '990+10x20 1190x160') };
/** A record arrives in minute 60. */
const FIRST_RECORD = '1000x119 1001x60';
const withGaps = (value: number) => `${value}x9 stale `.repeat(6).trim();

export const OF_CONSUMERS = [
  moment('it is slow', { ...RUNS, ...orders(RISING, '0+1x180') }, '90m'),
  moment('it commits every ten minutes', { ...RUNS, ...orders(RISING, '0x19 1x19 2x19 3x19') }, '39m'),
  moment('it has stopped 14 minutes ago', STOPS, '24m'),
  moment('it has stopped 18 minutes ago', STOPS, '28m', stopped()),
  moment('it starts again', { ...RUNS, ...orders(RISING, '990x60 1000+10x100') }, '31m'),
  moment('every tenth scrape fails', { ...EMPTY, ...orders(withGaps(9), withGaps(5), withGaps(0)) }, '20m', stopped()),
  moment(
    'one partition is stuck among moving ones',
    { ...RUNS, ...orders(RISING, '990+10x180'), ...partition('orders', 1, RISING, still(990)) },
    '16m',
    stopped('orders', 1),
  ),
  moment('it has stopped, and no record waits', { ...EMPTY, ...orders(still(1000), still(1000)) }, '90m'),
  moment('an idle topic gets a record', { ...RUNS, ...orders(FIRST_RECORD, still(1000)) }, '74m'),
  moment('that record stays', { ...RUNS, ...orders(FIRST_RECORD, still(1000)) }, '76m', stopped()),
  moment('Kafka has deleted the unread records', { ...EMPTY, ...orders(still(9), still(5), still(9)) }, '90m'),
  moment('it has never started, and the topic is empty', orders(still(0)), '90m'),
  moment('it has never started, and records wait', orders(still(9)), '16m', stopped()),
  moment('it has started after the last record', { ...RUNS, ...orders(still(9), still(-1)) }, '90m'),
  moment('it runs, and never commits', { ...RUNS, ...orders(RISING) }, '16m', stopped()),
  moment('the markers of four producers remain', { ...RUNS, ...ledger(1004) }, '90m'),
  moment('the same with the new protocol', { ...NEW_PROTOCOL, ...ledger(1004) }, '90m'),
  moment('it has stopped before the last marker', { ...EMPTY, ...ledger(1001) }, '90m'),
  moment('it has stopped before a transaction', { ...EMPTY, ...ledger(1002) }, '16m', stopped('ledger')),
  moment('it is stuck before many transactions', { ...RUNS, ...ledger(1101) }, '16m', stopped('ledger')),
  moment('the exporter restarts', orders('0x9 stale'), '19m'),
  moment('the exporter is gone', orders('0x9 stale'), '21m', UNMONITORED),
];
