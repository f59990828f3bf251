import { eachGroup, RuleDefinition } from './rule-definition';
import { describeGroupPods } from '../words';

export const ELECTION_CLEAN: RuleDefinition = {
  id: 'election/clean',
  proves: 'With `keepsAcknowledgedWrites`, a copy that lacks acknowledged writes never becomes the leader.',
  source:
    'Kafka, Topic Configs, unclean.leader.election.enable: https://kafka.apache.org/42/configuration/topic-configs/ ' +
    '("doing so may result in data loss"); Raft, section 5.4.1, Election restriction: https://raft.github.io/raft.pdf',
  appliesTo: ({ guarantees }) => guarantees.keepsAcknowledgedWrites,
  checks: [
    eachGroup({
      appliesTo: ({ holdsState }) => holdsState,
      isMet: ({ electsStale }) => !electsStale,
      problem: (group, plan) =>
        `the ${describeGroupPods(plan, group)} may elect a leader that lacks acknowledged writes, which are then lost`,
    }),
  ],
};
