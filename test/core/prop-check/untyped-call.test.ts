import { Chart, Testing } from 'cdk8s';
import { untyped } from './untyped';

// test/python/first_runs.py runs these calls in Python.
const { UntypedCall, ValkeyVersion } = untyped;
const scopeAndId = () => [new Chart(Testing.app(), 'apps', { namespace: 'apps' }), 'cache'];

test('a call that Python has refused gets the whole declaration, and names in snake case are no mistakes', () => {
  const props = { replicas: 3, cluster_name: 'sessions', pods: { priority_class: 'high' } };
  const error = UntypedCall.errorOf('ValkeyCluster', scopeAndId(), props);
  expect(error).toContain("pods: { priorityClass: 'high' }");
  expect(error).not.toContain('no such prop');
});

test('a factory is called by its name', () => {
  expect(UntypedCall.errorOf('ValkeyCluster', scopeAndId(), {}, 'development')).toContain('ValkeyCluster.development(');
});

test('a method and a struct name the prop that was meant', () => {
  expect(UntypedCall.errorOf('KafkaCluster', ['orders'], { partition: 12 }, 'addTopic')).toBe(
    'KafkaCluster.addTopic: partition: there is no such prop\n  fix: partitions: 12',
  );
  expect(UntypedCall.errorOf('PodOptions', [], { priority_clas: 'high' })).toContain("fix: priorityClass: 'high'");
});

test("Python's own error stays if the library has none, and the call creates nothing", () => {
  const [chart, id] = scopeAndId();
  expect(UntypedCall.errorOf('ValkeyCluster', [chart, id], { version: ValkeyVersion.V9, replicas: 3 })).toBeUndefined();
  expect((chart as Chart).node.children).toEqual([]);
  expect(UntypedCall.errorOf('ValkeyVersion', [], { text: '9.0.1' }, 'of')).toBeUndefined();
});
