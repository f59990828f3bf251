import { ApiObject, App, Chart, Testing } from 'cdk8s';
import { ConfigMap, Deployment, Job } from 'cdk8s-plus-27';
import * as plus33 from 'cdk8s-plus-33';
import { Construct } from 'constructs';
import { PodSecurity, PostgresCluster, PostgresVersion } from '../../../src';
import type * as k8s from '../../../src/core/manifests/k8s';
import { podTemplatesIn } from '../../../src/core/manifests/pod-specs';

const image = 'registry.example.com/web:1';
const newChart = () => new Chart(new App(), 'shop', { namespace: 'shop' });
const podOf = (workload: Construct) => podTemplatesIn(ApiObject.of(workload).toJson())[0].pod.spec;

function cronJob(scope: Construct, id: string, spec: Partial<k8s.PodSpec> = {}): ApiObject {
  const template = { spec: { containers: [{ name: 'main', image }], ...spec } };
  return new ApiObject(scope, id, {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    spec: { jobTemplate: { spec: { template } } },
  });
}

/** Returns the names of the containers. */
function expectRestricted({ securityContext, initContainers = [], containers }: k8s.PodSpec): string[] {
  expect(securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
  const all = [...initContainers, ...containers];
  for (const container of all) {
    expect(container.securityContext).toMatchObject({
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    });
  }
  return all.map(({ name }) => name);
}

test('containers, init containers and those of a grant are restricted, also if they are added later', () => {
  const chart = newChart();
  const web = new Deployment(chart, 'web');
  PodSecurity.restrict(web);
  web.addContainer({ name: 'web', image });
  web.addInitContainer({ name: 'migrate', image });
  const db = PostgresCluster.development(chart, 'db', { version: PostgresVersion.V17 });
  db.addDatabase('orders').grantRead(web, { caBundle: { variable: 'SSL_CERT_FILE' } });
  expect(expectRestricted(podOf(web))).toEqual(expect.arrayContaining(['migrate', 'web', 'ca-bundle']));
});

test('one call takes several workloads, of any cdk8s-plus version or without it', () => {
  const chart = newChart();
  const workloads = [
    new Job(chart, 'job', { containers: [{ image }] }),
    new plus33.CronJob(chart, 'newer', { schedule: { expressionString: '0 1 * * *' }, containers: [{ image }] }),
    cronJob(chart, 'plain'),
  ];
  PodSecurity.restrict(...workloads);
  for (const workload of workloads) expectRestricted(podOf(workload));
});

test('all workloads of a construct such as Helm are restricted, and no others', () => {
  const chart = newChart();
  const release = new Construct(chart, 'release');
  const inside = [cronJob(release, 'first'), cronJob(release, 'second')];
  const outside = cronJob(chart, 'other');
  PodSecurity.restrict(release);
  for (const workload of inside) expectRestricted(podOf(workload));
  expect(podOf(outside).securityContext).toBeUndefined();
});

test('settings that the level allows stay', () => {
  const securityContext = { runAsUser: 7, seccompProfile: { type: 'Localhost', localhostProfile: 'own' } } as const;
  const containers = [{ name: 'main', securityContext: { capabilities: { add: ['NET_BIND_SERVICE'] } } }];
  const workload = cronJob(newChart(), 'proxy', { securityContext, containers });
  PodSecurity.restrict(workload);
  const pod = podOf(workload);
  expect(pod.securityContext).toMatchObject(securityContext);
  expect(pod.containers[0].securityContext!.capabilities).toEqual({ add: ['NET_BIND_SERVICE'], drop: ['ALL'] });
});

test.each<[k8s.SecurityContext, string]>([
  [{ runAsNonRoot: false }, 'runAsNonRoot: false'],
  [{ runAsUser: 0 }, 'runAsUser: 0'],
  [{ privileged: true, allowPrivilegeEscalation: true }, 'privileged: true and allowPrivilegeEscalation: true'],
  [{ seccompProfile: { type: 'Unconfined' } }, 'the seccomp profile Unconfined'],
  [{ capabilities: { add: ['NET_ADMIN'] } }, 'the capability NET_ADMIN'],
])('a container with %j is refused', (securityContext, setting) => {
  const chart = newChart();
  PodSecurity.restrict(cronJob(chart, 'tool', { containers: [{ name: 'main', securityContext }] }));
  expect(() => Testing.synth(chart)).toThrow(
    `shop/tool: PodSecurity.restrict: the container main has ${setting}, which`,
  );
});

test('a pod that runs as root is refused', () => {
  const chart = newChart();
  PodSecurity.restrict(cronJob(chart, 'tool', { securityContext: { runAsUser: 0 } }));
  expect(() => Testing.synth(chart)).toThrow('the pod has runAsUser: 0');
});

test.each<[string, (chart: Chart) => unknown[]]>([
  ['got nothing', () => []],
  ['got a text', () => ['web']],
  ['got a whole chart or app', (chart) => [chart]],
  ['got a whole chart or app', (chart) => [App.of(chart)]],
  ['got shop/settings, which has no pods', (chart) => [new ConfigMap(chart, 'settings')]],
  ['remove it from the call', (chart) => [PostgresCluster.development(chart, 'db', { version: PostgresVersion.V17 })]],
])('a call without a workload of the program is refused: %s', (text, workloads) => {
  expect(() => PodSecurity.restrict(...(workloads(newChart()) as Construct[]))).toThrow(new RegExp(text, 'i'));
});
