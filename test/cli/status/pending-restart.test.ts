import { CLOUDNATIVE_PG, clusterWith, crash, entryOf, setContainer, statusOf } from './programs';
import { ValkeyCluster, ValkeyVersion } from '../../../src';
import { Fields } from '../../../src/core/manifests/value';
import { FakeCluster } from '../cluster/fake-cluster';
import { condition, manifestsOf } from '../cluster/installed';

/** Returns a cache whose pods have these revisions. That of the StatefulSet is `new`. */
function cacheWith(revisions: string[], holdRestarts = true): FakeCluster {
  const cluster = clusterWith(
    manifestsOf((chart) => new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, holdRestarts })),
  );
  cluster.find('StatefulSet', 'cache-server').status = { updateRevision: 'new' };
  revisions.forEach((revision, ordinal) => {
    cluster.find('Pod', `cache-server-${ordinal}`).metadata.labels['controller-revision-hash'] = revision;
  });
  return cluster;
}

test('held pods with a former template wait for a restart, and the cluster is healthy', async () => {
  const entry = await entryOf(cacheWith(['old', 'new', 'old']), 'cache');
  expect(entry).toMatchObject({ state: 'healthy', summary: expect.stringContaining('restart pending') });
  expect(entry.problems).toEqual([
    {
      state: 'healthy',
      subjects: ['cache-server-0', 'cache-server-2'],
      text: 'waits for a restart',
      next: 'write holdRestarts: false when the cluster may restart',
    },
  ]);
});

test('nothing is pending once all held pods were replaced, or during a rolling update', async () => {
  expect(await statusOf(cacheWith(['new', 'new', 'new']))).not.toContain('restart');
  expect(await statusOf(cacheWith(['old', 'old', 'new'], false))).not.toContain('restart pending');
});

test.each([
  ['Waiting for user action', 'healthy', 'waits for a restart'],
  ['Failing over', 'at-risk', 'is not ready: Failing over'],
])('a Cluster of CloudNativePG in the phase "%s" is %s', async (phase, state, text) => {
  const cluster = clusterWith(CLOUDNATIVE_PG);
  const before = await entryOf(cluster, 'db');
  Object.assign(cluster.find('Cluster', 'db').status, { phase, ...condition('Ready', 'False') });
  const { problems } = await entryOf(cluster, 'db');
  expect(
    problems.filter((problem: object) => !JSON.stringify(before.problems).includes(JSON.stringify(problem))),
  ).toEqual([expect.objectContaining({ state, text })]);
});

describe('a held pod that is not Ready', () => {
  const DELETE = 'run kubectl delete --context=test -n shop pod cache-server-0';

  function failing(revision: string, fail: (pod: Fields) => void = crash): FakeCluster {
    const cluster = cacheWith([revision, 'old', 'old']);
    cluster.find('StatefulSet', 'cache-server').status.currentRevision = 'old';
    fail(cluster.find('Pod', 'cache-server-0'));
    return cluster;
  }

  test('is said to have got the held change', async () => {
    expect(await statusOf(failing('new'))).toContain(
      `cache-server-0 has started with a held change\n      -> if that is the cause, revert it, apply, and ${DELETE}`,
    );
  });

  test('must be deleted after the revert, and does not wait with the others', async () => {
    const { cause, problems } = await entryOf(failing('reverted'), 'cache');
    expect(cause).toMatchObject({ subjects: ['cache-server-0'], next: DELETE });
    expect(problems.at(-1)).toMatchObject({ subjects: ['cache-server-1', 'cache-server-2'], state: 'healthy' });
  });

  test('has a full volume as its first cause', async () => {
    const cluster = failing('old');
    cluster.logs['cache-server-0'] = 'Write error: No space left on device';
    expect((await entryOf(cluster, 'cache')).cause.text).toContain('its volume is full');
  });

  test('is left alone while it recovers', async () => {
    const cluster = failing('old', (pod) => setContainer(pod, { running: {} }));
    expect(await statusOf(cluster)).toContain(`-> unless its log shows progress, ${DELETE}`);
  });
});
