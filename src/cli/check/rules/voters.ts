import { findBootstrapRecord } from './founded-again';
import { ChangeRule } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { readDeclaredGroups } from '../../../support/model/read/declared-groups';
import { Change } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { judgementsWithEffect } from '../systems/known-kinds';
import { belongsToComparedSystem } from '../systems/systems';
import { readDrainingOrdinals, formatMemberOrdinals, Scaling, findScaling } from '../workloads/scaling';

export const VOTERS: ChangeRule = {
  id: 'change/voters',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    "The number of voters does not change if the operator or this library can't change it safely. Only a majority of the current voters is sure to know all decisions.",
  source:
    'Strimzi 1.2.0, Changing node pool roles: ' +
    'https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/configuring/con-config-node-pool-roles.adoc (scaling controllers is not supported); ' +
    'https://issues.apache.org/jira/browse/KAFKA-16538',
  judge: (change, remaining, diff) => {
    const scaling = findScaling(change, remaining);
    const voters = scaling ? removedVoters(change, scaling) : [];
    if (!scaling || voters.length === 0) return judgementsWithEffect(Effect.VOTERS_CHANGED, change, remaining, diff);
    const remedy = `the quorum would still count ${formatMemberOrdinals(voters)}, so it may lose its majority, and voters can't be drained: keep their number, or create a new cluster`;
    return scaling.fields.map((field) => ({ ...field, remedy }));
  },
};

function removedVoters({ before, after }: Change, { removed, undrained }: Scaling): number[] {
  // The members that bootstrap a system of this library are its voters.
  if (belongsToComparedSystem(before)) return findBootstrapRecord(before) === undefined ? [] : undrained;
  // Manifests of an earlier release lack the groups. A full copy on each member does not make a smaller quorum safe.
  const hasVoters = [before, after].flatMap(readDeclaredGroups).some((group) => group.votes);
  return hasVoters ? removed.filter((ordinal) => !readDrainingOrdinals(before).includes(ordinal)) : [];
}
