import { App, Chart, Size, Testing } from 'cdk8s';
import { CONFLUENT, declare } from './declare';
import { PVC_RISK } from './risk';
import { DataStorage, KafkaCluster, KafkaClusterProps, KafkaVersion, Platform } from '../../../../src';
import { STRIMZI } from '../strimzi/declare';

const SIZE = Size.gibibytes(10);
const DISPOSABLE = {
  storage: DataStorage.persistent(SIZE, { retain: false }),
  guarantees: { keepsAcknowledgedWrites: false },
};

function synthesize(props: Partial<KafkaClusterProps>): void {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(chart);
  new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(SIZE),
    operator: CONFLUENT,
    ...props,
  });
  Testing.synth(chart);
}

test.each([
  ['by default', {}],
  ['also without a guarantee for writes', { guarantees: { keepsAcknowledgedWrites: false } }],
])('retained storage is refused %s', (_, props) => {
  expect(() => synthesize(props)).toThrow(
    /can't retain PVCs.*built-in objects or Strimzi.*Rule.DATA_INTEGRITY.*limitedTo\("storage: retain"\)/s,
  );
});

test.each<[string, Partial<KafkaClusterProps>]>([
  ['the accepted risk', { acceptedRisks: [PVC_RISK] }],
  ['built-in objects', { operator: undefined }],
  ['Strimzi', { operator: STRIMZI }],
  ['storage that is not retained', DISPOSABLE],
])('nothing is refused with %s', (_, props) => {
  expect(() => synthesize(props)).not.toThrow();
});

test.each<[string, Partial<KafkaClusterProps>, string[]]>([
  ['delete no topic by default', {}, ['delete.topic.enable=false']],
  ['delete topics if config allows it', { config: { 'delete.topic.enable': 'true' } }, ['delete.topic.enable=true']],
  ["have Kafka's default without retain", DISPOSABLE, []],
])('the controllers and the brokers %s', (_, props, lines) => {
  const { controllers, brokers } = declare(props);
  for (const { spec } of [controllers(), brokers()]) {
    expect(spec.configOverrides.server.filter((line: string) => line.startsWith('delete.topic'))).toEqual(lines);
  }
});
