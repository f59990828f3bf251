import { App, Chart, Size, Testing } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { DataStorage, KafkaCluster, KafkaVersion } from '../../../src';
import { requestedCpuMillis } from '../../../src/core/props/resources';

test.each([
  ['nothing', {}, 1000],
  ['a request', { cpuMillis: 300 }, 300],
  ['a limit above the default', { cpuLimitMillis: 2000 }, 1000],
  ['a limit below the default, which Kubernetes would refuse together with it', { cpuLimitMillis: 200 }, 200],
])('the requested CPU time if the program sets %s', (_, request, expected) => {
  expect(requestedCpuMillis(request, 1000)).toBe(expected);
});

test('a broker with only a low CPU limit gets an equal request, because Kubernetes refuses a higher one', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  const resources = { cpu: { limit: Cpu.millis(500) } };
  new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    resources,
  });
  const broker = Testing.synth(chart).find((o) => o.kind === 'StatefulSet' && o.metadata.name === 'events-broker');
  expect(broker.spec.template.spec.containers[0].resources).toMatchObject({
    requests: { cpu: '500m' },
    limits: { cpu: '500m' },
  });
});
