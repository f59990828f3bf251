// Simulated series of a cluster, with the alerts that must fire. There is one value every 30 s (`0x9` is ten zeros; `_`
// is a scrape without a response). Each alert fires in at least one moment, and does not fire in a similar one.
import { CLUSTER } from './declaration';
import { WATCHED } from './worlds';
import { Firing, Moment } from '../../harness/watching/promtool';

type Series = Record<string, string>;

const { namespace } = WATCHED;
const CONTROLLERS = [0, 1, 2].map((n) => `${CLUSTER}-controller-${n}`);
const BROKERS = [0, 1, 2].map((n) => `${CLUSTER}-broker-${n}`);
const labelsOf = (pod: string) => ({ kafka_cluster: `${namespace}/${CLUSTER}`, pod });

function series(metric: string, labels: Record<string, string>): string {
  return `${metric}{${Object.entries(labels)
    .map(([name, value]) => `${name}="${value}"`)
    .join(', ')}}`;
}

/** Returns one series for each pod. */
function each(metric: string, pods: readonly string[], values: readonly string[]): Series {
  return Object.fromEntries(pods.map((pod, i) => [series(metric, labelsOf(pod)), values[i % values.length]]));
}

const ACTIVE = 'kafka_controller_kafkacontroller_activecontrollercount';
const OFFLINE = 'kafka_controller_kafkacontroller_offlinepartitionscount';
export const FENCED = 'kafka_controller_kafkacontroller_fencedbrokercount';
const CONTROLLER_LAG = 'kafka_controller_kafkacontroller_lastappliedrecordlagms';
const CONTROLLER_ERRORS = 'kafka_controller_kafkacontroller_metadataerrorcount';
const UNCLEAN = 'kafka_controller_controllerstats_uncleanleaderelections_total';
export const UNDER_REPLICATED = 'kafka_server_replicamanager_underreplicatedpartitions';
export const UNDER_MIN_ISR = 'kafka_server_replicamanager_underminisrpartitioncount';
const DIRECTORIES = 'kafka_log_logmanager_offlinelogdirectorycount';
export const LEADER = 'kafka_server_raftmetrics_current_leader';
const BROKER_LAG = 'kafka_server_brokermetadatametrics_last_applied_record_lag_ms';
const LOAD_ERRORS = 'kafka_server_brokermetadatametrics_metadata_load_error_count';
const APPLY_ERRORS = 'kafka_server_brokermetadatametrics_metadata_apply_error_count';
const FETCHES = 'kafka_network_requestmetrics_followerfetches_total';
const STATE = 'kafka_server_kafkaserver_brokerstate';
const FREE = 'kubelet_volume_stats_available_bytes';
const SIZE = 'kubelet_volume_stats_capacity_bytes';

const CERTIFICATE_START = 'kafka_server_certificate_not_before_timestamp_seconds';
const CERTIFICATE_END = 'kafka_server_certificate_not_after_timestamp_seconds';
const RENEWAL = 'certmanager_certificate_renewal_timestamp_seconds';
const JOB_FAILED = 'kube_job_failed';
const DAY = 24 * 60 * 60;

/** A constant value for four hours. */
const all = (value: number) => `${value}x480`;
const renewal = (name: string, labels: Record<string, string> = { namespace }) => series(RENEWAL, { ...labels, name });
/** The labels with and without `honorLabels` in the Prometheus that scrapes cert-manager. */
const FROM_CERT_MANAGER: Record<string, string>[] = [
  { namespace },
  { exported_namespace: namespace, namespace: 'cert-manager' },
];
const job = (name: string) => ({ condition: 'true', job_name: name, namespace });
const claim = (pod: string, of = namespace) => ({ namespace: of, persistentvolumeclaim: `data-${pod}` });
const volume = (pod: string, free: string, of = namespace): Series => ({
  [series(FREE, claim(pod, of))]: free,
  [series(SIZE, claim(pod, of))]: all(100e9),
});

/** The series of a healthy cluster, with these changes. */
function well(but: Series = {}): Series {
  return {
    ...each(ACTIVE, CONTROLLERS, [all(1), all(0), all(0)]),
    ...each(OFFLINE, CONTROLLERS, [all(0)]),
    ...each(FENCED, CONTROLLERS, [all(0)]),
    ...each(CONTROLLER_LAG, CONTROLLERS, [all(200), all(400), all(400)]),
    ...each(CONTROLLER_ERRORS, CONTROLLERS, [all(0)]),
    ...each(UNCLEAN, CONTROLLERS, [all(0)]),
    ...each(UNDER_REPLICATED, BROKERS, [all(0)]),
    ...each(UNDER_MIN_ISR, BROKERS, [all(0)]),
    ...each(FETCHES, BROKERS, ['0+900x480']),
    ...each(STATE, BROKERS, [all(3)]),
    ...each(DIRECTORIES, BROKERS, [all(0)]),
    ...each(LEADER, [...CONTROLLERS, ...BROKERS], [all(1000)]),
    ...each(BROKER_LAG, BROKERS, [all(300)]),
    ...each(LOAD_ERRORS, BROKERS, [all(0)]),
    ...each(APPLY_ERRORS, BROKERS, [all(0)]),
    ...each(CERTIFICATE_START, [...CONTROLLERS, ...BROKERS], [all(-365 * DAY)]),
    ...each(CERTIFICATE_END, [...CONTROLLERS, ...BROKERS], [all(365 * DAY)]),
    ...Object.fromEntries(
      ['ca', 'controller', 'broker', 'admin'].map((holder) => [renewal(`${CLUSTER}-${holder}`), all(300 * DAY)]),
    ),
    [series(JOB_FAILED, job(`${CLUSTER}-topics-0123456789`))]: all(0),
    ...Object.assign({}, ...[...CONTROLLERS, ...BROKERS].map((pod) => volume(pod, all(60e9)))),
    ...but,
  };
}

const moment = (what: string, at: string, but: Series, ...firing: Firing[]): Moment => ({
  what,
  series: well(but),
  at,
  firing,
});

const offline = (n: number): Firing => ({
  alert: 'KafkaOfflinePartitions',
  summary: `${n} partitions have no leader: clients cannot read or write them`,
});
const active = (n: number): Firing => ({
  alert: 'KafkaActiveController',
  summary: `${n} active controllers are seen, expected 1: topics, leaders and brokers can't change`,
});
const lagging = (pod: string, ms: number): Firing => ({
  alert: 'KafkaMetadataLag',
  labels: labelsOf(pod),
  summary: `${pod} is ${ms} ms behind in metadata: it is cut off from the quorum or too slow, and acts on an old view`,
});
const underMinIsr = (n: number): Firing => ({
  alert: 'KafkaUnderMinIsr',
  summary: `${n} partitions have fewer copies in sync than min.insync.replicas: writes with acks=all are refused`,
});
const stalled = (pod: string): Firing => ({
  alert: 'KafkaBrokerStalled',
  labels: labelsOf(pod),
  summary: `${pod} runs, but applies no metadata or gives no metrics: its volume hangs, or it is cut off from the controllers`,
});
const silent = (n: number): Firing => ({
  alert: 'KafkaMembersSilent',
  summary: `only ${n} members export metrics: the others are down, or are not scraped`,
});

export const MOMENTS: readonly Moment[] = [
  moment('a healthy cluster', '100m', {}),
  {
    what: 'two other clusters have all failures: one in the same namespace, and one with the same name in another namespace',
    series: well(
      Object.fromEntries([
        ...[
          ACTIVE,
          OFFLINE,
          FENCED,
          CONTROLLER_LAG,
          CONTROLLER_ERRORS,
          UNCLEAN,
          UNDER_REPLICATED,
          UNDER_MIN_ISR,
          DIRECTORIES,
          BROKER_LAG,
          LOAD_ERRORS,
          APPLY_ERRORS,
        ].flatMap((metric) =>
          [`${namespace}/other`, `elsewhere/${CLUSTER}`].map((cluster) => [
            series(metric, { kafka_cluster: cluster, pod: BROKERS[0] }),
            '0+20000x240',
          ]),
        ),
        [series(LEADER, { kafka_cluster: `${namespace}/other`, pod: 'other-broker-0' }), all(-1)],
        ...[
          [CERTIFICATE_START, -365 * DAY],
          [CERTIFICATE_END, DAY],
        ].map(([metric, value]) => [
          series(String(metric), { kafka_cluster: `${namespace}/other`, pod: 'other-broker-0' }),
          all(Number(value)),
        ]),
        [renewal('other-broker'), all(1)],
        [renewal(`${CLUSTER}-broker`, { namespace: 'elsewhere' }), all(1)],
        ...['other-topics-0123456789', `${CLUSTER}-eu-topics-0123456789`].map((name) => [
          series(JOB_FAILED, job(name)),
          all(1),
        ]),
        ...Object.entries({ ...volume('other-broker-0', all(1e9)), ...volume(BROKERS[0], all(1e9), 'elsewhere') }),
      ]),
    ),
    at: '60m',
    firing: [],
  },

  moment(
    'the active controller changes, and both are active in one scrape',
    '6m',
    each(ACTIVE, CONTROLLERS, ['1x10 0x200', '0x9 1x200', all(0)]),
  ),
  moment(
    'for two minutes no controller is active',
    '10m',
    each(ACTIVE, CONTROLLERS, ['1x10 0x200', all(0), all(0)]),
    active(0),
  ),
  moment('two controllers are active', '10m', each(ACTIVE, CONTROLLERS, ['1x200', '0x9 1x200', all(0)]), active(2)),
  { what: 'no member responds', series: {}, at: '20m', firing: [active(0), silent(0)] },

  moment(
    'a starting broker finds no leader of the quorum for a minute',
    '5m30s',
    each(LEADER, [BROKERS[1]], ['1000x8 -1x2 1000x200']),
  ),
  moment('a starting broker finds no leader of the quorum', '10m', each(LEADER, [BROKERS[1]], ['1000x8 -1x200']), {
    alert: 'KafkaLeaderUnknown',
    labels: labelsOf(BROKERS[1]),
    summary: `${BROKERS[1]} has no leader of the metadata quorum`,
  }),

  moment('partitions have no leader for half a minute', '5m30s', each(OFFLINE, CONTROLLERS, ['0x9 4x1 0x200'])),
  moment(
    'partitions have no leader, and an outdated controller reports fewer',
    '10m',
    each(OFFLINE, CONTROLLERS, ['0x9 4x200', '0x9 4x200', '0x9 2x200']),
    offline(4),
  ),

  moment('a broker was too slow for half a minute', '5m30s', each(UNDER_MIN_ISR, BROKERS, ['0x9 7x1 0x200'])),
  moment(
    'some partitions have lost two copies',
    '7m',
    each(UNDER_MIN_ISR, BROKERS, ['0x9 7x200', '0x9 5x200', all(0)]),
    underMinIsr(12),
  ),

  moment(
    'a broker has been cut off from the other brokers for four minutes',
    '6m',
    {
      ...each(UNDER_MIN_ISR, [BROKERS[0]], ['0x5 3x200']),
      ...each(UNDER_REPLICATED, BROKERS, ['0x5 3x200', '0x5 2x200', '0x5 3x200']),
      ...each(FETCHES, [BROKERS[0]], ['0+900x4 3600x200']),
    },
    underMinIsr(3),
    {
      alert: 'KafkaBrokerIsolated',
      labels: labelsOf(BROKERS[0]),
      summary: `no follower reaches ${BROKERS[0]}: the partitions that it leads refuse writes until it is stopped`,
    },
  ),
  moment(
    'the last broker has no followers, because the other two are down',
    '10m',
    {
      ...each(UNDER_MIN_ISR, BROKERS, ['0x5 8x200', '0x4 stale', '0x4 stale']),
      ...each(FETCHES, BROKERS, ['0+900x4 3600x200', '0x4 stale', '0x4 stale']),
      ...each(FENCED, CONTROLLERS, ['0x4 2x200']),
    },
    underMinIsr(8),
  ),
  moment('a broker leads no partition, so no follower fetches from it', '10m', each(FETCHES, [BROKERS[0]], [all(0)])),
  moment(
    'the volume of a broker has been hanging for three minutes',
    '5m',
    each(BROKER_LAG, [BROKERS[1]], ['300x4 30300+30000x200']),
    stalled(BROKERS[1]),
  ),
  moment(
    'a broker whose volume hangs responds to no scrape, and is not fenced',
    '5m',
    { ...each(STATE, [BROKERS[1]], ['3x4 stale']), ...each(BROKER_LAG, [BROKERS[1]], ['300x4 stale']) },
    stalled(BROKERS[1]),
  ),
  moment('a broker that is down gives no metrics, and is fenced', '5m', {
    ...each(STATE, [BROKERS[1]], ['3x4 stale']),
    ...each(FENCED, CONTROLLERS, ['0x4 1x200']),
  }),
  moment('a fourth broker was removed', '5m', each(STATE, [`${CLUSTER}-broker-3`], ['3x4 stale'])),
  moment('a broker applies no metadata while it recovers its logs', '4m30s', {
    ...each(BROKER_LAG, [BROKERS[1]], ['30300+30000x200']),
    ...each(STATE, [BROKERS[1]], [all(2)]),
  }),
  moment(
    'no broker applies metadata, because the quorum is lost',
    '6m',
    {
      ...each(ACTIVE, CONTROLLERS, ['1x4 0x200', all(0), all(0)]),
      ...each(CONTROLLER_LAG, CONTROLLERS, ['300x4 30300+30000x200']),
      ...each(BROKER_LAG, BROKERS, ['300x4 30300+30000x200']),
    },
    active(0),
  ),

  moment('a broker restarts, and is down for twelve minutes', '16m', {
    ...each(UNDER_REPLICATED, BROKERS, ['0x4 _x24 0x200', '0x4 9x24 0x200', '0x4 8x24 0x200']),
    ...each(FENCED, CONTROLLERS, ['0x4 1x24 0x200']),
    ...each(LEADER, [BROKERS[0]], ['1000x4 stale _x24 1000x200']),
  }),
  moment(
    'a broker does not return',
    '20m',
    {
      ...each(UNDER_REPLICATED, BROKERS, ['0x4 stale', '0x4 9x200', '0x4 8x200']),
      ...each(FENCED, CONTROLLERS, ['0x4 1x200']),
      ...each(LEADER, [BROKERS[0]], ['1000x4 stale']),
    },
    {
      alert: 'KafkaUnderReplicated',
      summary: '17 partitions are under-replicated: the next failure may refuse writes',
    },
    {
      alert: 'KafkaBrokersFenced',
      summary: '1 brokers are fenced: they are registered, but do not serve, and the PDB allows no further eviction',
    },
    silent(5),
  ),

  moment(
    'a controller restarts, and its number of unclean elections returns to zero',
    '20m',
    each(UNCLEAN, CONTROLLERS, ['3x10 0x200', all(0), all(0)]),
  ),
  moment('an unclean election, fifty minutes ago', '60m', each(UNCLEAN, CONTROLLERS, ['0x20 1x200', all(0), all(0)]), {
    alert: 'KafkaUncleanElection',
    summary: 'unclean leader election: a replica that was not in sync became leader: acknowledged messages are lost',
  }),
  moment('an unclean election, long ago', '90m', each(UNCLEAN, CONTROLLERS, ['0x20 1x220', all(0), all(0)])),

  moment('a disk failed', '5m', each(DIRECTORIES, [BROKERS[2]], ['0x8 1x200']), {
    alert: 'KafkaLogDirectoryOffline',
    labels: labelsOf(BROKERS[2]),
    summary: `a log directory of ${BROKERS[2]} failed: its replicas are offline until the disk is repaired`,
  }),
  moment(
    'a disk failed, and the broker restarted without an error',
    '10m',
    each(DIRECTORIES, [BROKERS[2]], ['0x8 1x2 _x3 0x200']),
  ),

  moment('a fifth of a volume is free', '60m', volume(BROKERS[1], all(20e9))),
  moment(
    'a volume is nearly full for ten minutes, until old messages are deleted',
    '20m',
    volume(BROKERS[1], '60000000000x10 14000000000x20 30000000000x200'),
  ),
  moment('14 % of a volume is free', '30m', volume(BROKERS[1], all(14e9)), {
    alert: 'KafkaVolumeFillingUp',
    labels: claim(BROKERS[1]),
    summary: `only 14% of data-${BROKERS[1]} are free`,
  }),
  moment(
    'only 2 % of a volume has been free for about a minute',
    '6m',
    volume(CONTROLLERS[1], '60000000000x8 2000000000x200'),
    {
      alert: 'KafkaVolumeFull',
      labels: claim(CONTROLLERS[1]),
      summary: `only 2% of data-${CONTROLLERS[1]} are free: a member whose disk is full stops, and with an operator its restart can delete data`,
    },
  ),

  moment('a starting broker reads the metadata for four minutes', '6m30s', {
    ...each(BROKER_LAG, [BROKERS[0]], ['600000x8 300x200']),
    ...each(STATE, [BROKERS[0]], ['1x8 3x200']),
  }),
  moment(
    'a standby controller is 15 s behind',
    '10m',
    each(CONTROLLER_LAG, [CONTROLLERS[1]], [all(15000)]),
    lagging(CONTROLLERS[1], 15000),
  ),
  moment(
    'a broker is disconnected from the quorum, and still reports the last leader',
    '10m',
    each(BROKER_LAG, [BROKERS[2]], ['300x4 30000+30000x200']),
    lagging(BROKERS[2], 480000),
    stalled(BROKERS[2]),
  ),

  ...[
    [CONTROLLER_ERRORS, CONTROLLERS[2]],
    [LOAD_ERRORS, BROKERS[0]],
    [APPLY_ERRORS, BROKERS[1]],
  ].map(([metric, pod]) =>
    moment(`${pod} could not apply metadata (${metric})`, '5m', each(metric, [pod], ['0x4 2x200']), {
      alert: 'KafkaMetadataErrors',
      labels: labelsOf(pod),
      summary: `${pod} could not read or carry out metadata (2 errors since its start): what it does may differ from what the quorum decided`,
    }),
  ),
  moment(
    'the certificate of a broker expires in 25 days, and the broker has not restarted yet',
    '10m',
    each(CERTIFICATE_END, [BROKERS[0]], [all(25 * DAY)]),
  ),
  moment(
    'the certificate of a broker expires in 20 days',
    '10m',
    each(CERTIFICATE_END, [BROKERS[0]], [all(20 * DAY + 600)]),
    {
      alert: 'KafkaCertificateEnds',
      labels: labelsOf(BROKERS[0]),
      summary: `the certificate of ${BROKERS[0]} ends in 20d 0h 0m 0s: then the member loses the others`,
    },
  ),
  moment('a certificate with a lifetime of a week is renewed after half of this time', '10m', {
    ...each(CERTIFICATE_START, [BROKERS[0]], [all(-4 * DAY)]),
    ...each(CERTIFICATE_END, [BROKERS[0]], [all(3 * DAY)]),
  }),
  moment('cert-manager is an hour late, because the issuer did not respond once', '60m', {
    [renewal(`${CLUSTER}-broker`)]: all(1),
  }),
  ...FROM_CERT_MANAGER.map((labels) =>
    moment(
      `cert-manager does not renew a certificate; its series has the labels ${Object.keys(labels).join(', ')}`,
      '180m',
      { [renewal(`${CLUSTER}-shop`, labels)]: all(600) },
      {
        alert: 'KafkaCertificateNotRenewed',
        labels: { ...labels, name: `${CLUSTER}-shop` },
        summary: `cert-manager should have renewed the certificate ${CLUSTER}-shop 2h 50m 0s ago`,
      },
    ),
  ),
  moment(
    'a Job has failed after all attempts',
    '10m',
    { [series(JOB_FAILED, job(`${CLUSTER}-topics-0123456789`))]: all(1) },
    {
      alert: 'KafkaJobFailed',
      labels: job(`${CLUSTER}-topics-0123456789`),
      summary: `the Job ${CLUSTER}-topics-0123456789 failed and does not try again: read its log, delete it, and apply the manifests once more`,
    },
  ),
  moment(
    'a broker that could not apply metadata has restarted',
    '10m',
    each(APPLY_ERRORS, [BROKERS[1]], ['0x4 2x4 _x4 0x200']),
  ),
];
