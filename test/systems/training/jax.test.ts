import { Jax, JobSetController, TrainingOperator } from '../../../src';
import { declare, gang, objectOf, variablesOf } from '../../workloads/training/declare';

test('each process gets the address of the first node, the number of processes and its own number', () => {
  expect(variablesOf(objectOf(declare(gang(4)), 'Job').spec.template)).toMatchObject({
    JAX_COORDINATOR_ADDRESS: 'words-r1-node-0.words-r1-node:6666',
    JAX_NUM_PROCESSES: '4',
    JAX_PROCESS_ID: '$(JOB_COMPLETION_INDEX)',
  });
});

test('in a JobSet, the coordinator has the host name that the controller gives it', () => {
  const { spec } = objectOf(
    declare({ ...gang(2), operator: JobSetController.existing({ version: '0.12.0' }) }),
    'JobSet',
  );
  expect(variablesOf(spec.replicatedJobs[0].template.spec.template).JAX_COORDINATOR_ADDRESS).toBe(
    'words-r1-node-0-0.words-r1:6666',
  );
});

test('the training-operator is refused, and the error names the controllers that run JAX', () => {
  expect(() => declare({ operator: TrainingOperator.existing({ version: '1.9.3' }) })).toThrow(
    /supports jax: no controller, JobSetController \(JobSet\), Volcano/,
  );
});

test('torchrun is refused, and the hint keeps the trainer', () => {
  expect(() => declare({ command: ['torchrun', '--tee', '3', '-m', 'lm.train', '--fast'] })).toThrow(
    "JAX needs none\n  fix: command: ['python', '-m', 'lm.train', '--fast']",
  );
});

test('a job without nodes is refused', () => {
  expect(() => Jax.distributed({ nodes: 0 })).toThrow('Jax.distributed: nodes: got 0');
});
