import { users } from './users';

/**
 * Checks the names in docs/reference/identity.md. With another value, an update would lose the volumes, the ring or the
 * clients of a running cluster.
 */
describe('these parts of a Cassandra cluster never change', () => {
  const { find, template, settings, environment, file } = users({}, (cluster, shop) =>
    cluster.addKeyspace('profiles').grantRead(shop),
  );

  test('the StatefulSet, its selector and its claims', () => {
    expect(find('StatefulSet', 'users-node').spec).toMatchObject({
      serviceName: 'users-node',
      selector: {
        matchLabels: {
          'app.kubernetes.io/name': 'cassandra',
          'app.kubernetes.io/instance': 'users',
          'app.kubernetes.io/component': 'node',
        },
      },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    });
    expect(template.spec.containers[0].volumeMounts).toContainEqual({ mountPath: '/var/lib/cassandra', name: 'data' });
  });

  test('the ring', () => {
    expect(settings).toMatchObject({
      cluster_name: 'users',
      num_tokens: 16,
      partitioner: 'org.apache.cassandra.dht.Murmur3Partitioner',
    });
    expect(environment).toMatchObject({ DATACENTER: 'dc1', RING: 'users-ring', ADMIN: 'admin' });
    expect(
      ['users', 'users-node-0'].map((name) => find('Service', name).spec.ports.map(({ port }: any) => port)),
    ).toEqual([[9042], [9042, 7000]]);
  });

  test('the Secrets and the roles', () => {
    expect(template.spec.volumes.flatMap(({ secret }: any) => secret?.secretName ?? [])).toEqual([
      'users-node-tls',
      'users-admin-password',
    ]);
    expect(JSON.parse(file('contents.json')).users).toEqual({ shop: ['profiles_reader'] });
  });
});
