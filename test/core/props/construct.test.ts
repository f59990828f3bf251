import { App, Chart, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { Platform } from '../../../src';
import { collectWarnings, DECLARATIONS, KINDS, postgres } from '../platform/stack';

collectWarnings();

test.each(KINDS)('%s can be declared in Testing.chart()', (kind) => {
  const chart = Testing.chart();
  Platform.onPrem({ kubernetesVersion: '1.34', zones: ['za', 'zb', 'zc'] }).applyTo(chart);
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
