import { ANOTHER_RUN_HINT, findTrainingRun, trainingChanges } from './changes';
import { TRAINING_USAGE } from './cost';
import { FRAMEWORKS } from './profile';
import { SystemSupport } from '../../../support/system-support';

export const TRAINING_SUPPORT: SystemSupport = {
  constructs: {
    jax: { title: 'JAX', type: 'batch' },
    pytorch: { title: 'PyTorch', type: 'batch' },
    tensorflow: { title: 'TensorFlow', type: 'batch' },
  },
  usageReaders: TRAINING_USAGE,
  profiles: FRAMEWORKS,
  compareObjects: trainingChanges,
  findJobHint: (job) => (findTrainingRun(job) === undefined ? undefined : ANOTHER_RUN_HINT),
};
