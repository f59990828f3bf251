import { Failure, NodeSelectorRequirement } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { withNodeSelector } from '../../../../src/render/builtin/pods/node-affinity';
import { chartOn, Kind, KINDS, manifestsOf, training } from '../../../core/platform/stack';
import { declare } from '../../../systems/kafka/strimzi/declare';

const ZONE = 'topology.kubernetes.io/zone';
const CAPACITY = 'eks.amazonaws.com/capacityType';
const POOLS = { key: 'pool', operator: 'In', values: ['data', 'spare'] };

const manifests = (kind: Kind, ...nodeAffinity: NodeSelectorRequirement[]) =>
  manifestsOf(kind, {}, { pods: { nodeAffinity } });

/** Returns the expressions of each node selector term, at any depth. */
function termsIn(value: any): any[][] {
  if (typeof value !== 'object' || value === null) return [];
  return value.nodeSelectorTerms?.map((term: any) => term.matchExpressions) ?? Object.values(value).flatMap(termsIn);
}

describe.each(KINDS)('%s', (kind) => {
  test('has the node affinity wherever it has a node selector', () => {
    const pods = { nodeSelector: { 'by-selector': 'a' }, nodeAffinity: [{ key: 'by-affinity', operator: 'Exists' }] };
    const text = JSON.stringify(manifestsOf(kind, {}, { pods }));
    expect(text.match(/by-affinity/g)).toHaveLength(text.match(/by-selector/g)!.length);
  });

  test("has the platform's node affinity in each term, because a node must match only one", () => {
    const terms = termsIn(manifestsOf(kind, { steadyNodes: true, pods: { nodeAffinity: [POOLS] } }));
    expect(terms).not.toEqual([]);
    for (const term of terms) expect(term).toContainEqual(POOLS);
  });

  test('has the same manifests with an empty list', () => {
    expect(manifests(kind)).toEqual(manifestsOf(kind));
  });

  test("refuses the whole field of Kubernetes, and takes the error's example", () => {
    const pods: any = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: {} } };
    expect(() => manifestsOf(kind, {}, { pods })).toThrow("nodeAffinity: [{ key: '...', operator: '...' }]");
    expect(termsIn(manifests(kind, { key: 'pool', operator: 'In', values: ['data'] }))).not.toEqual([]);
  });
});

test('a node selector keeps all terms of an affinity', () => {
  const [a, b] = ['a', 'b'].map((key) => ({ key, operator: 'Exists' as const }));
  const nodeSelectorTerms = [{ matchExpressions: [a] }, { matchExpressions: [b] }];
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
  const pool = { ...POOLS, values: ['data'] };
  expect(termsIn(withNodeSelector(affinity, { pool: 'data' }))).toEqual([
    [a, pool],
    [b, pool],
  ]);
});

test.each([
  { key: 'pool', operator: 'in', values: ['a'] },
  { key: 'pool', operator: 'NotIn' },
  { key: 'pool', operator: 'Exists', values: ['a'] },
  { key: 'cores', operator: 'Gt', values: ['many'] },
  { key: 'cores', operator: 'Gt', values: [8 as any] },
  { key: 'a pool', operator: 'Exists' },
  { key: 'pool', operator: 'In', values: ['a,b'] },
])('%j is refused, because an operator would create no pods', (requirement) => {
  expect(() => manifests('strimzi', requirement)).toThrow('pods.nodeAffinity');
});

test("a construct's condition on a label replaces those of the platform", () => {
  const arch = { key: 'arch', operator: 'NotIn', values: ['arm64'] };
  const platform = {
    pods: { nodeSelector: { pool: 'general' }, nodeAffinity: [arch, { key: 'gpu', operator: 'DoesNotExist' }] },
  };
  const objects = manifestsOf('postgres', platform, { pods: { nodeSelector: { gpu: 'true' }, nodeAffinity: [POOLS] } });
  const { spec } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template;
  expect([spec.nodeSelector, termsIn(spec)]).toEqual([{ gpu: 'true' }, [[arch, POOLS]]]);
});

test("spot of a training wins over the platform's affinity, and contradicts its own", () => {
  const pods = { nodeAffinity: [{ key: CAPACITY, operator: 'NotIn', values: ['SPOT'] }] };
  const chart = chartOn({ pods });
  training(chart, 'train', {}, { spot: true });
  expect(termsIn(chart.toJson())).toEqual([]);
  expect(() => training(chartOn(), 'train', { pods }, { spot: true })).toThrow('would stay Pending');
});

test('an affinity for spot nodes is refused with steadyNodes', () => {
  const pods = { nodeAffinity: [{ key: CAPACITY, operator: 'In', values: ['SPOT'] }] };
  expect(() => manifestsOf('kafka', { steadyNodes: true }, { pods })).toThrow(/pods.nodeAffinity.*selects spot nodes/);
});

describe('an affinity on zones', () => {
  const zones = (operator: string, ...values: string[]) => ({
    pods: { nodeAffinity: [{ key: ZONE, operator, values }] },
  });

  test.each([zones('In', 'a', 'b'), zones('NotIn', 'c')])('must permit all zones for survives: ZONE', (props) => {
    expect(() => declare(props).objects()).toThrow('the node affinity excludes c');
    expect(() => declare({ ...props, guarantees: { survives: Failure.NODE } }).objects()).not.toThrow();
  });

  test('may name other zones too', () => {
    expect(() => declare(zones('In', 'a', 'b', 'c', 'd')).objects()).not.toThrow();
  });

  test('must permit one zone of the platform', () => {
    expect(() => declare(zones('In', 'd'))).toThrow("none of the platform's zones");
  });

  test.each(['postgres', 'cloudNativePg', 'strimzi', 'confluent'] as const)(
    'is reported by check if it may strand a volume of %s',
    (kind) => {
      const [all, fewer] = [manifests(kind), manifestsOf(kind, {}, zones('NotIn', 'eu-central-1c'))];
      const remedies = (was: any[], is: any[]) =>
        compareManifests(was, is)
          .map(({ remedy }) => remedy)
          .join();
      expect(remedies(all, fewer)).toContain("a disk can't leave its zone");
      expect(remedies(fewer, all)).not.toContain('its zone');
      expect(remedies(all, manifests(kind, POOLS))).not.toContain('its zone');
    },
  );
});

test("k8ssandra's racks keep their zones in the affinity, and check sees a restart", () => {
  const [before, after] = [manifests('k8ssandra'), manifests('k8ssandra', POOLS)];
  expect(JSON.stringify(after)).not.toContain('nodeAffinityLabels');
  expect(termsIn(after)).toContainEqual([POOLS, { key: ZONE, operator: 'In', values: ['eu-central-1a'] }]);
  expect(compareManifests(before, after).map(({ rule }) => rule)).not.toContain('change/unprepared');
});

test.each([
  ['kubernetes.io/hostname', 'where 2 of the 3 broker pods can be scheduled'],
  ['topology.ebs.csi.aws.com/zone', 'excludes c'],
])('an affinity on %s must leave room for all members', (key, problem) => {
  const permitting = (...values: string[]) => declare({ pods: { nodeAffinity: [{ key, operator: 'In', values }] } });
  expect(permitting('a', 'b').objects).toThrow(problem);
  expect(permitting('a', 'b', 'c').objects).not.toThrow();
});

test('a finding of the affinity does not hide one of the node selector', () => {
  const nodeAffinity = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['a', 'b'] }];
  const { objects } = declare({ pods: { nodeAffinity, nodeSelector: { [ZONE]: 'a' } } });
  expect(objects).toThrow('the node affinity permits only a, b');
  expect(objects).toThrow('the node selector keeps the broker pods in the zone a');
});
