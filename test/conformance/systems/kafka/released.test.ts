import { declare } from '../../../../conformance/systems/kafka/declaration';
import { releasedChange, releasedCluster, TAKEN_OVER } from '../../../../conformance/systems/kafka/released';
import { compareManifests } from '../../../../src/cli/check/compare';
import { ChangeClass } from '../../../../src/cli/check/risk/change-class';

test('the update of the released cluster restarts its pods, and does nothing worse', () => {
  const classes = new Set(compareManifests(releasedCluster(), declare(TAKEN_OVER)).map((finding) => finding.class));
  expect([...classes].sort()).toEqual([ChangeClass.IN_PLACE, ChangeClass.ROLLING_RESTART]);
});

test('the Jobs of the released change have other names than those of the released cluster', () => {
  const jobs = (objects: typeof releasedCluster) =>
    objects()
      .filter(({ kind }) => kind === 'Job')
      .map(({ metadata: { name } }) => name);
  expect(jobs(releasedChange)).toHaveLength(2);
  expect(jobs(releasedCluster)).not.toEqual(expect.arrayContaining(jobs(releasedChange)));
});

describe('until the released objects are deleted', () => {
  const before = releasedCluster(),
    now = declare(TAKEN_OVER);
  const kind = (objects: typeof before, name: string) => objects.filter((o) => o.kind === name);

  test('released pods find their files in the ConfigMaps that both declare', () => {
    for (const {
      metadata: { name },
      data,
    } of kind(before, 'ConfigMap')) {
      const today = kind(now, 'ConfigMap').find((o) => o.metadata.name === name);
      if (today) expect(Object.keys(today.data)).toEqual(expect.arrayContaining(Object.keys(data)));
    }
  });

  // The Jobs for topics and users in that release don't check whether they are superseded. Without pruning they would
  // continue, and undo later changes.
  test('the network policy of the brokers admits only those Jobs of the release that end by themselves', () => {
    const policy = kind(now, 'NetworkPolicy').find((o) => o.metadata.name === 'events-broker')!;
    const admitted = policy.spec.ingress
      .find(({ ports }: any) => ports[0].port === 9091)
      .from.map(({ podSelector }: any) => podSelector.matchLabels['app.kubernetes.io/component']);
    const jobs = kind(before, 'Job')
      .filter((o) => !o.metadata.name.includes('passwords'))
      .map((o) => o.metadata.labels!['app.kubernetes.io/component']);
    expect(jobs.length).toBeGreaterThan(3);
    expect(admitted).toContain('sync');
    expect(jobs.filter((job) => admitted.includes(job)).sort()).toEqual(['config', 'features', 'rebalance']);
  });

  // The API server refuses to evict a pod that two budgets select.
  test('each pod has one PodDisruptionBudget', () => {
    const budgets = new Map(
      [...kind(before, 'PodDisruptionBudget'), ...kind(now, 'PodDisruptionBudget')].map((o) => [
        o.metadata.name,
        o.spec.selector.matchLabels,
      ]),
    );
    for (const { spec } of kind(now, 'StatefulSet')) {
      const labels = spec.template.metadata.labels;
      const selecting = [...budgets].filter(([, selector]) =>
        Object.entries(selector).every(([key, value]) => labels[key] === value),
      );
      expect(selecting).toHaveLength(1);
    }
  });
});
