import { App, Chart, Size } from 'cdk8s';
import * as library from '../../../src';
import { EventName } from '../../../src/cli/model/report';
import { surveyManifests } from '../../../src/cli/model/survey';

const { DataStorage, Failure, Platform } = library;
const size = Size.gibibytes(10);

type Declare = (chart: Chart, props: any) => unknown;

const kafka: Declare = (chart, props) =>
  new library.KafkaCluster(chart, 'db', { version: library.KafkaVersion.V4_3_1, ...props });
const postgres: Declare = (chart, props) =>
  new library.PostgresCluster(chart, 'db', { version: library.PostgresVersion.V18, ...props });
const valkey: Declare = (chart, props) =>
  new library.ValkeyCluster(chart, 'db', { version: library.ValkeyVersion.V9, ...props });
const cassandra: Declare = (chart, props) =>
  new library.CassandraCluster(chart, 'db', { version: library.CassandraVersion.V5_0_9, ...props });

function judge(declare: Declare, props: object, event: EventName) {
  const app = new App();
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  declare(chart, { storage: DataStorage.persistent(size), guarantees: { survives: Failure.NONE }, ...props });
  return surveyManifests({ objects: chart.toJson(), notes: [] }).systems[0].events[event];
}

/** Evaluates the props of the advice. */
function propsOf(change: string): object {
  const [, code] = /^write (.*?)(, if .*)?$/.exec(change)!;
  const names = { ...library, size, version: '1.30.2' };
  return new Function(...Object.keys(names), `return { ${code} };`)(...Object.values(names));
}

const operator = library.CloudNativePg.existing({ version: '1.30.2' });

test.each<[string, Declare, object, EventName]>([
  ['one Kafka broker', kafka, { replicas: 1 }, 'node-loss'],
  ['two Kafka brokers', kafka, { replicas: 2 }, 'zone-loss'],
  ['Kafka brokers that may share a node', kafka, { replicas: 3 }, 'node-loss'],
  ['one Cassandra server', cassandra, { replicas: 1 }, 'zone-loss'],
  ['PostgreSQL without an operator', postgres, { replicas: 1 }, 'node-loss'],
  ['one instance of CloudNativePG', postgres, { replicas: 1, operator }, 'drain'],
  ['instances of CloudNativePG that may share a zone', postgres, { replicas: 3, operator }, 'zone-loss'],
  ['one Valkey server', valkey, { replicas: 1 }, 'rolling-restart'],
])('%s: the advised props make the system serve', (_, declare, props, event) => {
  const { verdict, change } = judge(declare, props, event);
  expect(verdict).not.toBe('serves');
  expect(judge(declare, { ...props, ...propsOf(change!) }, event).verdict).toBe('serves');
});

test('Valkey without a volume is advised the storage with which a restart loses no data', () => {
  const props = { replicas: 1, storage: DataStorage.ephemeral(size) };
  const { verdict, change } = judge(valkey, props, 'drain');
  expect([verdict, judge(valkey, { ...props, ...propsOf(change!) }, 'drain').verdict]).toEqual([
    'loses-data',
    'pauses',
  ]);
});
