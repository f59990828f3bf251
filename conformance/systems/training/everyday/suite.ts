// The suite of the training jobs beside PyTorch and TensorFlow.
import { watchedJobs } from './alerts';
import { allObjects } from './declared';
import { Suite } from '../../../harness/suite';
import { BASH } from '../../../images/bash/recipe';
import { JAX } from '../../../images/jax/recipe';

export const EVERYDAY_TRAINING: Suite = {
  name: 'training-everyday',
  file: 'systems/training/tests/training-everyday.test.ts',
  about: 'JAX continues after failures, after hangs and on spot nodes; sweeps, jobs after others and schedules run as declared; the alerts fire when they should',
  worlds: [],
  declared: () => [...allObjects(), ...Object.values(watchedJobs()).flat()],
  images: [JAX, BASH],
  objectStore: true,
  alerts: true,
  powerOverNodes: true,
  nodes: true,
  long: true,
};
