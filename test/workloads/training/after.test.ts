import { App, Duration, JsonPatch, Size } from 'cdk8s';
import { declare, gang, objectOf, research, TIMES, variablesOf } from './declare';
import {
  Accelerator,
  Checkpoints,
  JobSetController,
  Kueue,
  ObjectStore,
  TrainingJobProps,
  Volcano,
} from '../../../src';

function evaluation(first: Partial<TrainingJobProps> = {}, second: Partial<TrainingJobProps> = {}) {
  const chart = research();
  return declare({ after: declare(first, chart), ...second }, chart, 'score');
}
const template = (...props: Parameters<typeof evaluation>) =>
  objectOf(evaluation(...props), 'CronJob').spec.jobTemplate.spec.template;
const JOB_SETS = { operator: JobSetController.existing({ version: '0.12.0' }) };

test('the job is only a suspended template, and the pod that waits has no accelerator and is in no queue', () => {
  const queue = Kueue.existing({ version: '0.19.2', watches: ['research'] }).queue('gpus');
  const job = evaluation({}, { accelerators: Accelerator.nvidia({ perWorker: 1 }), queue });
  expect(objectOf(job, 'Job', 'score-r1-node')).toBeUndefined();
  const { spec } = objectOf(job, 'CronJob', 'score-r1-node');
  expect([spec.suspend, spec.jobTemplate.spec.suspend]).toEqual([true, undefined]);
  const waiting = objectOf(job, 'Job', 'score-r1-wait');
  expect(
    JSON.stringify([
      waiting.metadata,
      waiting.spec.template.spec.tolerations,
      waiting.spec.template.spec.containers[0].resources,
    ]),
  ).not.toMatch(/nvidia|kueue/);
  expect(variablesOf(waiting.spec.template)).toMatchObject({
    AFTER: '/apis/batch/v1/namespaces/research/jobs/words-r1-node',
    LABELS: expect.stringContaining('kueue.x-k8s.io/queue-name=gpus'),
  });
});

test('the pod that waits may read only the earlier job and its template, with an account that the trainer does not have', () => {
  const job = evaluation(JOB_SETS);
  expect(objectOf(job, 'Role').rules).toEqual([
    { apiGroups: ['jobset.x-k8s.io'], resources: ['jobsets'], resourceNames: ['words-r1'], verbs: ['get'] },
    { apiGroups: ['batch'], resources: ['cronjobs'], resourceNames: ['score-r1-node'], verbs: ['get'] },
    { apiGroups: ['batch'], resources: ['jobs'], verbs: ['create'] },
  ]);
  expect(objectOf(job, 'RoleBinding').subjects[0].name).toBe('score-r1-wait');
  expect(template().spec.serviceAccountName).toBe('score-node');
});

test('the third job of a chain also watches the Job that creates the second', () => {
  const chart = research();
  const third = declare({ after: declare({ after: declare({}, chart) }, chart, 'score') }, chart, 'report');
  expect(variablesOf(objectOf(third, 'Job', 'report-r1-wait').spec.template)).toMatchObject({
    AFTER: '/apis/batch/v1/namespaces/research/jobs/score-r1-node',
    AFTER_STARTER: 'score-r1-wait',
  });
});

describe('the checkpoints of the earlier job', () => {
  const claims = ({ spec }: ReturnType<typeof template>) =>
    spec.volumes.flatMap(({ persistentVolumeClaim }: Record<string, unknown>) => persistentVolumeClaim ?? []);

  test('are read through the same mount if both jobs have the same claim', () => {
    expect(variablesOf(template()).AFTER_CHECKPOINT_DIR).toBe('/checkpoints/words/r1');
    expect(claims(template())).toEqual([{ claimName: 'kept' }]);
  });

  test('are mounted read-only from another claim', () => {
    const made = template({ checkpoints: Checkpoints.create(Size.gibibytes(1), TIMES) });
    expect(variablesOf(made).AFTER_CHECKPOINT_DIR).toBe('/after/words/r1');
    expect(claims(made)).toContainEqual({ claimName: 'words-checkpoints', readOnly: true });
  });

  test('are an address in an object store, with its region', () => {
    const made = template({
      checkpoints: Checkpoints.store(ObjectStore.s3({ bucket: 'models', region: 'eu-west-1' }), TIMES),
    });
    expect(variablesOf(made)).toMatchObject({ AFTER_CHECKPOINT_DIR: 's3://models/words/r1', AWS_REGION: 'eu-west-1' });
  });
});

test('a patch of the template is checked like one of a Job', () => {
  const job = evaluation({}, gang(2));
  job
    .object('CronJob', 'score-r1-node')
    .addJsonPatch(JsonPatch.remove('/spec/jobTemplate/spec/template/spec/subdomain'));
  expect(() => objectOf(job, 'CronJob')).toThrow('host names');
});

test.each<[string, () => unknown, string]>([
  [
    'a job of another namespace',
    () => {
      const app = new App();
      declare({ after: declare({}, research(app, 'other')) }, research(app));
    },
    'after: other/words is in the namespace other',
  ],
  [
    'a job with a schedule',
    () => evaluation({ schedule: '0 3 * * *', deadline: Duration.hours(1) }),
    'has a schedule, so it never ends',
  ],
  ['a job of Volcano', () => evaluation({ operator: Volcano.existing({ version: '1.15.1' }) }), 'reports no condition'],
  [
    'a job and on a schedule',
    () => evaluation({}, { schedule: '0 3 * * *' }),
    'either after another one or on a schedule',
  ],
  ['a job while suspended', () => evaluation({}, { suspended: true }), 'fix: remove suspended'],
  [
    'a job with a controller',
    () => evaluation({}, JOB_SETS),
    'a controller that supports a start after another job: no controller',
  ],
])('a start after %s is refused', (_, wrong, error) => expect(wrong).toThrow(error));
