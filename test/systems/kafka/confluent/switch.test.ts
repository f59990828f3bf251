import { CONFLUENT, declare, variablesOf } from './declare';
import { KafkaClusterProps } from '../../../../src';
import { PlannedWorkload } from '../../../../src/render/planned-workload';
import { STRIMZI } from '../strimzi/declare';

type Declared = ReturnType<typeof declare>;

/** Runs one program on built-in objects, on Strimzi and on Confluent for Kubernetes. */
function onAll<T>(program: (declared: Declared) => T, props: Partial<KafkaClusterProps> = {}): T[] {
  return [undefined, STRIMZI, CONFLUENT].map((operator) => program(declare({ ...props, operator })));
}

function shop(declared: Declared) {
  const { cluster, workload } = declared;
  const orders = cluster.addTopic('Orders_v2', { partitions: 12, config: { 'retention.ms': '1000' } });
  const web = orders.grantProduce(workload('web'));
  orders.grantConsume(workload('billing'), { group: 'billing' });
  return { ...declared, web };
}

describe('one program has on built-in objects, Strimzi and Confluent', () => {
  test('the same topics in its manifests', () => {
    const [builtin, strimzi, confluent] = onAll(shop);
    const topic = ({ objects }: Declared) => objects().find(({ kind }) => kind === 'KafkaTopic').spec;
    expect(variablesOf(builtin.job()).TOPICS).toBe('Orders_v2 12 3 retention.ms=1000\n');
    expect(topic(strimzi)).toEqual({
      topicName: 'Orders_v2',
      partitions: 12,
      replicas: 3,
      config: { 'retention.ms': '1000' },
    });
    expect(topic(confluent)).toMatchObject({
      name: 'Orders_v2',
      partitionCount: 12,
      replicas: 3,
      configs: { 'retention.ms': '1000' },
    });
    expect(variablesOf(confluent.job()).TOPICS).toBeUndefined();
  });

  test('the same address, with a Service behind it', () => {
    const addresses = onAll((declared) => [
      declared.cluster.bootstrapServers(shop(declared).web),
      declared.object('Service', 'events').spec.ports[0].port,
    ]);
    expect(addresses).toEqual(Array(3).fill(['events.orders.svc:9092', 9092]));
  });

  test('the same grants', () => {
    const all = onAll(shop);
    const [builtin, strimzi, confluent] = all.map(({ cluster }) => cluster._plan.principals);
    expect(builtin!.map(({ name, rights }) => [name, rights.length])).toEqual([
      ['web', 1],
      ['billing', 2],
    ]);
    expect([strimzi, confluent]).toEqual([builtin, builtin]);
    expect(variablesOf(all[2].job()).ACLS).toBe(variablesOf(all[0].job()).ACLS);
  });

  test.each<[string, Partial<KafkaClusterProps>, (declared: Declared) => unknown]>([
    ['placement/equal-zones', { replicas: 4 }, () => {}],
    ['keepsAcknowledgedWrites', { config: { 'min.insync.replicas': '1' } }, () => {}],
    ['replicationFactor', {}, ({ cluster }) => cluster.addTopic('orders', { partitions: 1, replicationFactor: 1 })],
    ['declared twice', {}, ({ cluster }) => [1, 2].map((partitions) => cluster.addTopic('orders', { partitions }))],
  ])('the same error: %s', (words, props, program) => {
    const [builtin, ...others] = onAll((declared) => {
      try {
        program(declared);
        declared.objects();
      } catch (error) {
        return (error as Error).message;
      }
      return 'no error';
    }, props);
    expect(builtin).toContain(words);
    expect(others).toEqual([builtin, builtin]);
  });

  test('the same list of operations', () => {
    const [builtin, ...others] = onAll(({ cluster }) =>
      PlannedWorkload.findFor(cluster)!.mechanism.operations.map(({ name }) => name),
    );
    expect(others).toEqual([builtin, builtin]);
  });
});

test('clients on Confluent get the same objects as on built-in objects', () => {
  const [builtin, , confluent] = onAll((declared) =>
    shop(declared)
      .objects()
      .filter(({ metadata }) => /web|billing/.test(metadata.name)),
  );
  expect(builtin.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['Certificate', 'ConfigMap', 'Deployment', 'NetworkPolicy']),
  );
  expect(confluent).toEqual(builtin);
});
