import { PodOptions } from '../../../src/core/plan';
import { checkPodsProp } from '../../../src/core/props/pod';

test.each<[string, PodOptions, string]>([
  ['a label with a space', { labels: { 'a b': 'c' } }, "x/y: pods.labels: got 'a b', expected a key"],
  ['a label with a long value', { labels: { a: 'x'.repeat(64) } }, "pods.labels['a']: got 'xxx"],
  ['a label that ends in a hyphen', { labels: { 'example.com/a': 'x-' } }, "pods.labels['example.com/a']: got 'x-'"],
  ['an annotation without a name', { annotations: { 'example.com/': 'x' } }, "pods.annotations: got 'example.com/'"],
  ['a node selector with two slashes', { nodeSelector: { 'a/b/c': 'x' } }, "pods.nodeSelector: got 'a/b/c'"],
  ['a variable with an equals sign', { environment: { 'A=B': 'x' } }, "pods.environment: got 'A=B'"],
  [
    'an unknown effect',
    { tolerations: [{ key: 'a', effect: 'Evict' }] },
    "pods.tolerations: got 'Evict', expected one of NoSchedule, PreferNoSchedule, NoExecute",
  ],
  ['a Secret with capital letters', { imagePullSecrets: ['Pull'] }, "pods.imagePullSecrets: got 'Pull'"],
  ['an empty priority class', { priorityClass: '' }, "pods.priorityClass: got ''"],
])('%s is refused, because custom resources of operators may accept it', (_, pods, error) => {
  expect(() => checkPodsProp('x/y', pods)).toThrow(error);
});

test('values that Kubernetes accepts are accepted', () => {
  const pods: PodOptions = {
    labels: { 'a': '', 'example.com/A_b.c': 'x-1' },
    annotations: { 'example.com/note': 'any text\n' },
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    environment: { 'TZ': 'UTC', 'a.b': '' },
    tolerations: [{ effect: 'NoExecute' }, {}],
    imagePullSecrets: ['pull.secret'],
    priorityClass: 'system-node-critical',
  };
  expect(checkPodsProp('x/y', pods)).toBe(pods);
  expect(checkPodsProp('x/y', undefined)).toBeUndefined();
});
