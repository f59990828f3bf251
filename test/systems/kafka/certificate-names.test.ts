import { App, Chart, Size, Testing } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaVersion, Platform } from '../../../src';

function synthesized(clusterDomain?: string): any[] {
  const app = new App();
  Platform.onPrem({ clusterDomain }).applyTo(app);
  const chart = new Chart(app, 'c', { namespace: 'orders' });
  new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
  });
  return Testing.synth(chart);
}

const namesOf = (objects: any[], name: string) =>
  objects.find((o) => o.kind === 'Certificate' && o.metadata.name === name).spec.dnsNames;

test('certificates contain each name of the Services and pods, with and without the cluster domain', () => {
  const objects = synthesized();
  expect(namesOf(objects, 'events-broker')).toEqual([
    'events',
    'events.orders',
    'events.orders.svc',
    'events.orders.svc.cluster.local',
    'events-broker.orders.svc',
    '*.events-broker.orders.svc',
    'events-broker.orders.svc.cluster.local',
    '*.events-broker.orders.svc.cluster.local',
  ]);
  expect(namesOf(objects, 'events-controller')).toEqual([
    'events-controller.orders.svc',
    '*.events-controller.orders.svc',
    'events-controller.orders.svc.cluster.local',
    '*.events-controller.orders.svc.cluster.local',
  ]);
});

test('another cluster domain replaces cluster.local in the certificates and changes no other object', () => {
  const [usual, other] = [synthesized(), synthesized('k8s.example.com')];
  expect(namesOf(other, 'events-broker')).toContain('events.orders.svc.k8s.example.com');
  expect(JSON.stringify(other)).not.toContain('cluster.local');
  const rest = (objects: any[]) => objects.filter(({ kind }) => kind !== 'Certificate');
  expect(rest(other)).toEqual(rest(usual));
});

test('a cluster domain that is not a DNS domain is refused', () => {
  expect(() => Platform.onPrem({ clusterDomain: 'cluster.local.' })).toThrow(
    "clusterDomain: got 'cluster.local.', expected a DNS domain without a dot at its end",
  );
});
