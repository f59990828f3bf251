import { App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import {
  BaseClusterProps,
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  ConfluentOperator,
  DataCluster,
  DataStorage,
  K8ssandraOperator,
  KafkaCluster,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresVersion,
  StrimziOperator,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';
import { PVC_RISK } from '../../systems/kafka/confluent/risk';
import { warningsOf } from '../../warnings';

type Declare = (chart: Chart, props: BaseClusterProps) => DataCluster;

const THREE = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(20)) };
const INSTALLED = { namespaceName: 'operators', watches: ['shop'] };
const cloudNativePg = () => CloudNativePg.existing({ ...INSTALLED, version: '1.30.0' });

const kafka: Declare = (chart, props) =>
  new KafkaCluster(chart, 'events', { ...THREE, version: KafkaVersion.V4_3_1, ...props });
const cassandra: Declare = (chart, props) =>
  new CassandraCluster(chart, 'ring', { ...THREE, version: CassandraVersion.V5_0_9, ...props });
const singlePostgres: Declare = (chart, props) =>
  PostgresCluster.development(chart, 'db', { version: PostgresVersion.V18, ...props });

const BUILT_IN: Record<string, Declare> = {
  Kafka: kafka,
  Cassandra: cassandra,
  PostgreSQL: singlePostgres,
  Valkey: (chart, props) => new ValkeyCluster(chart, 'cache', { replicas: 3, version: ValkeyVersion.V8, ...props }),
};

const NOT_HELD: Record<string, Declare> = {
  'strimzi': (chart, props) =>
    kafka(chart, { ...props, operator: StrimziOperator.existing({ ...INSTALLED, version: '1.2.0' }) }),
  'confluent': (chart, props) =>
    kafka(chart, {
      ...props,
      operator: ConfluentOperator.existing({ ...INSTALLED, version: '3.4.0' }),
      acceptedRisks: [PVC_RISK],
    }),
  'k8ssandra': (chart, props) =>
    cassandra(chart, { ...props, operator: K8ssandraOperator.existing({ ...INSTALLED, version: '1.32.5' }) }),
  'CloudNativePG holds': (chart, props) => singlePostgres(chart, { ...props, operator: cloudNativePg() }),
};

function chartOn(holdRestarts?: boolean): Chart {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const zones = ['zone-a', 'zone-b', 'zone-c'];
  Platform.onPrem({ zones, kubernetesVersion: '1.34', storageClass: 'fast', holdRestarts }).applyTo(chart);
  return chart;
}

function synth(declare: Declare, props: BaseClusterProps, platformHolds?: boolean): any[] {
  const chart = chartOn(platformHolds);
  declare(chart, props);
  return Testing.synth(chart);
}

function withoutHold(object: any): any {
  if (object.kind !== 'StatefulSet') return object;
  const { 'cdk8s-data/hold-restarts': _, ...annotations } = object.metadata.annotations;
  return { ...object, metadata: { ...object.metadata, annotations }, spec: { ...object.spec, updateStrategy: {} } };
}

describe.each(Object.entries(BUILT_IN))('%s on built-in objects', (_, declare) => {
  test('a hold sets OnDelete on each StatefulSet, and changes no pod and no Job', () => {
    const held = synth(declare, { holdRestarts: true });
    const strategies = held.filter(({ kind }) => kind === 'StatefulSet').map(({ spec }) => spec.updateStrategy);
    expect(new Set(strategies.map((strategy) => JSON.stringify(strategy)))).toEqual(new Set(['{"type":"OnDelete"}']));
    expect(held.map(withoutHold)).toEqual(synth(declare, {}).map(withoutHold));
  });

  test("the platform's default holds it, until the cluster has holdRestarts: false", () => {
    expect(synth(declare, {}, true)).toEqual(synth(declare, { holdRestarts: true }));
    expect(synth(declare, { holdRestarts: false }, true)).toEqual(synth(declare, {}));
  });
});

test('a held cluster with another patch still serves during maintenance', () => {
  const chart = chartOn(true);
  kafka(chart, {}).object('StatefulSet', 'events-broker').addJsonPatch(JsonPatch.add('/spec/revisionHistoryLimit', 3));
  expect(() => Testing.synth(chart)).not.toThrow();
});

test('CloudNativePG leaves the switchover of a held cluster to a person', () => {
  const declare: Declare = (chart, props) =>
    new PostgresCluster(chart, 'db', { ...THREE, version: PostgresVersion.V18, operator: cloudNativePg(), ...props });
  const strategy = (objects: any[]) => objects.find(({ kind }) => kind === 'Cluster').spec.primaryUpdateStrategy;
  expect(strategy(synth(declare, {}, true))).toBe('supervised');
  expect(strategy(synth(declare, { holdRestarts: false }, true))).toBeUndefined();
});

describe.each(Object.entries(NOT_HELD))('a cluster that cannot be held (%s)', (reason, declare) => {
  const holdWarnings = (props: BaseClusterProps) =>
    warningsOf(() => synth(declare, props, true)).filter((warning) => warning.includes('holdRestarts'));

  test('refuses the prop', () => {
    expect(() => synth(declare, { holdRestarts: true })).toThrow(
      new RegExp(`^shop/\\w+: holdRestarts: ${reason}.*\\n  fix: remove holdRestarts$`),
    );
  });

  test("warns of the platform's default, until it has holdRestarts: false", () => {
    expect(holdWarnings({})).toEqual([expect.stringContaining('fix: holdRestarts: false in the cluster')]);
    expect(holdWarnings({ holdRestarts: false })).toEqual([]);
    expect(synth(declare, {}, true)).toEqual(synth(declare, {}));
  });
});

test('a text in place of a boolean is refused, because "false" would hold', () => {
  expect(() => synth(kafka, { holdRestarts: 'false' as any })).toThrow('fix: holdRestarts: false');
  expect(() => chartOn('false' as any)).toThrow('fix: holdRestarts: false');
});
