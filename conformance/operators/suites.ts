// The suites of installed operators and of an operator that users write.
import { OWN_OPERATOR } from './own/example';
import { Suite } from '../harness/suite';

export const OPERATOR_SUITES: readonly Suite[] = [
  {
    name: 'own-operator',
    file: 'operators/tests/own-operator.test.ts',
    about:
      'the operator of examples/own-operator applies its custom resources, also after failures and changes by others',
    worlds: [],
    example: OWN_OPERATOR,
    powerOverNodes: true, // no registry has the controller's image
    nodes: true,
    long: true, // because of its builds
  },
  {
    name: 'operators',
    file: 'operators/tests/operators.test.ts',
    about: 'a vendored release of an operator is installed, changed and removed, and its CRDs remain',
    worlds: [],
    powerOverNodes: true, // its CRDs are cluster-scoped
  },
];
