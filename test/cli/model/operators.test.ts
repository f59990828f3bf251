import { reportOf, resource, systemOf, verdictsOf } from './manifests';
import { OPERATOR_CASES } from './operator-cases';
import { OPERATORS } from '../../../src/catalogue/systems';
import { groupKindOf } from '../../../src/core/manifests/kube-object';

test.each(OPERATOR_CASES)('%s: %s', (_, verdicts, objects) => {
  expect(verdictsOf(systemOf(...objects))).toBe(verdicts);
});

test('each kind of custom resource has a case', () => {
  expect([...new Set(OPERATOR_CASES.map(([, , [first]]) => groupKindOf(first)))].sort()).toEqual(
    OPERATORS.flatMap(({ kinds }) => kinds).sort(),
  );
});

test("a change names the operator's own field", () => {
  const { events } = systemOf(
    resource('postgresql.cnpg.io/v1/Cluster', 'db', {
      instances: 3,
      postgresql: { synchronous: { number: 1, failoverQuorum: true } },
    }),
  );
  expect(events['node-loss'].change).toBe('set affinity.podAntiAffinityType: required');
  expect(events['rolling-restart']).toMatchObject({
    change: 'set primaryUpdateMethod: switchover (needs CloudNativePG 1.15 or later)',
    fields: expect.arrayContaining([{ object: 'Cluster/db', path: 'spec.primaryUpdateMethod' }]),
  });
});

test('Kafka with ZooKeeper is two systems', () => {
  const storage = { type: 'persistent-claim' };
  const { systems } = reportOf(
    resource('kafka.strimzi.io/v1beta2/Kafka', 'db', {
      kafka: { replicas: 3, storage },
      zookeeper: { replicas: 3, storage },
    }),
  );
  expect(systems.map((system) => [system.name, verdictsOf(system)])).toEqual([
    ['db', 'pauses stops pauses pauses loses'],
    ['db-zookeeper', 'pauses stops serves serves serves'],
  ]);
});

test('Kafka without its node pools is unknown', () => {
  expect(systemOf(resource('kafka.strimzi.io/v1/Kafka', 'db', { kafka: {} })).events.drain).toMatchObject({
    verdict: 'unknown',
    change: 'add the manifests of all its members to the input',
  });
});
