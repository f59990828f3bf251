import { CASS_OPERATOR_SOURCE, SOURCE } from './release';
import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, HELPER, MANUAL } = Automation;
const PAGE = 'docs/cassandra/README.md';
const RACKS = `${CASS_OPERATOR_SOURCE}/pkg/reconciliation/reconcile_racks.go`;

/** The operations on Cassandra with k8ssandra-operator, with the same names as for built-in objects. */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: AUTOMATIC,
    how: 'rack by rack and one member at a time, each drained first; only the operator starts Cassandra in a new pod',
    source: RACKS,
  },
  {
    name: 'safe drain',
    automation: AUTOMATIC,
    how: 'a PodDisruptionBudget allows one eviction at a time',
    source: `${CASS_OPERATOR_SOURCE}/pkg/reconciliation/constructor.go`,
  },
  {
    name: 'failover',
    automation: AUTOMATIC,
    how: 'there is no leader: drivers use the other members',
    source: `${PAGE}#k8ssandra-operator`,
  },
  {
    name: 'zone awareness',
    automation: AUTOMATIC,
    how: 'each rack is a StatefulSet that is bound to one zone',
    source: `${SOURCE}/docs/content/en/tasks/racks/_index.md`,
  },
  {
    name: 'data to new members',
    automation: AUTOMATIC,
    how: 'they join one at a time, and the operator then runs cleanup on the others',
    source: `${SOURCE}/docs/content/en/tasks/scale/add-nodes/_index.md`,
  },
  {
    name: 'members emptied before they go',
    automation: AUTOMATIC,
    how: 'the operator decommissions one at a time, if the others have room, and deletes its PVC',
    source: `${CASS_OPERATOR_SOURCE}/pkg/reconciliation/decommission_node.go`,
  },
  { name: 'upgrade', automation: AUTOMATIC, how: 'a rolling restart with the new image', source: RACKS },
  { name: 'settings', automation: AUTOMATIC, how: 'a rolling restart for every change', source: RACKS },
  {
    name: 'certificates',
    automation: AUTOMATIC,
    how: 'cert-manager renews them, and Cassandra loads the changed file',
    source: `${PAGE}#k8ssandra-operator`,
  },
  {
    name: 'keyspaces',
    automation: HELPER,
    how: 'the same Job as on built-in objects, because the operator has no kind for them',
    source: `${PAGE}#k8ssandra-operator`,
  },
  {
    name: 'users and rights',
    automation: HELPER,
    how: 'the operator creates the superuser, and the Job all other roles and permissions',
    source: `${PAGE}#k8ssandra-operator`,
  },
  {
    name: 'larger volumes',
    automation: AUTOMATIC,
    how: 'PVCs are enlarged if their StorageClass allows it',
    source: RACKS,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'create a task `replacenode`; the operator replaces the PVC, and the member copies its data from the others',
    source: `${PAGE}#replace-a-lost-disk-on-k8ssandra`,
  },
  {
    name: 'repair',
    automation: AUTOMATIC,
    how: 'Reaper repairs each keyspace every seven days, in small segments',
    source: `${PAGE}#k8ssandra-operator`,
  },
  {
    name: 'backup',
    automation: AUTOMATIC,
    how: 'Medusa copies snapshots to an object store; `restore` fills a new cluster of the same size with one of them',
    source: `${PAGE}#backups`,
  },
];
