import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { ContainerResources, Cpu, Deployment } from 'cdk8s-plus-27';
import {
  Certificates,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  Platform,
  Risk,
  Rule,
} from '../../../src';

/**
 * Checks the messages for typical mistakes. Each message contains the construct's path, the given value, the expected
 * value and the smallest change that fixes the mistake.
 */
function declare(change: Partial<KafkaClusterProps> = {}, options: { id?: string; namespace?: string } = {}) {
  const chart = new Chart(new App(), 'shop', { namespace: 'namespace' in options ? options.namespace : 'orders' });
  const cluster = new KafkaCluster(chart, options.id ?? 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    ...change,
  });
  return { chart, cluster };
}

function complaint(act: () => unknown): string {
  try {
    act();
  } catch (error) {
    return (error as Error).message;
  }
  return 'nothing was refused';
}

describe('mistakes that the constructor or the called method refuses', () => {
  const memory = (resources: ContainerResources) => ({ resources });
  test.each<[string, () => unknown, string]>([
    [
      'a chart without a namespace',
      () => declare({}, { namespace: undefined }),
      "shop/events: namespace: got none, expected the chart's namespace",
    ],
    [
      'a fractional number of brokers',
      () => declare({ replicas: 2.5 }),
      'shop/events: replicas: got 2.5, expected a whole number of 1 or more\n  fix: replicas: 3',
    ],
    [
      'a cluster without brokers',
      () => declare({ replicas: 0 }),
      'shop/events: replicas: got 0, expected a whole number of 1 or more\n  fix: replicas: 3',
    ],
    [
      'a negative number of brokers',
      () => declare({ replicas: -1 }),
      'got -1, expected a whole number of 1 or more\n  fix: replicas: 3',
    ],
    [
      'an empty volume',
      () => declare({ storage: DataStorage.persistent(Size.kibibytes(0)) }),
      'shop/events: storage: got 0 bytes, expected 1 MiB or more',
    ],
    [
      'ephemeral storage for controllers',
      () => declare({ controllerStorage: DataStorage.ephemeral(Size.gibibytes(1)) }),
      "controllerStorage: controllers can't use ephemeral storage",
    ],
    [
      'ephemeral storage for combined members',
      () => declare({ combined: true, storage: DataStorage.ephemeral(Size.gibibytes(1)) }),
      "shop/events: storage: controllers can't use ephemeral storage",
    ],
    [
      'a cluster without controllers',
      () => declare({ controllers: 0 }),
      'shop/events: controllers: got 0, expected a whole number of 1 or more',
    ],
    [
      'a cluster with more brokers than node IDs',
      () => declare({ replicas: 1001 }),
      'shop/events: replicas: got 1001, expected at most 1000 brokers',
    ],
    ['an unsupported old version of Kafka', () => KafkaVersion.of('4.1.2'), "got '4.1.2', expected 4.2.0 or later"],
    ['a version without its patch number', () => KafkaVersion.of('4.3'), "got '4.3', expected major.minor.patch"],
    [
      'a metadata version that does not exist yet',
      () => declare({ metadataVersion: '4.4' }),
      "shop/events: metadataVersion: got '4.4', expected 3.9, the oldest version with which controllers can join automatically, or 4.0 to 4.3",
    ],
    [
      'a metadata version with a patch number',
      () => declare({ metadataVersion: '4.3.1' }),
      "metadataVersion: got '4.3.1', expected major.minor",
    ],
    [
      'a metadata version with a leading zero',
      () => declare({ metadataVersion: '4.03' }),
      "metadataVersion: got '4.03', expected major.minor",
    ],
    [
      'a name with capital letters',
      () => declare({}, { id: 'Events' }),
      "clusterName: got 'Events', expected lower case letters",
    ],
    ['a name that begins with a digit', () => declare({}, { id: '1events' }), "fix: clusterName: 'events'"],
    ['a name that is too long for its StatefulSet', () => declare({}, { id: 'e'.repeat(50) }), 'expected at most 52'],
    [
      'a memory limit that is too small for the JVM',
      () => declare(memory({ memory: { limit: Size.mebibytes(128) } })),
      'shop/events: resources.memory: got 128 MiB, expected at least 768 MiB',
    ],
    [
      'a memory request above the limit',
      () => declare(memory({ memory: { request: Size.gibibytes(3), limit: Size.gibibytes(2) } })),
      'got request 3072 MiB and limit 2048 MiB',
    ],
    [
      'a CPU limit below the request',
      () => declare(memory({ cpu: { request: Cpu.units(2), limit: Cpu.units(1) } })),
      'got limit 1000m below request 2000m',
    ],
    [
      'a listener address in the settings',
      () => declare({ config: { 'advertised.listeners': 'X://y:1' } }),
      "config['advertised.listeners']: settings that start with 'advertised.' can't be set",
    ],
    [
      'a cluster ID in the wrong format',
      () => declare({ clusterId: 'events' }),
      "clusterId: got 'events', expected 22 characters of URL-safe base64",
    ],
    ['a zone that is listed twice', () => Platform.onPrem({ zones: ['a', 'b', 'a'] }), 'zones'],
    ['a risk without a reason', () => Risk.accept(Rule.STORAGE_DURABLE, ''), 'expected at least 10 characters'],
    [
      'a certificate Secret that is missing',
      () => declare({ certificates: Certificates.secrets({ broker: 'b' }) }).chart.toJson(),
      "also Secrets for 'controller', 'admin'",
    ],
    [
      'a topic without partitions',
      () => declare().cluster.addTopic('orders', { partitions: 0 }),
      "addTopic('orders').partitions: got 0",
    ],
    [
      'a topic with more replicas than brokers',
      () => declare().cluster.addTopic('orders', { partitions: 1, replicationFactor: 4 }),
      'expected a whole number from 1 to 3, the number of brokers',
    ],
    [
      'a topic name with a space',
      () => declare().cluster.addTopic('my orders', { partitions: 1 }),
      "got the name 'my orders'",
    ],
    [
      'a topic name with a line break (escaped in the message)',
      () => declare().cluster.addTopic('a\nb', { partitions: 1 }),
      "addTopic('a\\nb'): got the name 'a\\nb'",
    ],
    [
      "a topic name that is reserved for Kafka's internal topics",
      () => declare().cluster.addTopic('__orders', { partitions: 1 }),
      "names that start with '__' are reserved",
    ],
    [
      'a topic that is added twice',
      () => {
        const { cluster } = declare();
        cluster.addTopic('a', { partitions: 1 });
        cluster.addTopic('a', { partitions: 1 });
      },
      'the topic is declared twice',
    ],
    [
      'a user with the name of a component',
      () => declare().cluster.addUser('broker'),
      'expected a name other than broker, controller, admin, ca',
    ],
    [
      'a user name with capital letters',
      () => declare().cluster.addUser('Shop'),
      "addUser('Shop'): got the name 'Shop'",
    ],
    [
      'a user of a plaintext cluster',
      () => declare({ plaintext: true }).cluster.addUser('shop'),
      'a user needs client authentication, which plaintext: true disables',
    ],
    [
      'a grant to a workload without containers',
      () => {
        const { chart, cluster } = declare();
        cluster.addTopic('orders', { partitions: 1 }).grantProduce(new Deployment(chart, 'shop'));
      },
      'fix: call addContainer() before the grant',
    ],
    [
      'a grant to a workload of another namespace',
      () => {
        const { chart, cluster } = declare();
        const other = new Chart(chart, 'other', { namespace: 'elsewhere' });
        cluster
          .addTopic('orders', { partitions: 1 })
          .grantProduce(new Deployment(other, 'shop', { containers: [{ image: 'x' }] }));
      },
      'got a workload in the namespace elsewhere, expected orders',
    ],
    [
      'a topic name that differs from another one only in a dot and an underscore',
      () => {
        const { cluster } = declare();
        cluster.addTopic('a.b', { partitions: 1 });
        cluster.addTopic('a_b', { partitions: 1 });
      },
      "Kafka rejects this name, because it differs from 'a.b' only in dots and underscores",
    ],
    [
      "a grant to another cluster's user",
      () => {
        const { chart, cluster } = declare();
        const other = new KafkaCluster(chart, 'other', {
          version: KafkaVersion.V4_3_1,
          replicas: 3,
          storage: DataStorage.persistent(Size.gibibytes(1)),
        });
        const user = other.addUser('web');
        cluster
          .addTopic('orders', { partitions: 1 })
          .grantProduce(new Deployment(chart, 'web', { containers: [{ image: 'x' }] }), { user });
      },
      "got the user 'web' of another cluster",
    ],
    [
      'a second workload with the same ID',
      () => {
        const { chart, cluster } = declare();
        const orders = cluster.addTopic('orders', { partitions: 1 });
        for (const team of ['a', 'b']) {
          orders.grantProduce(
            new Deployment(new Chart(chart, team, { namespace: 'orders' }), 'web', { containers: [{ image: 'x' }] }),
          );
        }
      },
      "grant(shop/b/web): got the user 'web' for it, which shop/a/web already uses",
    ],
    [
      'revoking a declared user',
      () => {
        const { cluster } = declare();
        cluster.revoke(cluster.addUser('web').principal);
      },
      'is still declared',
    ],
    [
      'a number of controllers together with combined members',
      () => declare({ combined: true, controllers: 3 }),
      'controllers: with combined: true the brokers are the controllers',
    ],
    [
      'a platform that is applied after the cluster was created',
      () => {
        const { chart } = declare();
        Platform.onPrem().applyTo(chart);
      },
      'got a platform that is applied after shop/events was created',
    ],
    [
      'an image registry with a URL scheme',
      () => declare({ imageRegistry: 'https://registry.example.com/' }),
      "imageRegistry: got 'https://registry.example.com/', expected a host",
    ],
    [
      'a storage class with an invalid name',
      () => DataStorage.persistent(Size.gibibytes(1), { storageClass: 'My Class' }),
      "storageClass: got 'My Class'",
    ],
    [
      'a workload whose ID is not a valid user name',
      () => {
        const { chart, cluster } = declare();
        cluster
          .addTopic('orders', { partitions: 1 })
          .grantProduce(new Deployment(chart, 'Web_App', { containers: [{ image: 'x' }] }));
      },
      "grant(shop/Web_App): got a workload whose ID is used as the user name 'web_app', expected lower-case letters, digits and hyphens, at most 63\n  fix: { user: cluster.addUser('web-app') }",
    ],
    [
      'a memory limit of controllers that is too small',
      () => declare({ controllerResources: { memory: { limit: Size.mebibytes(300) } } }),
      'controllerResources.memory: got 300 MiB',
    ],
    [
      'a consumer without a group',
      () => {
        const { chart, cluster } = declare();
        cluster
          .addTopic('orders', { partitions: 1 })
          .grantConsume(new Deployment(chart, 'shop', { containers: [{ image: 'x' }] }), { group: '' });
      },
      "grantConsume('orders').group",
    ],
  ])('%s is refused', (_, act, expected) => {
    expect(complaint(act)).toContain(expected);
  });
});

describe('configurations that break a guarantee', () => {
  const zones = Platform.onPrem({ zones: ['a', 'b', 'c'] });
  test.each<[string, Partial<KafkaClusterProps>, string]>([
    ['a cluster of two brokers that must survive the loss of a node', { replicas: 2 }, 'replication/'],
    ['an even number of controllers', { controllers: 2 }, 'quorum/'],
    ['a single controller', { controllers: 1 }, 'availability/single-point'],
    [
      'a cluster in two zones that must survive the loss of a zone',
      { guarantees: { survives: Failure.ZONE }, platform: Platform.onPrem({ zones: ['a', 'b'] }) },
      'zone',
    ],
    [
      'a cluster without known zones that must survive the loss of a zone',
      { guarantees: { survives: Failure.ZONE } },
      'zone',
    ],
    [
      'a cluster of four brokers in three zones',
      { replicas: 4, guarantees: { survives: Failure.ZONE }, platform: zones },
      'placement/equal-zones',
    ],
    ['a quorum of combined members', { combined: true }, 'quorum/dedicated'],
    ['ephemeral storage of brokers', { storage: DataStorage.ephemeral(Size.gibibytes(10)) }, 'storage/durable'],
    [
      'storage whose PVCs are deleted with the cluster',
      { storage: DataStorage.persistent(Size.gibibytes(10), { retain: false }) },
      'storage/durable',
    ],
    [
      'a setting that allows unclean elections',
      { config: { 'unclean.leader.election.enable': 'true' } },
      "config['unclean.leader.election.enable']",
    ],
    ['a minimum of one in-sync replica', { config: { 'min.insync.replicas': '1' } }, "config['min.insync.replicas']"],
    [
      'a minimum of in-sync replicas that includes all of them',
      { config: { 'min.insync.replicas': '3' } },
      "config['min.insync.replicas']",
    ],
    [
      'a replication factor of two',
      { config: { 'default.replication.factor': '2' } },
      "config['default.replication.factor']",
    ],
    ['a heap that leaves no memory for the page cache', { heap: Size.gibibytes(3) }, 'memory/heap'],
    ['a plaintext cluster', { plaintext: true }, 'security/encrypted'],
    [
      'a recovery point, which Kafka clusters do not offer,',
      { guarantees: { recoveryPoint: Duration.minutes(5) } },
      'recovery/provided',
    ],
    [
      'an accepted risk with an unknown rule',
      { acceptedRisks: [Risk.accept(Rule.of('storage/durabel'), 'the data is made again')] },
      'storage/durabel',
    ],
  ])('%s is refused at synthesis', (_, change, expected) => {
    const message = complaint(() => Testing.synth(declare(change).chart));
    expect(message).toContain(expected);
    expect(message).toMatch(/^shop\/events: .+\n {2}fix: \S/);
    expect(message).not.toContain('undefined');
  });

  test('a container that is added after the grant is refused', () => {
    const { chart, cluster } = declare();
    const web = new Deployment(chart, 'web', { containers: [{ image: 'x' }] });
    cluster.addTopic('orders', { partitions: 1 }).grantProduce(web);
    web.addContainer({ name: 'late', image: 'x' });
    expect(complaint(() => Testing.synth(chart))).toContain(
      'grant(shop/web): got 2 containers, but only 1 at the time of the grant',
    );
  });

  test('a lowered guarantee needs no accepted risk', () => {
    expect(
      complaint(() =>
        Testing.synth(
          declare({ replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } }).chart,
        ),
      ),
    ).toBe('nothing was refused');
  });

  test('two clusters with the same name in one namespace are refused', () => {
    const app = new App();
    for (const id of ['a', 'b']) {
      new KafkaCluster(new Chart(app, id, { namespace: 'orders' }), 'events', {
        version: KafkaVersion.V4_3_1,
        replicas: 3,
        storage: DataStorage.persistent(Size.gibibytes(10)),
      });
    }
    expect(complaint(() => app.synth())).toBe(
      "b/events: name: got clusterName 'events' in orders, which a/events already has, expected a unique name, because the names of all objects begin with it\n  fix: give one of them another clusterName\n  or:  its chart another namespace",
    );
  });
});
