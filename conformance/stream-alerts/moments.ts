// The situations of each system, with all alerts that fire in them.
import { MAX_LAG_SECONDS, PROCESSOR } from './declaration';
import { Crashes, crashes, MINUTE, NO_CRASH, ofKubernetes, played, Playing, rising, scrapedAt, Series } from './series';
import { Firing, Moment } from '../harness/watching/promtool';

const CRASH_LOOPING = {
  alert: 'StreamCrashLooping',
  summary: 'the program has kept restarting, or has made no progress after restarts, for 32 minutes',
};
const LAGGING = {
  alert: 'StreamLagging',
  summary: `the processor is more than ${MAX_LAG_SECONDS} s behind its sources`,
};

const moment = (what: string, series: Series, at: string, ...firing: Firing[]): Moment => ({
  what,
  series,
  at,
  firing,
});
const restartsOf = (pod: string, container: string, { restarts }: Crashes) =>
  ofKubernetes('kube_pod_container_status_restarts_total', `pod="${pod}", container="${container}"`, restarts);

const ELEVEN_MINUTES = crashes(11 * MINUTE, 30),
  FIFTY_MINUTES = crashes(50 * MINUTE, 30);
/** As after the first apply, until the topics exist. */
const AT_THE_START = crashes(30, 30, { times: 5 });

/** Returns three pods of Kafka Streams. */
function workers(
  file: string,
  changes: Playing['changes'],
  crashesOf: (ordinal: number) => Crashes = () => NO_CRASH,
): Series {
  return Object.assign(
    {},
    ...[0, 1, 2].map((ordinal) => {
      const pod = `${PROCESSOR}-worker-${ordinal}`,
        container = crashesOf(ordinal);
      return {
        ...played(`kafka-streams-${file}`, { pod, isUp: container.isUp, changes }),
        ...restartsOf(pod, 'worker', container),
      };
    }),
  );
}

const WORKING = { processed_records_total: rising };
const UNREAD = { lag_records: () => 5000 };
const RESTORING = workers('restored', UNREAD);
const onlyChangelogs = (series: Series) =>
  Object.fromEntries(
    Object.entries(series).filter(([name]) => !name.includes('lag_records') || name.includes('restore-consumer')),
  );

export const OF_KAFKA_STREAMS = [
  moment('it processes fresh records', workers('fresh', { ...WORKING, ...UNREAD }), '120m'),
  moment('it has no input', workers('idle', {}), '120m'),
  moment(
    'it restarts until its topics exist',
    workers('fresh', WORKING, () => AT_THE_START),
    '34m',
  ),
  moment(
    'a pod crashes twice, and has no input',
    workers('idle', {}, () => crashes(10 * MINUTE, 30, { times: 2 })),
    '50m',
  ),
  moment('it restores its stores for a long time', onlyChangelogs(RESTORING), '120m'),
  moment(
    'it crashes after restoring for 11 minutes',
    onlyChangelogs(workers('restored', UNREAD, () => ELEVEN_MINUTES)),
    '45m',
    CRASH_LOOPING,
  ),
  moment(
    'it crashes after restoring for 50 minutes',
    onlyChangelogs(workers('restored', UNREAD, () => FIFTY_MINUTES)),
    '140m',
    CRASH_LOOPING,
  ),
  moment(
    'a record stops one pod after the other',
    workers('fresh', WORKING, (ordinal) => crashes(120, 300, { shift: 140 * ordinal })),
    '42m',
    CRASH_LOOPING,
    { alert: 'KafkaStreamsThreadsMissing', summary: '1 of 3 stream threads run' },
  ),
  moment(
    'it replaces a failed thread again and again',
    workers('fresh', { ...WORKING, failed_threads_total: rising }),
    '35m',
    CRASH_LOOPING,
  ),
  moment(
    'it has recovered from a crash loop',
    workers('fresh', WORKING, () => crashes(11 * MINUTE, 30, { times: 5 })),
    '80m',
  ),
  moment('it begins to catch up', workers('backlog', WORKING), '9m'),
  moment('it stays an hour behind', workers('backlog', WORKING), '11m', LAGGING),
  moment('it has unread records, and processes none', workers('idle', UNREAD), '16m', LAGGING),
];

const DRIVER = `${PROCESSOR}-driver`;

/** The watermark keeps its recorded distance from the clock. */
function driver(file: string, changes: Playing['changes'] = {}, container = NO_CRASH, pod = `${DRIVER}-0`): Series {
  const watermark = (seconds: number, value: number) =>
    value && Math.max(0, 1000 * seconds - (scrapedAt(`spark-${file}`) - value));
  const series = played(`spark-${file}`, {
    pod,
    isUp: container.isUp,
    changes: { watermark_Value: watermark, ...changes },
  });
  return { ...series, ...restartsOf(pod, 'driver', container) };
}

/** The operator replaces the pod, so the new one has another time of creation and no restarts. */
function replacedDriver(file: string, container: Crashes, pod: string): Series {
  return {
    ...driver(file, {}, { ...container, restarts: () => 0 }, pod),
    ...ofKubernetes('kube_pod_created', `pod="${pod}"`, container.restarts),
  };
}

const CURRENT = { watermark_Value: (seconds: number) => 1000 * seconds };
const BUSY = { activeJobs_Value: () => 1, completedTasks_Count: rising };
const BATCHES = { ...BUSY, succeededJobs_Count: rising };

export const OF_SPARK = [
  moment('it processes fresh records', driver('backlog', { ...BATCHES, ...CURRENT }), '120m'),
  moment('it has no input, so its watermark stands still', driver('idle', { watermark_Value: () => 1000 }), '120m'),
  moment('its query has no watermark', driver('backlog', { ...BATCHES, watermark_Value: () => 0 }), '120m'),
  moment('it restarts until its topics exist', driver('idle', {}, AT_THE_START), '34m'),
  moment(
    'its first micro-batch fails after 11 minutes',
    driver('first-batch', {}, ELEVEN_MINUTES),
    '45m',
    CRASH_LOOPING,
  ),
  moment(
    'its first micro-batch fails after 50 minutes',
    driver('first-batch', {}, FIFTY_MINUTES),
    '140m',
    CRASH_LOOPING,
  ),
  moment('it makes progress, and crashes every 11 minutes', driver('idle', {}, ELEVEN_MINUTES), '45m', CRASH_LOOPING),
  moment('it makes progress, and crashes every 50 minutes', driver('idle', {}, FIFTY_MINUTES), '140m'),
  moment(
    'the operator replaces it every 11 minutes',
    replacedDriver('first-batch', ELEVEN_MINUTES, DRIVER),
    '46m',
    CRASH_LOOPING,
  ),
  moment('it is released every 11 minutes', replacedDriver('idle', ELEVEN_MINUTES, `${DRIVER}-0`), '46m'),
  moment('its limited micro-batches stay an hour behind', driver('backlog', BATCHES), '120m', LAGGING),
  moment(
    'its micro-batches take six minutes',
    driver('backlog', { ...BATCHES, ...CURRENT, latency_Value: () => 360_000 }),
    '11m',
    LAGGING,
  ),
  moment('its first micro-batch has taken 12 minutes', driver('first-batch', BUSY), '12m'),
  moment('its first micro-batch does not end', driver('first-batch', BUSY), '16m', LAGGING),
];

const worker = (file: string, changes?: Playing['changes']) =>
  played(`flink-${file}`, { pod: `${PROCESSOR}-worker-abcde`, changes });

const STALLED = {
  alert: 'FlinkWatermarkStalled',
  summary: 'records arrive, but the watermark stands still, so no window closes',
};
const RECORDS = { numRecordsIn: rising };
const ADVANCING = worker('windows', {
  ...RECORDS,
  Watermark: (seconds, value) => (value < 0 ? value : value + 1000 * seconds),
});

/** Only for the alerts on lag and on watermarks. The suite `flink` has the others. */
export const OF_FLINK = [
  moment('it processes fresh records', worker('fresh'), '120m'),
  moment('it has no input after old records', worker('idle'), '120m'),
  moment('it begins to catch up', worker('backlog'), '9m'),
  moment('it stays an hour behind', worker('backlog'), '11m', LAGGING),
  moment('its watermark advances', ADVANCING, '120m'),
  moment('its windows get no records', worker('windows'), '120m'),
  moment('it has no watermarks', worker('without-watermarks', RECORDS), '120m'),
  moment('only one of its queries has watermarks', { ...ADVANCING, ...worker('without-watermarks', RECORDS) }, '120m'),
  moment('its watermark stands still for a while', worker('windows', RECORDS), '15m'),
  moment('its watermark stands still', worker('windows', RECORDS), '31m', STALLED),
  moment('an empty partition has kept its watermark from starting', worker('empty-partition', RECORDS), '31m', STALLED),
];

export const OF_PAUSE = [
  moment('it has been suspended for some hours', {}, '23h'),
  moment('it has been suspended for a day', {}, '25h', {
    alert: 'StreamSuspended',
    summary: 'the processor has been suspended for 1 day: resume it before its sources delete unread records',
  }),
];
