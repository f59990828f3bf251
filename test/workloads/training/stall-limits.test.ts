import { Duration } from 'cdk8s';
import { declare, gang, objectOf, variablesOf } from './declare';
import {
  JobSetController,
  PyTorch,
  Sweep,
  TensorFlow,
  TrainingJobProps,
  TrainingOperator,
  Volcano,
} from '../../../src';

const stalledAfter = Duration.minutes(30);
const jobOf = (change: Partial<TrainingJobProps>) => objectOf(declare(change), 'Job').spec;
const mainOf = (change: Partial<TrainingJobProps>) => jobOf(change).template.spec.containers[0];
const jobSet = () => JobSetController.existing({ version: '0.12.0' });
const operator = () => ({
  framework: PyTorch.distributed({ nodes: 1 }),
  operator: TrainingOperator.existing({ version: '1.9.4' }),
});

describe('stalledAfter', () => {
  test('a liveness probe watches the file from the start of the trainer, after the pods have waited for each other', () => {
    const { template } = jobOf({ ...gang(4), stalledAfter });
    const [{ livenessProbe, command }] = template.spec.containers;
    expect(livenessProbe).toMatchObject({
      periodSeconds: 20,
      failureThreshold: 3,
      exec: { command: ['sh', '-c', expect.stringContaining('progress.sh')] },
    });
    expect(variablesOf(template)).toMatchObject({
      PROGRESS_FILE: '/tmp/progress',
      RUN_STALLED_SECONDS: '1800',
      RUN_STALLED_FROM_START: 'yes',
    });
    expect(command[2].match(/[-a-z]+\.sh/g)).toEqual([
      'file-lists.sh',
      'watch-checkpoints.sh',
      'keep-spares.sh',
      'wait-for-pods.sh',
      'stalled.sh',
      'run.sh',
    ]);
  });

  test('without it, pods have no probe', () => expect(mainOf({}).livenessProbe).toBeUndefined());

  test('parameter servers make no steps, so a pod of such a job is watched once it has made one', () => {
    const framework = TensorFlow.parameterServer({ workers: 2, parameterServers: 1 });
    const variables = variablesOf(jobOf({ ...gang(4), framework, stalledAfter }).template);
    expect([variables.PROGRESS_FILE, variables.RUN_STALLED_FROM_START]).toEqual(['/tmp/progress', undefined]);
  });

  test('trials and the pods of controllers get the same probe and script', () => {
    const pods = [
      jobOf({ stalledAfter, sweep: Sweep.numbered(3) }).template,
      objectOf(declare({ ...gang(4), stalledAfter, operator: jobSet() }), 'JobSet').spec.replicatedJobs[0].template.spec
        .template,
      objectOf(declare({ stalledAfter, ...operator() }), 'PyTorchJob').spec.pytorchReplicaSpecs.Master.template,
    ];
    for (const pod of pods) {
      const [{ livenessProbe, command }] = pod.spec.containers;
      expect([livenessProbe, variablesOf(pod).RUN_STALLED_FROM_START]).toEqual([
        mainOf({ stalledAfter }).livenessProbe,
        'yes',
      ]);
      expect(command[2]).toContain('stalled.sh');
    }
  });
});

describe('countEvictions', () => {
  const counted = { spot: false, interruptions: 5, countEvictions: true };
  const actions = ({ podFailurePolicy }: { podFailurePolicy: { rules: { action: string }[] } }) =>
    podFailurePolicy.rules.map(({ action }) => action);

  test('no failure is ignored, so that attempts and interruptions limit all restarts', () => {
    expect(actions(jobOf({ interruptions: 5 }))).toEqual(['Count', 'Ignore', 'Ignore', 'FailJob']);
    expect(actions(jobOf(counted))).toEqual(['Count', 'Count', 'FailJob']);
    expect(jobOf({ ...gang(4), ...counted }).backoffLimit).toBe((3 + 5) * 4);
  });

  test('a JobSet counts a restart for an eviction, and Volcano does so anyway', () => {
    const { spec } = objectOf(declare({ ...gang(4), ...counted, operator: jobSet() }), 'JobSet');
    expect([spec.failurePolicy.maxRestarts, actions(spec.replicatedJobs[0].template.spec)]).toEqual([
      8,
      ['Count', 'Count', 'FailJob'],
    ]);
    expect(jobOf({ ...counted, operator: Volcano.existing({ version: '1.15.1' }) }).maxRetry).toBe(9);
  });
});

test.each<[string, () => Partial<TrainingJobProps>, RegExp]>([
  [
    'a pause that a checkpoint exceeds',
    () => ({ stalledAfter: Duration.seconds(20) }),
    /stalledAfter: got 20 s, expected more than the 20 s of a checkpoint/,
  ],
  ['a watch without a shell', () => ({ stalledAfter, shell: false }), /stalledAfter: it needs a shell/],
  [
    'counted evictions with the training-operator',
    () => ({ countEvictions: true, ...operator() }),
    /countEvictions: .*JobSetController.*without counting it/,
  ],
])('%s is refused', (_, change, error) => expect(() => declare(change())).toThrow(error));

test.each<[string, Partial<TrainingJobProps>]>([
  ['the training-operator', { operator: TrainingOperator.existing({ version: '1.9.4' }) }],
  ['Volcano', { operator: Volcano.existing({ version: '1.15.1' }) }],
  ['an image without a shell', { shell: false }],
])('startDeadline is refused with %s, where nothing would enforce it', (_, change) => {
  const props = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }), ...change };
  expect(() => declare({ ...props, startDeadline: Duration.minutes(5) })).toThrow(
    /startDeadline: .*\n {2}fix: remove startDeadline/,
  );
  expect(() => declare(props)).not.toThrow();
});
