import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md';
const PAGE = 'docs/cassandra/README.md';

/** The operations on Cassandra with built-in objects. */
export const OPERATIONS: OperationPlan[] = [
  { name: 'safe restart', automation: HELPER, how: 'one member at a time, after nodetool drain', source: PROOF },
  { name: 'safe drain', automation: HELPER, how: 'a PodDisruptionBudget, and the same shutdown', source: PROOF },
  { name: 'failover', automation: AUTOMATIC, how: 'there is no leader; two of three copies serve', source: PROOF },
  { name: 'zone awareness', automation: HELPER, how: 'each zone is a rack, and holds one copy', source: PROOF },
  {
    name: 'data to new members',
    automation: HELPER,
    how: 'they join one at a time and copy their data; a person runs nodetool cleanup afterwards',
    source: PROOF,
  },
  {
    name: 'members emptied before they go',
    automation: MANUAL,
    how: 'nodetool cleanup on the members that stay, then nodetool decommission on one after the other',
    source: PAGE,
  },
  { name: 'upgrade', automation: HELPER, how: 'a patch version restarts the members one by one', source: PAGE },
  { name: 'settings', automation: HELPER, how: 'the members restart one by one', source: PAGE },
  {
    name: 'certificates',
    automation: AUTOMATIC,
    how: 'cert-manager renews them, and the members load them without a restart',
    source: PAGE,
  },
  { name: 'keyspaces', automation: HELPER, how: 'a Job creates them; removed keyspaces stay', source: PROOF },
  { name: 'users and rights', automation: HELPER, how: 'the same Job; a removed user loses its role', source: PAGE },
  {
    name: 'larger volumes',
    automation: MANUAL,
    how: 'enlarge the PVCs, and create the StatefulSet again',
    source: PAGE,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'delete the PVC and the pod; the empty member replaces itself and repairs its data',
    source: PROOF,
  },
  {
    name: 'repair',
    automation: AUTOMATIC,
    how: "Cassandra's own scheduler: the members take turns, each once a day",
    source: PROOF,
  },
  {
    name: 'backup',
    automation: NONE,
    how: 'nodetool snapshot keeps files on the same volume only; backups and restores need the operator',
    source: PAGE,
  },
];

/** The code that lets an operator run the cluster, for hints. */
export const OPERATOR_PROP_CODE = "operator: K8ssandraOperator.existing({ version: '1.32.5', watches: [...] })";

/**
 * How a person removes members. Without the cleanup, the remaining members have old rows of the ranges that they get
 * back, but not their deletions.
 */
export function describeRemovalSteps(decommissioned = 'them as decommissioned'): string {
  return (
    'run nodetool cleanup on each member that stays, or deleted rows come back; ' +
    `then run nodetool decommission on one leaving member after the other, declare ${decommissioned}, and apply`
  );
}
