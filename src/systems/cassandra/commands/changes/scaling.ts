import { ManualScaling } from '../../../../core/changes/manual-scaling';
import { describeRemovalSteps, OPERATOR_PROP_CODE } from '../../operations';

/** "Add members" and "Decommission members" of docs/cassandra/README.md. */
export const CASSANDRA_SCALING: ManualScaling = {
  stepsAfterScaleOut:
    'new members join one at a time and copy their data. Then run nodetool cleanup on one old member after the other, ' +
    'or deleted rows come back when members are removed',
  stepsBeforeScaleIn: (ordinals) =>
    `fewer members need a controller that decommissions them, which a cluster with ${OPERATOR_PROP_CODE} has. ` +
    `By hand: keep replicas, ${describeRemovalSteps(`decommissioned: ${ordinals}`)}`,
  describeDeclaredEmpty: (members) =>
    `decommissioned moves no data. Let this rule through when nodetool status no longer lists ${members}. Otherwise ${describeRemovalSteps()}`,
  describeDeclarationRemoved: (members) =>
    `if nodetool decommission has run on ${members}, each stays out of the ring until you delete its PVC and its pod`,
  describeMembersRemoved: (members) =>
    `apply it only if the setup Job has succeeded, which it does when the ring no longer has ${members}; then delete the PVCs`,
};
