import { eachComponent, RuleDefinition } from './rule-definition';
import { Failure } from '../../plan';
import { groupsOf } from '../groups';

export const QUORUM_DEDICATED: RuleDefinition = {
  id: 'quorum/dedicated',
  proves:
    'If the workload must survive a failure, voters run in separate pods and not together with data that other groups replicate. ' +
    'Otherwise the load, the disks and the restarts of the data pods could cost the quorum a voter.',
  source:
    'Kafka, KRaft, Process Roles: https://kafka.apache.org/42/operations/kraft/ ' +
    '("Combined mode is not recommended in critical deployment environments"). ' +
    "Groups that vote on each piece of data may share pods, because their systems don't offer separate voters.",
  appliesTo: ({ guarantees }) => guarantees.survives !== Failure.NONE,
  checks: [
    eachComponent({
      appliesTo: (component, plan) => groupsOf(plan, component).some(({ votes }) => votes),
      isMet: (component, plan) => groupsOf(plan, component).every(({ votes, holdsState }) => votes || !holdsState),
      problem: ({ name }) =>
        `the ${name} pods vote in the quorum and also store data, so their load or a full disk can cost the quorum a voter`,
    }),
  ],
};
