import { CASSANDRA, CLOUDNATIVE_PG, clusterWith, KAFKA, POSTGRES, setContainer, statusOf, VALKEY } from './programs';
import { run } from '../../../src/cli/status/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { stored, warning } from '../cluster/installed';

function uninstallValkey(cluster: FakeCluster, ...keptKinds: string[]): FakeCluster {
  cluster.objects = cluster.objects.filter(
    ({ kind, metadata }) => !metadata.name.includes('sessions') || keptKinds.includes(kind),
  );
  return cluster;
}

test('leftovers are listed, and fail neither the other systems nor a drain', async () => {
  const cluster = uninstallValkey(clusterWith(POSTGRES, VALKEY), 'Job', 'PersistentVolumeClaim');
  expect(await cluster.run(run)).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(
      /^sessions +Valkey +leftovers +no workload, but PVC data-sessions-server-0, .* and 2 more\n.* job\/sessions-record-\S+ job\/sessions-users-/m,
    ),
  });
  const { entries, leftovers } = JSON.parse(await statusOf(cluster, '--json'));
  expect(entries.map(({ name }: { name: string }) => name)).toEqual(['db', 'web']);
  expect(leftovers).toMatchObject([{ name: 'sessions', namespace: 'shop', title: 'Valkey' }]);
  expect((await cluster.run(run, '--draining', 'b')).exitCode).toBe(0);
});

test.each([
  ['Job', ['sessions', '--wait', '10s']],
  ['PersistentVolumeClaim', []],
])('a leftover %s alone fails status %j', async (kind, words) => {
  expect(await uninstallValkey(clusterWith(VALKEY), kind).run(run, ...words)).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('found only leftovers of sessions'),
  });
});

test('a cluster that kubectl has pruned is gone, and the command for the rest spares its PVCs', async () => {
  const unpruned = ['Certificate', 'Issuer', 'NetworkPolicy', 'PodDisruptionBudget', 'Role', 'ServiceAccount'];
  const cluster = uninstallValkey(clusterWith(POSTGRES, VALKEY), ...unpruned, 'PersistentVolumeClaim');
  const { exitCode, out } = await cluster.run(run);
  const command = /^sessions .* leftovers .*\n +-> if it is meant to be gone, run (.*)/m.exec(out)![1];
  expect(exitCode).toBe(0);
  expect(new Set(command.match(/\S+(?=\/)/g))).toEqual(
    new Set(unpruned.map((kind) => kind.toLowerCase().replace(/certificate|issuer/, '$&.cert-manager.io'))),
  );
});

test.each([
  ['Kafka', KAFKA],
  ['Cassandra', CASSANDRA],
])('%s is gone after a prune too', async (_, program) => {
  const cluster = clusterWith(program);
  for (const kind of ['ConfigMap', 'CronJob', 'Job', 'Pod', 'Service', 'StatefulSet']) cluster.remove(kind);
  expect(await statusOf(cluster)).toMatch(/ leftovers .*\n +-> if it is meant to be gone, run .* networkpolicy\//);
});

describe.each([
  ['Cassandra', 'cassandra.datastax.com/cluster', 'k8ssandra.io/v1alpha1/K8ssandraCluster'],
  ['Kafka', 'strimzi.io/cluster', 'kafka.strimzi.io/v1/Kafka'],
  ['PostgreSQL', 'cnpg.io/cluster', 'postgresql.cnpg.io/v1/Cluster'],
])("a PVC of %s's operator", (title, label, resource) => {
  const metadata = { labels: { [label]: 'old' } };
  function withClaim(...others: KubeObject[]): FakeCluster {
    const cluster = clusterWith(VALKEY);
    cluster.objects.push(stored('v1/PersistentVolumeClaim', 'data-old-0', { metadata }), ...others);
    return cluster;
  }

  test('is a leftover after the deletion of its cluster', async () => {
    expect(await statusOf(withClaim())).toMatch(
      RegExp(`^old +${title} +leftovers +no workload, but PVC data-old-0$`, 'm'),
    );
    expect(await statusOf(withClaim(), 'old')).toContain('found only leftovers of old');
  });

  test.each([
    ['its resource', stored(resource, 'old', { spec: {} })],
    ['a pod', stored('v1/Pod', 'old-0', { metadata, spec: { containers: [] } })],
  ])('is none while %s exists', async (_, object) => {
    expect(await statusOf(withClaim(object))).not.toContain('leftovers');
  });
});

describe('after the deletion of a Cluster of CloudNativePG', () => {
  function keeping(...kinds: string[]): FakeCluster {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    const claim = stored('v1/PersistentVolumeClaim', 'db-1', { metadata: { labels: { 'cnpg.io/cluster': 'db' } } });
    cluster.objects = [claim, ...cluster.objects.filter(({ kind }) => ['Node', ...kinds].includes(kind))];
    return cluster;
  }

  test('its PVC is listed with the other leftovers', async () => {
    expect(await statusOf(keeping('Job'))).toMatch(/^db +PostgreSQL +leftovers +no workload, but PVC db-1\b.* Job /m);
  });

  test('it is down while objects show that it is meant to run', async () => {
    const out = await statusOf(keeping('Certificate', 'Issuer', 'NetworkPolicy', 'Role', 'ServiceAccount'));
    expect(out).toMatch(/^db +PostgreSQL +down .*\n +the Cluster .* does not exist/m);
    expect(out).not.toContain('leftovers');
  });
});

test('a cluster whose StatefulSet and Services were deleted is down', async () => {
  const cluster = uninstallValkey(clusterWith(VALKEY), 'NetworkPolicy', 'ServiceAccount', 'ConfigMap');
  expect(await statusOf(cluster)).toMatch(/^sessions +Valkey +down/m);
});

test('nothing is called a leftover while the workloads cannot be read', async () => {
  const cluster = uninstallValkey(clusterWith(VALKEY), 'Job');
  cluster.failures = [[/statefulsets$/, 'forbidden']];
  expect(await statusOf(cluster)).not.toContain('leftovers');
});

describe('a pod that waits for the Secret of a Job', () => {
  function reinstalled(): FakeCluster {
    const cluster = clusterWith(VALKEY);
    const pod = cluster.find('Pod', 'sessions-server-0');
    setContainer(pod, { waiting: { reason: 'ContainerCreating' } });
    cluster.objects.push(warning(pod, 'FailedMount', 'secret "sessions-admin-password" not found'));
    cluster.find('Job', 'sessions-users').status.completionTime = hoursAgo(2);
    cluster.remove('Secret', 'sessions-admin-password');
    return cluster;
  }
  const MEND =
    /that creates it has completed\n +-> run kubectl delete --context=test -n shop job sessions-users-\w+, and apply/;

  test('ends --wait with the command if that Job has completed', async () => {
    const cluster = reinstalled();
    cluster.afterPause = jest.fn();
    const { out } = await cluster.run(run, '--wait', '10m');
    expect(out).toMatch(MEND);
    expect(out.match(/sessions-admin-password/g)).toHaveLength(1);
    expect(cluster.afterPause).not.toHaveBeenCalled();
  });

  test('gets the command without the right to list Secrets, unless the Job has just completed', async () => {
    const cluster = reinstalled();
    cluster.failures = [[/get secrets/, 'forbidden']];
    expect(await statusOf(cluster)).toMatch(MEND);
    cluster.find('Job', 'sessions-users').status.completionTime = hoursAgo(0.01);
    expect(await statusOf(cluster)).not.toMatch(MEND);
  });

  test('is only starting if the Secret exists by now', async () => {
    const cluster = reinstalled();
    cluster.objects.push(stored('v1/Secret', 'sessions-admin-password'));
    expect(await statusOf(cluster)).toContain('sessions-server-0 is starting');
  });

  test('just waits while a newer Job runs', async () => {
    const cluster = reinstalled();
    const { metadata, spec } = cluster.find('Job', 'sessions-users');
    cluster.objects.unshift(
      stored('batch/v1/Job', 'sessions-users-0123456789', { metadata: { labels: metadata.labels }, spec }),
    );
    expect(await statusOf(cluster)).not.toMatch(MEND);
  });
});
