import { withKafka } from './with-kafka';
import { Delivery, FlinkApplication, FlinkVersion } from '../../../src';
import { withShadedClassNames } from '../../../src/core/flow/shaded';
import { jar } from '../../workloads/stream/declare';

const PROVIDER = 'org.apache.kafka.common.config.provider.DirectoryConfigProvider';
const python = FlinkApplication.python({
  version: FlinkVersion.V2_3_0,
  image: 'registry.example.com/fraud:1',
  script: '/opt/fraud.py',
});

test.each([
  ['in Python', python],
  ['in a jar', jar()],
])('a program %s gets its properties also with the class names of the SQL connector', (_, application) => {
  const guarantees = { delivery: Delivery.EXACTLY_ONCE };
  const objects = withKafka((orders, alerts) => ({ application, reads: [orders], writes: [alerts], guarantees }));
  const { data } = objects.find(
    ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === 'events-fraud-client',
  );
  for (const role of ['consumer', 'producer']) {
    expect(data[`${role}.properties`]).toContain(`class=${PROVIDER}\n`);
    expect(data[`${role}-shaded.properties`]).toBe(
      data[`${role}.properties`].replace(PROVIDER, `org.apache.flink.kafka.shaded.${PROVIDER}`),
    );
  }
});

test.each([
  ['of Kafka is renamed too', 'org.apache.kafka.Login required;', 'x.org.apache.kafka.Login required;'],
  ['of a cloud keeps its name', 'software.amazon.Login required;', 'software.amazon.Login required;'],
])('a login module %s', (_, written, expected) => {
  expect(withShadedClassNames({ 'sasl.jaas.config': written, 'sasl.mechanism': 'SCRAM-SHA-512' }, 'x')).toEqual({
    'sasl.jaas.config': expected,
    'sasl.mechanism': 'SCRAM-SHA-512',
  });
});
