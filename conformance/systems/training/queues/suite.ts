// The suite of training jobs in the queues of Kueue.
import { kueueConfiguration, QUEUED } from './declared';
import { Suite } from '../../../harness/suite';
import { declare } from '../declared';

export const QUEUED_TRAINING: Suite = {
  name: 'training-queues',
  file: 'systems/training/tests/training-queues.test.ts',
  about:
    'Jobs, JobSets and TrainJobs wait in a queue of Kueue, are preempted and continue from their checkpoint; they can be applied again, also by Flux',
  worlds: [],
  declared: () => [
    ...QUEUED.flatMap((each) => declare(each)),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'kueue' }, data: { configuration: kueueConfiguration() } },
  ],
  sources: ['../src/gitops/flux-runtimes.ts'],
  powerOverNodes: true,
  nodes: true,
  flux: true,
  training: ['pytorch', 'training-operator', 'jobset', 'trainer', 'kueue'],
  long: true,
};
