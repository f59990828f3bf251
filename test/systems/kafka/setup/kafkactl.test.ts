import { KafkaClusterProps } from '../../../../src';
import { CONFLUENT } from '../confluent/declare';
import { declare } from '../strimzi/declare';

function syncPod(props: Partial<KafkaClusterProps>) {
  const { cluster, objects } = declare({ operator: undefined, ...props });
  cluster.addTopic('orders', { partitions: 1 });
  cluster.addUser('shop').allowProduce('orders');
  const job = objects().find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('events-sync-'));
  return job.spec.template.spec;
}

test("by default the Job needs only Kafka's image", () => {
  expect(JSON.stringify(syncPod({}))).not.toMatch(/kafkactl/i);
});

test('the Job copies kafkactl once for all its tasks', () => {
  const { initContainers, containers } = syncPod({ kafkactl: {} });
  const program = '/opt/kafkactl/kafkactl';
  expect(initContainers).toMatchObject([
    { image: 'docker.io/deviceinsight/kafkactl:v5.20.0', command: ['cp', '-f', '/usr/local/bin/kafkactl', program] },
  ]);
  expect(containers[0].env).toContainEqual({ name: 'KAFKACTL', value: program });
  expect(containers[0].volumeMounts).toContainEqual({ name: 'kafkactl', mountPath: '/opt/kafkactl', readOnly: true });
});

test.each([
  [{ kafkactl: {}, imageRegistry: 'mirror.example.com' }, 'mirror.example.com/deviceinsight/kafkactl:v5.20.0'],
  [{ kafkactl: { image: 'registry.example.com/kafkactl:5' } }, 'registry.example.com/kafkactl:5'],
])('%j selects the image', (props, image) => {
  expect(syncPod(props).initContainers[0].image).toBe(image);
});

test('an operator is refused, because it creates the topics', () => {
  expect(() => declare({ kafkactl: {} })).toThrow(/kafkactl.*operator creates the topics.*emove kafkactl/s);
  expect(() => declare({ kafkactl: {}, operator: CONFLUENT })).toThrow(/operator creates the topics/);
});
