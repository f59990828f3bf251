// The suites of Cassandra without an operator.
import { declare, DISKS, FAULTY, GROWING, HANGING, SHRINKING, THREE, UPGRADING } from './declaration';
import { Suite } from '../../harness/suite';
import { BASH } from '../../images/bash/recipe';
import { CASSANDRA, FORMER_CASSANDRA } from '../../images/cassandra/recipe';

const COMMON = { worlds: [], powerOverNodes: true, nodes: true, long: true, images: [CASSANDRA, BASH] };

export const CASSANDRA_SUITES: readonly Suite[] = [
  {
    ...COMMON,
    name: 'cassandra',
    file: 'systems/cassandra/tests/cassandra.test.ts',
    about:
      'Cassandra forms one ring, enforces its grants, repairs its members, and keeps all rows that a quorum has acknowledged through restarts and failures',
    declared: () => declare(THREE),
    metrics: true,
  },
  {
    ...COMMON,
    name: 'cassandra-disks',
    file: 'systems/cassandra/tests/cassandra-disks.test.ts',
    about: 'Cassandra replaces lost disks and adds members without a person. The ring delay is 10 s instead of 30 s',
    declared: () => [DISKS, GROWING, { ...GROWING, replicas: 6 }].flatMap(declare),
  },
  {
    ...COMMON,
    name: 'cassandra-changes',
    file: 'systems/cassandra/tests/cassandra-changes.test.ts',
    about:
      'Cassandra keeps its rows through a decommission and a patch upgrade, and users keep only their declared permissions. The ring delay is 10 s instead of 30 s',
    declared: () =>
      [
        SHRINKING,
        { ...SHRINKING, replicas: 2, decommissioned: [1] },
        UPGRADING,
        { ...UPGRADING, version: undefined },
      ].flatMap(declare),
    images: [...COMMON.images, FORMER_CASSANDRA],
  },
  {
    ...COMMON,
    name: 'cassandra-hangs',
    file: 'systems/cassandra/tests/cassandra-hangs.test.ts',
    about: 'slow members of Cassandra are not restarted, and an alert names a member whose disk hangs',
    declared: () => declare(HANGING),
    metrics: true,
  },
  {
    ...COMMON,
    name: 'cassandra-controls',
    file: 'systems/cassandra/tests/cassandra-controls.test.ts',
    about: 'negative controls: the experiments with Cassandra fail if a precaution is removed',
    declared: () => declare(FAULTY),
  },
];
