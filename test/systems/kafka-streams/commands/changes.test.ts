import { Duration, Size } from 'cdk8s';
import { Delivery, Failure, KafkaStreamsOptions, KafkaStreamsVersion, Source } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { synth, Totals } from '../declare';

/* The changes that docs/kafka-streams/README.md describes. */

/** Returns the worst class of a change, and what `check` says about the processor. */
function checked(from: Totals, to: Totals): { worst?: string; said: string } {
  const findings = compareManifests(synth(from).objects, synth(to).objects);
  return {
    worst: decideVerdict(findings, []).worst,
    said: JSON.stringify(findings.filter(({ object }) => object.name.startsWith('totals'))),
  };
}

const IMAGE = { image: 'registry.example.com/totals:2' };
const STATELESS = { stateStores: 0 };
const NO_FAILURE = { survives: Failure.NONE };
const REJOINS = 'the pods join as new members';
const version = (text: string): Totals => ({ options: { version: KafkaStreamsVersion.of(text) } });
const pods = (parallelism: number, options?: Partial<KafkaStreamsOptions>): Totals => ({
  props: { parallelism },
  options,
  partitions: 12,
});
const single = (parallelism: number, options?: Partial<KafkaStreamsOptions>): Totals => ({
  props: { parallelism, guarantees: NO_FAILURE },
  options,
});
const suspended = (totals: Totals = {}): Totals => ({ ...totals, props: { ...totals.props, suspended: true } });
const reading = (...topics: string[]): Totals => ({
  flows: (events) => ({ reads: topics.map((topic) => events.addTopic(topic, { partitions: 6 })) }),
});
const external = (servers: string): Totals => ({
  props: { reads: [Source.external('orders')], writes: [] },
  options: { config: { 'bootstrap.servers': servers } },
});

type Case = [string, Totals, Totals, string];
const expectClass = (worst: string) => (_: string, from: Totals, to: Totals, hint: string) =>
  expect(checked(from, to)).toEqual({ worst, said: expect.stringContaining(hint) });

test.each<Case>([
  ['a new image', {}, { options: IMAGE }, 'restart one after the other'],
  ['the previous image', { options: IMAGE }, {}, 'restart one after the other'],
  ['a setting', {}, { options: { sessionTimeout: Duration.minutes(3) } }, 'restart one after the other'],
  ['a newer version', version('3.9.1'), {}, ''],
  [
    'an older version with the same stores',
    version('4.2.0'),
    { options: { ...version('4.1.1').options, ...IMAGE } },
    '',
  ],
  ['another topologyVersion', {}, { options: { topologyVersion: '2' } }, REJOINS],
  ['a further source', reading('returns'), reading('returns', 'refunds'), REJOINS],
  ['more stores', {}, { options: { stateStores: 2 } }, REJOINS],
  ['more standby replicas', {}, { options: { standbyReplicas: 2 } }, REJOINS],
  ['a port', {}, { options: { http: { port: 8080 } } }, REJOINS],
  ['surviving a zone', {}, { props: { guarantees: { survives: Failure.ZONE } } }, REJOINS],
  ['exactly-once delivery', {}, { props: { guarantees: { delivery: Delivery.EXACTLY_ONCE } } }, ''],
  [
    'fewer threads in the same pods',
    pods(6, { threadsPerPod: 2 }),
    pods(3),
    'the tasks of the removed threads pause for 120 s',
  ],
  ['a pause', {}, suspended(), 'all its pods stop, and their volumes are kept'],
  ['the end of a pause', suspended(), {}, 'continue where they stopped'],
  [
    'the end of a pause with another image and more pods',
    suspended(pods(3)),
    pods(5, IMAGE),
    'continue where they stopped',
  ],
])('%s restarts the pods', (name, from, to, hint) => {
  const { worst, said } = checked(from, to);
  expect([name, worst]).toEqual([name, expect.stringMatching(/rolling restart|in place/)]);
  expect(said).toContain(hint);
});

test('a new image does not make the pods join as new members', () => {
  expect(checked({}, { options: IMAGE }).said).not.toContain(REJOINS);
});

test.each<Case>([
  ['more pods', pods(3), pods(5), 'members 3, 4 start empty'],
  ['more pods without stores, which changes their placement', pods(3, STATELESS), pods(8, STATELESS), 'start empty'],
  ['a second pod, which changes the settings of the first', single(1), single(2, { standbyReplicas: 1 }), REJOINS],
  [
    'one pod less',
    pods(4),
    pods(3),
    'deletes the PVC state-totals-worker-3. Other pods continue from their standby replicas',
  ],
  [
    'five pods less',
    pods(8),
    pods(3),
    'deletes the PVCs state-totals-worker-3 to state-totals-worker-7. Tasks that lose all their copies',
  ],
  [
    'fewer pods after a pause',
    suspended(pods(5)),
    pods(3),
    'delete the PVCs state-totals-worker-3 to state-totals-worker-4',
  ],
])('%s moves state', expectClass('data movement'));

test('fewer pods without stores only pause their tasks', () => {
  const { said } = checked(pods(4, STATELESS), pods(3, STATELESS));
  expect(said).toContain('the tasks of the removed pods pause for 120 s');
  expect(said).not.toContain('claim');
});

test.each<[string, Totals, Totals]>([
  ['the default application id, written out', {}, { options: { applicationId: 'totals' } }],
  ['more partitions for a program without stores', { options: STATELESS }, { options: STATELESS, partitions: 12 }],
  ['another port of an external cluster', external('kafka:9092'), external('kafka:9093')],
])('%s can be applied', (_, from, to) =>
  expect(decideVerdict(compareManifests(synth(from).objects, synth(to).objects), []).exitCode).toBe(0),
);

test.each<Case>([
  ['more pods with a new image', pods(3), pods(5, IMAGE), 'parallelism: 3 keeps the number of pods'],
  [
    'fewer pods with another setting',
    pods(5),
    pods(3, { config: { 'max.task.idle.ms': '1' } }),
    'parallelism: 5 keeps the number of pods',
  ],
  ['more threads in fewer pods', pods(6), pods(6, { threadsPerPod: 2 }), 'parallelism: 12 keeps the number of pods'],
  ['a second pod with a new image', single(1), single(2, IMAGE), 'Scale in a separate change'],
  ['more partitions', {}, { partitions: 12 }, 'Keep partitions: 6'],
  ['a version that can not open the stores', {}, version('4.2.0'), 'versions before 4.3'],
  [
    'a downgrade whose PVCs must be deleted',
    {},
    version('4.2.0'),
    'kubectl delete -n shop --wait=false pvc/state-totals-worker-N',
  ],
  [
    'another address of an external cluster',
    external('old:9092'),
    external('new:9092'),
    'If both are names of one cluster',
  ],
])('%s needs two steps', expectClass('needs two steps'));

test('the two steps that check names for scaling with other threads can be applied', () => {
  const steps = [pods(6), pods(12, { threadsPerPod: 2 }), pods(6, { threadsPerPod: 2 })];
  expect(steps.slice(1).map((step, at) => checked(steps[at], step).worst)).toEqual([
    'rolling restart',
    'data movement',
  ]);
});

test.each<Case>([
  ['a larger volume', {}, { options: { volume: { size: Size.gibibytes(20) } } }, 'enlarge each PVC first'],
  ['a first store', { options: STATELESS }, {}, 'delete statefulset -n shop totals-worker --cascade=orphan'],
])('%s is forbidden by Kubernetes', expectClass('forbidden by Kubernetes'));

test.each<Case>([
  ['another application id', {}, { options: { applicationId: 'sums' } }, "Write applicationId: 'totals'"],
  [
    'another construct id, also without volumes',
    { options: STATELESS },
    { options: STATELESS, id: 'sums' },
    "write processorName: 'totals'",
  ],
  ['another processorName', {}, { props: { processorName: 'sums' } }, "write processorName: 'totals'"],
  ['another cluster', {}, { clusterId: 'archive' }, 'its offsets and state stay in events.shop.svc'],
  [
    'another cluster during a pause',
    suspended(),
    suspended({ clusterId: 'archive' }),
    'its offsets and state stay in events.shop.svc',
  ],
  ['removing the last store', {}, { options: STATELESS }, 'pods can no longer find state-<pod>'],
])('%s loses state', expectClass('destroys data'));
