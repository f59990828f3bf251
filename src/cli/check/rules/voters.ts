import { recordOf } from './founded-again';
import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { declaredGroupsOf } from '../../survives/read/declared-groups';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { drainingOf, membersText, Scaling, scalingOf } from '../scaling';
import { isOfSystem } from '../systems';
import { Change } from '../world';

export const VOTERS: RuleDefinition = {
  id: 'change/voters',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    "The number of voters does not change if the operator or this library can't change it safely. Only a majority of the current voters is sure to know all decisions.",
  source:
    'Strimzi 1.2.0, Changing node pool roles: ' +
    'https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/configuring/con-config-node-pool-roles.adoc (scaling controllers is not supported); ' +
    'https://issues.apache.org/jira/browse/KAFKA-16538',
  judge: (change, open, world) => {
    const scaling = scalingOf(change, open);
    const voters = scaling ? removedVoters(change, scaling) : [];
    if (!scaling || voters.length === 0) return having(Effect.VOTERS, change, open, world);
    const todo = `the quorum would still count ${membersText(voters)}, so it may lose its majority, and voters can't be drained: keep their number, or create a new cluster`;
    return scaling.fields.map((field) => ({ ...field, todo }));
  },
};

function removedVoters({ before, after }: Change, { removed, undrained }: Scaling): number[] {
  // The members that bootstrap a system of this library are its voters.
  if (isOfSystem(before)) return recordOf(before) === undefined ? [] : undrained;
  // Manifests of an earlier release lack the groups. A full copy on each member does not make a smaller quorum safe.
  const votes = [before, after].flatMap(declaredGroupsOf).some((group) => group.votes);
  return votes ? removed.filter((ordinal) => !drainingOf(before).includes(ordinal)) : [];
}
