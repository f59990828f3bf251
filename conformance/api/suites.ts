// The suites of the API servers.
import { decidedDefinitions } from './decided-definitions';
import { objectsWithLimits } from './objects-with-limits';
import { Suite } from '../harness/suite';
import { GUARDED, THREE, WATCHED } from '../systems/kafka/worlds';

export const API_SUITES: readonly Suite[] = [
  {
    name: 'api',
    file: 'api/tests/api.test.ts',
    about:
      'the oldest, the usual and the newest API server accept every object of every example, and store it unchanged',
    worlds: [THREE, GUARDED, WATCHED],
    examples: true,
    declared: objectsWithLimits,
    powerOverNodes: true,
    everyVersion: true,
    long: true, // because of its builds
  },
  {
    name: 'operator-fields',
    file: 'api/tests/operator-fields.test.ts',
    about: 'each field in the CRDs of CloudNativePG and Strimzi has a decision for patches',
    worlds: [],
    alone: true,
    programs: { install: decidedDefinitions, versions: 'the CRDs of the tested operators' },
  },
];
