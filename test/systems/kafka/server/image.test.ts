import { App, Chart, Size } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaVersion } from '../../../../src';

/** Returns the warnings of a cluster with the image. */
function declare(image: string): string {
  const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
    new KafkaCluster(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      image,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(1)),
    });
    return written.mock.calls.flat().join('');
  } finally {
    written.mockRestore();
  }
}

test.each([
  ['apache/kafka-native:4.3.1', 'without Java'],
  [`mirror.example.com:5000/apache/kafka-native@sha256:${'0'.repeat(64)}`, 'without Java'],
  ['bitnami/kafka:4.0.0', '/opt/bitnami/kafka'],
  ['docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10', '/opt/bitnami/kafka'],
  ['confluentinc/cp-kafka:8.1.0', '/usr/bin'],
  ['apache/kafka:3.9.0', 'contains Kafka 3.9.0'],
  ['apache/kafka:4.2.0', 'contains Kafka 4.2.0'],
])('%s is refused', (image, reason) => {
  expect(() => declare(image)).toThrow(
    new RegExp(`^shop/events: image: .*${reason}.*\n  fix: remove image\n  or:  use docker.io/apache/kafka:4.3.1`),
  );
});

test.each([
  'docker.io/apache/kafka:4.3.1',
  'apache/kafka:4.3.0',
  'apache/kafka:latest',
  'registry.example.com:5000/kafka:1.0.0',
])('%s is accepted', (image) => {
  expect(declare(image)).toBe('');
});
