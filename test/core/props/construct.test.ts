import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment, Secret } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import * as d from '../../../src';
import { cacheController, cacheOperator, cacheResource } from '../../operators/own/cache';
import { collectWarnings, DECLARATIONS, KINDS, postgres } from '../platform/stack';

collectWarnings();

test.each(KINDS)('%s can be declared in Testing.chart()', (kind) => {
  const chart = Testing.chart();
  d.Platform.onPrem({ kubernetesVersion: '1.34', zones: ['za', 'zb', 'zc'] }).applyTo(chart);
  DECLARATIONS[kind](chart, {});
  expect(
    new Set(
      Testing.synth(chart)
        .map(({ metadata }) => metadata.namespace)
        .filter(Boolean),
    ),
  ).toEqual(new Set(['default']));
});

test('a workload in Testing.chart() takes a grant', () => {
  const chart = Testing.chart();
  postgres(chart, {})
    .addDatabase('orders')
    .grantReadWrite(new Deployment(chart, 'web', { containers: [{ image: 'web:1' }] }));
  const { spec } = Testing.synth(chart).find(({ kind }) => kind === 'Deployment');
  expect(spec.template.spec.containers[0].env).toContainEqual({
    name: 'PGHOST',
    value: expect.stringContaining('.default.svc'),
  });
});

test("other charts need a namespace, also in a test, because the program's real synthesis would fail", () => {
  for (const chart of [new Chart(Testing.app(), 'shop'), new Chart(new App(), 'test')]) {
    expect(() => postgres(chart, {})).toThrow('namespace: got none');
  }
});

describe.each(['Default', 'Resource'])('the child ID %s', (id) => {
  const job = { run: 'r1', image: 'a.io/job:1' };
  const kafka = (scope: Construct, name: string, props = {}) =>
    d.KafkaCluster.development(scope, name, { version: d.KafkaVersion.V4_3_1, ...props });

  test.each<[string, (scope: Construct, props: object) => unknown]>([
    ['clusterName', (scope, props) => kafka(scope, id, props)],
    [
      'clusterName',
      (scope, props) =>
        d.ValkeyCluster.existing(scope, id, {
          host: 'a.io',
          ca: d.ServerCa.publicRoots(),
          login: { secret: Secret.fromSecretName(scope, 'login', 'login') },
          ...props,
        }),
    ],
    [
      'connectName',
      (scope, props) => new d.KafkaConnect(scope, id, { kafka: kafka(scope, 'events'), replicas: 1, ...props }),
    ],
    [
      'processorName',
      (scope, props) =>
        new d.StreamProcessor(scope, id, {
          application: d.FlinkApplication.jar({
            version: d.FlinkVersion.V2_3_0,
            image: job.image,
            jar: 'local:///a.jar',
          }),
          parallelism: 1,
          guarantees: { survives: d.Failure.NONE },
          ...props,
        }),
    ],
    [
      'jobName',
      (scope, props) =>
        new d.BatchJob(scope, id, {
          application: d.SparkApplication.python({
            version: d.SparkVersion.V4_3_0,
            image: job.image,
            file: 'local:///a.py',
          }),
          executors: 1,
          run: job.run,
          ...props,
        }),
    ],
    [
      'jobName',
      (scope, props) =>
        new d.TrainingJob(scope, id, {
          ...job,
          command: ['train'],
          resources: { memory: { limit: Size.gibibytes(1) } },
          ...props,
        }),
    ],
    [
      'operatorName',
      (scope, props) =>
        new d.Operator(scope, id, {
          group: 'cache.example.com',
          resources: [cacheResource()],
          controller: cacheController(),
          ...props,
        }),
    ],
    [
      'objectName',
      (scope, props) =>
        cacheOperator()
          .resource('Cache')
          .create(scope, id, { spec: { version: '7.2' }, ...props }),
    ],
    ['className', (scope, props) => new d.AzureDiskClass(scope, id, props)],
  ])("leads to %s with the wrapper's name (%#)", (prop, declare) => {
    const wrapper = () => {
      const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
      d.Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(chart);
      return new Construct(new Construct(chart, 'OrderData'), 'Default');
    };
    expect(() => declare(wrapper(), {})).toThrow(`fix: ${prop}: 'order-data'`);
    const scope = wrapper();
    declare(scope, { [prop]: 'order-data' });
    expect(JSON.stringify(Chart.of(scope).toJson())).toContain('"name":"order-data');
  });
});
