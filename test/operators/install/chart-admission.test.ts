import { App, Chart } from 'cdk8s';
import { parse } from 'yaml';
import { CloudNativePg, OperatorInstall, Platform, StrimziOperator, VendoredOperator } from '../../../src';
import { run } from '../../../src/cli/main';
import { broom, folderWith } from '../vendor/stand-ins';

function chartOn(platform: Platform): Chart {
  const chart = new Chart(new App(), 'operators', { namespace: 'operators' });
  platform.applyTo(chart);
  return chart;
}

function cloudNativePg(platform: Platform, install: OperatorInstall): any[] {
  const chart = chartOn(platform);
  new CloudNativePg(chart, 'cnpg', { version: '1.30.2', chartVersion: '0.29.0', install });
  return chart.toJson();
}

test('on OpenShift, Argo CD removes the ids of a chart with parameters', () => {
  const [{ spec }] = cloudNativePg(Platform.openShift({ kubernetesVersion: '1.34' }), OperatorInstall.argoCd());
  expect(spec.source.helm.parameters).toContainEqual({ name: 'containerSecurityContext.runAsUser', value: 'null' });
});

test('on OpenShift, Flux removes them with values from a ConfigMap', () => {
  const objects = cloudNativePg(Platform.openShift({ kubernetesVersion: '1.34' }), OperatorInstall.flux());
  const [source] = objects.find(({ kind }) => kind === 'HelmRelease').spec.valuesFrom;
  const { data } = objects.find(({ kind, metadata }) => kind === source.kind && metadata.name === source.name);
  expect(parse(data['values.yaml'])).toEqual({ containerSecurityContext: { runAsGroup: null, runAsUser: null } });
});

test('a chart without resources gets both limits', () => {
  const [{ spec }] = cloudNativePg(
    Platform.onPrem({ containerLimits: {}, kubernetesVersion: '1.34' }),
    OperatorInstall.argoCd(),
  );
  expect(spec.source.helm.parameters).toBeUndefined();
  expect(spec.source.helm.valuesObject.resources).toEqual({
    limits: { 'cpu': '1', 'ephemeral-storage': '1Gi' },
    requests: { 'cpu': '50m', 'ephemeral-storage': '1Gi' },
  });
});

test('a chart with its own CPU limit keeps it', () => {
  const chart = chartOn(Platform.onPrem({ containerLimits: {}, kubernetesVersion: '1.34' }));
  new StrimziOperator(chart, 'strimzi', { version: '1.2.0', install: OperatorInstall.argoCd() });
  expect(chart.toJson()[0].spec.source.helm.valuesObject.resources.limits).toEqual({ 'ephemeral-storage': '1Gi' });
});

test('a vendored release loses its ids, and all its containers get limits', async () => {
  const release = broom();
  const pod = release.find(({ kind }) => kind === 'Deployment').spec.template.spec;
  pod.securityContext = { fsGroup: 7, runAsNonRoot: true };
  pod.containers[0].securityContext = { runAsUser: 7, runAsGroup: 7 };
  const folder = folderWith({});
  await run(['vendor', 'broom@2.0.0', '--from', folderWith({ 'all.yaml': release }), '--to', folder]);
  const chart = chartOn(Platform.openShift({ containerLimits: {} }));
  new VendoredOperator(chart, 'broom', { operatorName: 'broom', version: '2.0.0', folder });
  const { securityContext, initContainers, containers } = chart.toJson().find(({ kind }) => kind === 'Deployment').spec
    .template.spec;
  expect([securityContext, containers[0].securityContext]).toEqual([{ runAsNonRoot: true }, undefined]);
  expect([...initContainers, ...containers].map(({ resources }) => resources.limits.cpu)).toEqual(['1', '1']);
});
