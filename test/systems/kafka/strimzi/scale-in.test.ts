import { compareManifests } from '../../../../src/cli/check/compare';
import { kafka, pool, REBALANCING } from '../../../cli/check/objects';

function cluster(replicas: number, maxSkew: number, minDomains?: number) {
  const topologySpreadConstraints = [
    { topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'DoNotSchedule', maxSkew, minDomains },
  ];
  return [kafka({}, REBALANCING), pool({ replicas, template: { pod: { topologySpreadConstraints } } })];
}

const rules = (before: any[], after: any[]) => compareManifests(before, after).map(({ rule }) => rule);

test.each([4, 6])(
  'the check stops a change from %i brokers to three that also lowers the limit of pods in a zone',
  (replicas) => {
    expect(rules(cluster(replicas, 2, 4), cluster(3, 1, 4))).toContain('change/scale-in-unknown');
  },
);

test.each([
  ['the constraint stays', cluster(6, 1, 3), cluster(3, 1, 3)],
  ['an even distribution replaces the limit', cluster(6, 2, 4), cluster(3, 1, 3)],
  ['maxSkew is not a limit', cluster(6, 2), cluster(3, 1)],
])('the check accepts fewer brokers if %s', (_, before, after) => {
  expect(rules(before, after)).not.toContain('change/scale-in-unknown');
});
