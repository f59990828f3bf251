import { clusterWith, entryOf, KAFKA, POSTGRES, VALKEY } from './programs';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';

/** Returns a cluster whose certificates are 1000 hours old, apart from that of its CA. */
function withCa(program: KubeObject[], name: string, hours: number, ageOfSecret: string): FakeCluster {
  const cluster = clusterWith(program);
  for (const { kind, status } of cluster.objects) {
    if (kind === 'Certificate') status.notBefore = hoursAgo(1000);
  }
  cluster.find('Certificate', `${name}-ca`).status.notBefore = hoursAgo(hours);
  cluster.find('Secret', `${name}-ca-tls`).age = ageOfSecret;
  return cluster;
}

test.each([
  ['events', KAFKA, 0.01, '36s'],
  ['db', POSTGRES, 3.5, '3h30m'],
  ['sessions', VALKEY, 20.9, '20h'],
  ['events', KAFKA, 263, '10d'],
])('%s is at risk with a new CA that has signed nothing yet (%#)', async (name, program, hours, age) => {
  expect(await entryOf(withCa(program, name, hours, age), name)).toMatchObject({
    state: 'at-risk',
    cause: { subjects: [`the CA ${name}-ca`], text: expect.stringContaining('was created again') },
  });
});

test('only the certificates of the former CA are named, until none is left', async () => {
  const cluster = withCa(KAFKA, 'events', 1, '60m');
  const reissue = (name: string) => (cluster.find('Certificate', name).status.notBefore = hoursAgo(1));
  reissue('events-admin');
  expect((await entryOf(cluster, 'events', '--all-namespaces')).cause).toMatchObject({
    text: 'was created again 60 min ago, and certificates of the former one remain: events-broker, events-controller',
    next:
      'run kubectl delete --context=test -n shop secret events-broker-tls events-controller-tls; ' +
      'see docs/tasks/credentials.md#the-ca-was-created-again',
  });
  ['events-broker', 'events-controller'].forEach(reissue);
  expect((await entryOf(cluster, 'events')).state).toBe('healthy');
});

test.each([
  ['renewed in its old Secret', 1, '9y'],
  ['restored from a backup', 2000, '5m'],
  ['renewed, and later restored from a backup', 100, '5m'],
  ['renewed in a Secret of unknown age', 0, '<unknown>'],
])('a CA that was %s is healthy', async (_, hours, age) => {
  expect((await entryOf(withCa(KAFKA, 'events', hours, age), 'events')).state).toBe('healthy');
});
