import { recordOf } from './founded-again';
import { RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { ChangeClass } from '../change-class';
import { having } from '../known-kinds';
import { membersText, scalingOf } from '../scaling';
import { isOfSystem } from '../systems';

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
    // The members that bootstrap a system of this library are its voters.
    if (
      !scaling ||
      scaling.undrained.length === 0 ||
      !isOfSystem(change.before) ||
      recordOf(change.before) === undefined
    ) {
      return having(Effect.VOTERS, change, open, world);
    }
    const todo = `the quorum would still count ${membersText(scaling.undrained)}, so it may lose its majority, and voters can't be drained: keep their number, or create a new cluster`;
    return scaling.fields.map((field) => ({ ...field, todo }));
  },
};
