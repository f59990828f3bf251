import { App, Chart, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  ConfluentOperator,
  DataStorage,
  Failure,
  K8ssandraOperator,
  KafkaCluster,
  KafkaVersion,
  Metrics,
  Platform,
  PostgresCluster,
  PostgresVersion,
  StrimziOperator,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { PVC_RISK } from '../../../systems/kafka/confluent/risk';

const WATCHES = { watches: ['shop'] };
const SINGLE = { survives: Failure.NONE, servesDuringMaintenance: false };
const postgres = { version: PostgresVersion.V18 };
const kafka = { version: KafkaVersion.V4_3_1 };
const cassandra = { version: CassandraVersion.V5_0_9 };

/** Each cluster with its props, its numbers of replicas, a harmless setting, and one that no table has. */
const CLUSTERS: [string, any, object, number[], object, object][] = [
  [
    'PostgreSQL',
    PostgresCluster,
    { ...postgres, guarantees: SINGLE },
    [1],
    { log_statement: 'ddl' },
    { row_security: 'off' },
  ],
  [
    'CloudNativePG',
    PostgresCluster,
    { ...postgres, operator: CloudNativePg.existing({ version: '1.30.2', ...WATCHES }) },
    [3, 1, 5],
    { log_statement: 'ddl' },
    { row_security: 'off' },
  ],
  [
    'Valkey',
    ValkeyCluster,
    { version: ValkeyVersion.V8 },
    [3, 1, 5],
    { timeout: '60' },
    { 'aof-load-truncated': 'no' },
  ],
  [
    'Kafka',
    KafkaCluster,
    kafka,
    [3, 6],
    { 'num.io.threads': '4' },
    { 'producer.id.expiration.check.interval.ms': '5' },
  ],
  [
    'Kafka with live settings',
    KafkaCluster,
    kafka,
    [3],
    { 'log.cleaner.backoff.ms': '100' },
    { 'log.cleaner.delete.retention.ms': '5' },
  ],
  [
    'Strimzi',
    KafkaCluster,
    { ...kafka, operator: StrimziOperator.existing({ version: '1.2.0', ...WATCHES }) },
    [3, 6],
    { 'num.io.threads': '4' },
    { 'log.cleaner.delete.retention.ms': '5' },
  ],
  [
    'Confluent',
    KafkaCluster,
    { ...kafka, operator: ConfluentOperator.existing({ version: '3.4.0', ...WATCHES }), acceptedRisks: [PVC_RISK] },
    [3, 6],
    { 'num.io.threads': '4' },
    { 'log.cleaner.delete.retention.ms': '5' },
  ],
  ['Cassandra', CassandraCluster, cassandra, [3, 6], { concurrent_reads: 8 }, { hinted_handoff_enabled: false }],
  [
    'k8ssandra',
    CassandraCluster,
    { ...cassandra, operator: K8ssandraOperator.existing({ version: '1.32.5', ...WATCHES }) },
    [3, 6],
    { concurrent_reads: 8 },
    { hinted_handoff_enabled: false },
  ],
];

const SETTING_RULES = ['change/setting', 'change/start', 'change/durability', 'change/data-folder'];
const PLATFORM = { region: 'eastus', kubernetesVersion: '1.34' };
const OTHER_PROPS = [
  { resources: { cpu: { request: Cpu.units(4) }, memory: { limit: Size.gibibytes(16) } } },
  { storage: DataStorage.persistent(Size.gibibytes(500)) },
  { metrics: Metrics.ofSystem() },
  { platform: Platform.onPrem({ kubernetesVersion: '1.34' }) },
];

describe.each(CLUSTERS)(
  'in a program with %s',
  (_, Cluster, props, [replicas, ...otherReplicas], harmless, unknown) => {
    function synth(more: object = {}): any[] {
      const chart = new Chart(new App(), 'c', { namespace: 'shop' });
      new Cluster(chart, 'db', {
        replicas,
        storage: DataStorage.persistent(Size.gibibytes(50)),
        resources: { cpu: { request: Cpu.units(1) }, memory: { limit: Size.gibibytes(4) } },
        platform: Platform.aks({ ...PLATFORM, zones: ['1', '2', '3'] }),
        ...props,
        ...more,
      });
      return Testing.synth(chart);
    }

    const settingFindings = (before: any[], after: any[]) =>
      compareManifests(before, after)
        .filter(({ rule, path }) => SETTING_RULES.includes(rule) && !path.startsWith('survives.'))
        .map(({ rule, remedy = '' }) => `${rule} ${remedy.split(':')[0]}`);

    test('the settings that follow from other props are not reported, in either direction', () => {
      const base = synth();
      const zonal = replicas > 1 ? [{ guarantees: { survives: Failure.ZONE } }] : [];
      for (const changed of [
        ...OTHER_PROPS,
        ...zonal,
        ...otherReplicas.map((count) => ({ replicas: count, ...(count === 1 && { guarantees: SINGLE }) })),
      ].map(synth)) {
        expect([...settingFindings(base, changed), ...settingFindings(changed, base)]).toEqual([]);
      }
    });

    test('a setting of config is not judged, unless it is harmless', () => {
      const found = new Set(settingFindings(synth(), synth({ config: { ...harmless, ...unknown } })));
      expect([...found]).toEqual([expect.stringMatching(`^change/setting .*${Object.keys(unknown)[0]}$`)]);
    });
  },
);
