// The suites of faults without a crash.
import { Target } from './target';
import { TARGETS } from './targets';
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG, PGBOUNCER } from '../images/cloudnative-pg/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { HAPROXY, VALKEY_9 } from '../images/valkey/recipe';

const targetSuite = suiteFactory({
  group: 'gray-failures',
  about: (subject) =>
    `${subject}: after frozen processes, hung and full disks and partitions, alone and in pairs, it keeps its writes and recovers`,
  powerOverNodes: true,
});

const NEEDS: Readonly<Record<string, Partial<Suite>>> = {
  'kafka': { kafka: true },
  'postgresql': { images: [POSTGRESQL] },
  'cloudnative-pg': { images: [POSTGRESQL, ...CLOUDNATIVE_PG, PGBOUNCER, ...BACKUP_PLUGIN] },
  'valkey': { images: [VALKEY_9, HAPROXY, BASH] },
  'cassandra': { images: [CASSANDRA, BASH] },
};

/** Returns what a suite needs that runs `status` on a target. */
export function needsOfTarget(target: Target): Partial<Suite> {
  const systems = target.name === 'cloudnative-pg' ? [target.name, 'postgresql'] : [target.name];
  return {
    declared: () => target.declared(),
    commands: ['status'],
    absentSystems: Object.keys(NEEDS).filter((name) => !systems.includes(name)),
    ...NEEDS[target.name],
  };
}

export const GRAY_FAILURE_SUITES: readonly Suite[] = TARGETS.map((target) =>
  targetSuite(target.name, target.system, needsOfTarget(target)),
);
