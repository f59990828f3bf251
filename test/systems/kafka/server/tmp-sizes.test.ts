import { App, Chart, Size, Testing } from 'cdk8s';
import { DataStorage, KafkaAuthentication, KafkaCluster, KafkaVersion } from '../../../../src';

test('every pod of a Kafka cluster has a size limit for /tmp', () => {
  const chart = new Chart(new App(), 'c', { namespace: 'orders' });
  const cluster = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
  });
  cluster.addTopic('orders', { partitions: 1 });
  cluster.addUser('report', { authentication: KafkaAuthentication.scram() });
  const limits = Testing.synth(chart)
    .filter(({ spec }: any) => spec?.template?.spec?.volumes)
    .map(({ kind, spec }: any) => [
      kind,
      spec.template.spec.volumes.find(({ name }: any) => name === 'tmp').emptyDir.sizeLimit,
    ]);
  expect(new Set(limits.map(String))).toEqual(new Set(['StatefulSet,256Mi', 'Job,64Mi', 'Job,16Mi']));
  expect(limits).toHaveLength(4);
});
