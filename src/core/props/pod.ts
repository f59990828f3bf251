import { isObjectName } from './object-name';
import { refuse } from '../guarantees/message';
import { PodPlan } from '../plan';

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
const KEY = /^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const VALUE = /^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$/;
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/**
 * Checks the user's additions to pods as the API server would. Custom resources of operators accept any values, and then no pods are created.
 */
export function checkedPods(path: string, pods: PodPlan | undefined): PodPlan | undefined {
  const check = (what: string, got: unknown, right: boolean, expected: string) => {
    if (!right) refuse({ path, what, got: `'${got}'`, expected, change: 'use a valid value' });
  };
  const { labels = {}, annotations = {}, nodeSelector = {}, environment = {}, tolerations = [], imagePullSecrets = [], priorityClass } = pods ?? {};
  for (const [what, map] of [['pods.labels', labels], ['pods.nodeSelector', nodeSelector], ['pods.annotations', annotations]] as const) {
    for (const [key, value] of Object.entries(map)) {
      check(what, key, KEY.test(key), 'a key: an optional domain and a slash, then up to 63 letters, digits, and -_. between them');
      if (what !== 'pods.annotations') check(`${what}['${key}']`, value, VALUE.test(String(value)), 'up to 63 letters, digits, and -_. between them');
    }
  }
  for (const name of Object.keys(environment)) check('pods.environment', name, name !== '' && !name.includes('='), 'the name of a variable, without =');
  for (const { effect } of tolerations) check('pods.tolerations', effect, effect === undefined || EFFECTS.includes(effect), `one of ${EFFECTS.join(', ')}, or no effect for all of them`);
  for (const [what, name] of [...imagePullSecrets.map((secret) => ['pods.imagePullSecrets', secret] as const), ...priorityClass === undefined ? [] : [['pods.priorityClass', priorityClass] as const]]) {
    check(what, name, typeof name === 'string' && isObjectName(name), 'the name of an object: lower case letters, digits, hyphens and dots');
  }
  return pods;
}
