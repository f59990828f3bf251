import { Duration } from 'cdk8s';
import {
  ITrainingController,
  JobSetController,
  KubeflowTrainer,
  Kueue,
  QueueFlavor,
  Risk,
  TrainingJobProps,
  TrainingOperator,
} from '../../src';
import { INTEGRATIONS } from '../../src/operators/kueue/frameworks';
import { placementForFlavors } from '../../src/render/queue-flavors';
import { expectAcceptableError } from '../risks';
import { rendered } from '../systems/training/controllers/declare';
import { warningsOf } from '../warnings';

const FLUX_APPLY = 'kustomize.toolkit.fluxcd.io/ssa';
const operator = TrainingOperator.existing({ version: '1.9.4' });
const kueue = Kueue.existing({ version: '0.19.2', frameworks: INTEGRATIONS.map(({ name }) => name) });
const pods = { nodeSelector: { model: 'a100' }, tolerations: [{ key: 'gpu' }] };
const GPU = { key: 'gpu', operator: 'Exists' };
const SPOT = { nodeLabels: { price: 'spot' }, tolerations: [{ key: 'gpu' }, { key: 'price', value: 'spot' }] };
const RESERVED = { nodeLabels: { price: 'reserved' } };
const ON_SPOT = { key: 'price', operator: 'Equal', value: 'spot' };

/** The kind, its framework and controller, and the path to a pod template. */
const KINDS: [string, string, ITrainingController | undefined, (spec: any) => any][] = [
  ['Job', 'nodes', undefined, (spec) => spec.template],
  [
    'JobSet',
    'nodes',
    JobSetController.existing({ version: '0.12.0' }),
    (spec) => spec.replicatedJobs[0].template.spec.template,
  ],
  ['PyTorchJob', 'nodes', operator, (spec) => spec.pytorchReplicaSpecs.Worker.template],
  ['TFJob', 'workers', operator, (spec) => spec.tfReplicaSpecs.Worker.template],
];

describe.each(KINDS)('a %s in a queue of Kueue', (kind, framework, controller, templateOf) => {
  function declared(flavors: QueueFlavor[] | undefined, props: Partial<TrainingJobProps> = { pods }) {
    let work: any;
    const warnings = warningsOf(() => {
      const objects = rendered(framework, controller, { queue: kueue.queue('research', { flavors }), ...props });
      work = objects.find((object) => object.kind === kind);
    }).filter((warning) => warning.includes(': queue: '));
    return { pod: templateOf(work.spec).spec, applied: work.metadata.annotations?.[FLUX_APPLY], warnings };
  }

  test('with one flavor has the node selector and the tolerations that Kueue would write', () => {
    const { pod, applied, warnings } = declared([SPOT]);
    expect([pod.nodeSelector, pod.tolerations]).toEqual([{ model: 'a100', price: 'spot' }, [GPU, ON_SPOT]]);
    expect([applied, warnings]).toEqual([undefined, []]);
  });

  test('with two flavors leaves the node selector to Kueue, and selects its nodes with an affinity', () => {
    const { pod } = declared([RESERVED, SPOT]);
    expect([pod.nodeSelector, pod.tolerations]).toEqual([undefined, [GPU, ON_SPOT]]);
    const [term] = pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms;
    expect(term.matchExpressions).toContainEqual({ key: 'model', operator: 'In', values: ['a100'] });
  });

  test('ignores a flavor that contradicts its node selector', () => {
    const { pod } = declared([RESERVED, { ...SPOT, nodeLabels: { model: 'l4' } }]);
    expect([pod.nodeSelector, pod.tolerations]).toEqual([{ model: 'a100', price: 'reserved' }, [GPU]]);
  });

  test('without a node selector and tolerations leaves both to Kueue, and needs no flavors', () => {
    expect(declared([SPOT], {})).toEqual(declared(undefined, {}));
    expect(declared(undefined, {})).toMatchObject({ applied: undefined, warnings: [] });
  });

  test('with unknown flavors keeps its template, is only created by Flux, and gets a warning', () => {
    const { pod, applied, warnings } = declared(undefined);
    expect(pod).toEqual(declared([]).pod);
    expect([pod.nodeSelector, pod.tolerations, applied]).toEqual([{ model: 'a100' }, [GPU], 'IfNotPresent']);
    expect(warnings).toEqual([
      expect.stringContaining("fix: queue('research', { flavors: [{ nodeLabels, tolerations }] })"),
    ]);
  });
});

test('flavors change neither a TrainJob, which Kueue patches in a separate field, nor a schedule', () => {
  const objects = (
    controller: ITrainingController | undefined,
    props: Partial<TrainingJobProps>,
    flavors?: QueueFlavor[],
  ) => rendered('nodes', controller, { queue: kueue.queue('research', { flavors }), pods, ...props });
  const trainer = KubeflowTrainer.existing({ version: '2.3.0' });
  expect(objects(trainer, {}, [SPOT])).toEqual(objects(trainer, {}));
  const nightly = { schedule: '0 2 * * *', deadline: Duration.hours(20) };
  expect(objects(undefined, nightly, [SPOT])).toEqual(objects(undefined, nightly));
});

test("a TrainJob is refused if a flavor's tolerations would replace its own", () => {
  const trainer = KubeflowTrainer.existing({ version: '2.3.0' });
  const queued = (flavors: QueueFlavor[], acceptedRisks: Risk[] = []) =>
    rendered('single', trainer, { queue: kueue.queue('research', { flavors }), pods, acceptedRisks });
  expectAcceptableError(
    (risks) => queued([{ tolerations: [{ key: 'price' }] }], risks),
    /no longer tolerate gpu after a restart/,
  );
  expect(warningsOf(() => queued([SPOT, RESERVED]))).toEqual([]);
});

test('the labels of a node selector are added to each term of an existing node affinity', () => {
  const inZone = (zone: string) => ({ key: 'zone', operator: 'In' as const, values: [zone] });
  const required = (...terms: object[][]): any => ({
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: terms.map((matchExpressions) => ({ matchExpressions })),
      },
    },
  });
  const plan: any = { queue: { flavors: [RESERVED, SPOT] } };
  const placement = { nodeSelector: { model: 'a100' }, affinity: required([inZone('a')], [inZone('b')]) };
  const model = { key: 'model', operator: 'In', values: ['a100'] };
  expect(placementForFlavors('job', plan, placement).affinity).toEqual(
    required([inZone('a'), model], [inZone('b'), model]),
  );
});

test('a job that no flavor can admit is refused', () => {
  const queue = kueue.queue('research', { flavors: [{ nodeLabels: { model: 'l4' } }] });
  expect(() => rendered('nodes', undefined, { queue, pods })).toThrow(
    'training/mnist: queue: the nodeLabels of each flavor of research contradict the node selector {"model":"a100"}',
  );
});

test('invalid labels and effects of a flavor are refused', () => {
  const queue = (flavor: QueueFlavor) => () => kueue.queue('research', { flavors: [flavor] });
  expect(queue({ nodeLabels: { 'a b': 'c' } })).toThrow("Kueue.queue: flavors.nodeLabels: got 'a b'");
  expect(queue({ tolerations: [{ effect: 'Never' }] })).toThrow("Kueue.queue: flavors.tolerations: got 'Never'");
});
