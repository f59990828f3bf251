import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { declare, findings, jar } from './declare';
import {
  ClaimAccess,
  Delivery,
  Failure,
  FlinkOperator,
  FlinkVersion,
  Risk,
  Rule,
  SharedVolume,
  SparkApplication,
  SparkVersion,
  StreamProcessorProps,
} from '../../../src';
import { podTemplatesIn } from '../../../src/core/manifests/pod-specs';
import { warningsOf } from '../../warnings';

const SMALLEST = { parallelism: 1, guarantees: { survives: Failure.NONE } };
const ON_DISK = { ...SMALLEST, state: SharedVolume.create(Size.gibibytes(1), { access: ClaimAccess.ONE_NODE }) };

/** Returns the pod affinity of each pod template, and expects no warning about an accepted risk. */
function affinities(props: Partial<StreamProcessorProps>): unknown[] {
  let objects: unknown[] = [];
  expect(warningsOf(() => (objects = Testing.synth(declare(props).chart))).join()).not.toContain('acceptedRisks');
  return podTemplatesIn(objects).map(({ pod }) => pod.spec.affinity?.podAffinity);
}

function together(system: string, components: string[]) {
  const labelSelector = {
    matchLabels: { 'app.kubernetes.io/name': system, 'app.kubernetes.io/instance': 'fraud' },
    matchExpressions: [{ key: 'app.kubernetes.io/component', operator: 'In', values: components }],
  };
  return { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'kubernetes.io/hostname' }] };
}

describe('a processor that survives no failure, with its state on a volume for one node', () => {
  test.each<[string, Partial<StreamProcessorProps>]>([
    ['one worker', {}],
    ['several workers', { parallelism: 4 }],
    ['a suspended job', { suspended: true }],
    [
      'the operator',
      {
        application: jar({ version: FlinkVersion.of('2.2.0') }),
        operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }),
      },
    ],
  ])('keeps the pods of Flink together: %s', (_, props) => {
    const expected = together('flink', ['leader', 'worker']);
    expect(affinities({ ...ON_DISK, ...props })).toEqual([expected, expected]);
  });

  test("keeps Spark's driver and the executors that it creates together", () => {
    const application = SparkApplication.python({
      version: SparkVersion.V4_3_0,
      image: 'sums:1',
      file: 'local:///app/sums.py',
    });
    const [{ pod: driver }] = podTemplatesIn(Testing.synth(declare({ ...ON_DISK, application }).chart));
    expect(driver.spec.affinity?.podAffinity).toEqual(together('spark', ['driver', 'executor']));
    expect(driver.spec.containers[0].env!.map(({ value }) => value).join()).toContain('podAffinity');
  });

  const AFFINITY = '/spec/template/spec/affinity';
  const TERM = `${AFFINITY}/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/0`;
  const synthesizeWith = (patch: JsonPatch) => {
    const { chart } = declare(ON_DISK);
    const isWorker = (object: ApiObject) => object.kind === 'Deployment' && object.name.endsWith('worker');
    chart.node.findAll().filter(ApiObject.isApiObject).find(isWorker)!.addJsonPatch(patch);
    return Testing.synth(chart);
  };

  test.each([
    ['removes the affinity', JsonPatch.remove(AFFINITY)],
    ['replaces it by one for nodes', JsonPatch.add(AFFINITY, { nodeAffinity: {} })],
    ['widens it to a zone', JsonPatch.replace(`${TERM}/topologyKey`, 'topology.kubernetes.io/zone')],
    ['selects other pods', JsonPatch.replace(`${TERM}/labelSelector`, { matchLabels: { app: 'cache' } })],
  ])('is refused a patch that %s', (_, patch) => {
    expect(() => synthesizeWith(patch)).toThrow(/no pod affinity keeps its 2 pods on one node.*\[storage\/shared\]/s);
  });

  test('may have a patch that keeps the affinity', () => {
    expect(() => synthesizeWith(JsonPatch.add(`${AFFINITY}/nodeAffinity`, {}))).not.toThrow();
  });

  test('has no affinity if the program accepts the risk, so that the Job of its leader stays the same', () => {
    const acceptedRisks = [Risk.accept(Rule.STORAGE_SHARED, 'development has one node')];
    expect(affinities({ ...ON_DISK, acceptedRisks })).toEqual([undefined, undefined]);
  });
});

test('a volume for many nodes needs no affinity', () => {
  expect(affinities({ ...SMALLEST, state: SharedVolume.create(Size.gibibytes(1)) })).toEqual([undefined, undefined]);
});

test('a processor that must survive the loss of a node is refused a volume for one node', () => {
  expect(findings({ ...ON_DISK, guarantees: {} }).join()).toContain('storage/shared');
});

describe('a processor without state', () => {
  const stateless = { ...SMALLEST, state: undefined };

  test('needs no accepted risk with one worker and survives: NONE', () => {
    expect(affinities(stateless)).toHaveLength(2);
  });

  test.each<[string, Partial<StreamProcessorProps>, string]>([
    ['several workers', { parallelism: 8 }, 'checkpoint/durable'],
    ['a failure to survive', { guarantees: {} }, 'checkpoint/durable'],
    ['a delivery', { guarantees: { survives: Failure.NONE, delivery: Delivery.AT_LEAST_ONCE } }, 'delivery/end-to-end'],
  ])('is refused with %s', (_, props, rule) => {
    expect(findings({ ...stateless, ...props }).join()).toContain(rule);
  });
});
