import { argoCdHealthChecks } from '../../src/gitops/argo-cd-health';
import { KNOWN_HEALTH } from '../../src/gitops/known-health';

const key = 'resource.customizations.health.';
const checks = argoCdHealthChecks(KNOWN_HEALTH);

test.each([
  'kafka.strimzi.io_Kafka',
  'flink.apache.org_FlinkDeployment',
  'kueue.x-k8s.io_LocalQueue',
  'valkey.io_ValkeyCluster',
  'k8ssandra.io_K8ssandraCluster',
])('the health check of %s', (kind) => {
  expect(checks[`${key}${kind}`]).toMatchSnapshot();
});

test('kinds that Argo CD has a check for are omitted', () => {
  expect(checks[`${key}kafka.strimzi.io_KafkaUser`]).toBeUndefined();
  expect(checks[`${key}cert-manager.io_Certificate`]).toBeUndefined();
});

test('the check of Applications is always included', () => {
  expect(Object.keys(argoCdHealthChecks([]))).toEqual([`${key}argoproj.io_Application`]);
});
