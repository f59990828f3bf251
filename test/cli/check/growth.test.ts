import { object, ours, template } from './objects';
import { compareManifests } from '../../../src/cli/check/compare';

/** Returns a StatefulSet with a budget, and a ConfigMap that Helm keeps. */
function system(name: string, { replicas = 3, maxUnavailable = 1, image = 'store:1' } = {}): any[] {
  const labels = { team: 'shop', app: name };
  const selector = { matchLabels: labels };
  return [
    ours({
      name,
      spec: { replicas, selector, template: template({ containers: [{ name: 'store', image }] }, { labels }) },
    }),
    object('policy/v1', 'PodDisruptionBudget', name, { spec: { maxUnavailable, selector } }),
    object('v1', 'ConfigMap', name, { metadata: { name, annotations: { 'helm.sh/resource-policy': 'keep' } } }),
  ];
}

const exportedClaim = (set: string) =>
  object('v1', 'PersistentVolumeClaim', set, { metadata: { name: `data-${set}-0`, namespace: 'shop', uid: set } });

const topic = (name: string, partitions = 3) => [
  object('kafka.strimzi.io/v1', 'KafkaTopic', name, { spec: { partitions } }),
];

type Objects = (name: string) => any[];

/** Counts how often the comparison reads a field of an object. Unlike time, the count is equal on all machines. */
function reads(systems: number, before: Objects, after: Objects): number {
  let count = 0;
  const counted = (objects: Objects) =>
    Array.from({ length: systems }, (_, i) => objects(`store${i}`))
      .flat()
      .map(
        (one) =>
          new Proxy(one, {
            get: (target, key) => {
              count++;
              return target[key];
            },
          }),
      );
  compareManifests(counted(before), counted(after));
  return count;
}

test.each<[string, Objects, Objects]>([
  ['images change', system, (name) => system(name, { image: 'store:2' })],
  ['budgets change', system, (name) => system(name, { maxUnavailable: 2 })],
  ['replicas change', system, (name) => system(name, { replicas: 5 })],
  ['all objects are renamed', system, (name) => system(`new-${name}`)],
  ['topics of Strimzi change', topic, (name) => topic(name, 6)],
  ['topics of Strimzi are renamed', topic, (name) => topic(`new-${name}`)],
  ['the previous objects include claims from a cluster', (name) => [...system(name), exportedClaim(name)], system],
])('the work grows linearly with the number of objects if %s', (_, before, after) => {
  expect(reads(100, before, after) / reads(50, before, after)).toBeLessThan(2.1);
});
