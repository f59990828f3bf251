import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md#valkey';
const PAGE = 'docs/valkey/README.md';

const REPLICATED_OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: HELPER,
    how: 'one pod at a time; in a switchover, the primary pauses writes and hands over to a replica that has all of them',
    source: PROOF,
  },
  { name: 'safe drain', automation: HELPER, how: 'a PodDisruptionBudget, and the same switchover', source: PROOF },
  {
    name: 'failover',
    automation: AUTOMATIC,
    how: 'the Sentinels promote a replica, and the proxies lead clients to it',
    source: PROOF,
  },
  {
    name: 'zone awareness',
    automation: HELPER,
    how: 'hard placement limits spread the pods equally over the zones',
    source: PROOF,
  },
  {
    name: 'data to new members',
    automation: AUTOMATIC,
    how: 'a new pod copies all keys from the primary; there is no sharding',
    source: PROOF,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'with storage, delete the PVC and the pod; an empty server starts as a replica, also if it was the primary',
    source: PROOF,
  },
];

const SINGLE_SERVER_OPERATIONS: OperationPlan[] = [
  { name: 'failover', automation: NONE, how: 'the same pod must come back; replicas: 3 adds Sentinel', source: PAGE },
];

/** The operations on Valkey with built-in objects. */
export function operations(replicas: number): OperationPlan[] {
  return [
    ...(replicas > 1 ? REPLICATED_OPERATIONS : SINGLE_SERVER_OPERATIONS),
    { name: 'upgrade', automation: HELPER, how: 'the pods restart one at a time', source: PAGE },
    {
      name: 'users and rights',
      automation: HELPER,
      how: 'a Job creates the passwords, and the servers load changed users without a restart',
      source: PROOF,
    },
    {
      name: 'certificates',
      automation: HELPER,
      how: 'cert-manager renews them, and the servers load them without a restart',
      source: PROOF,
    },
    {
      name: 'larger volumes',
      automation: MANUAL,
      how: 'with storage, enlarge the PVCs and create the StatefulSet again',
      source: 'docs/tasks/maintain.md#resize-a-volume',
    },
    {
      name: 'backup',
      automation: HELPER,
      how: 'with storage, a CronJob copies a snapshot into an object store, and a drill tries the restore; later writes are lost',
      source: 'docs/valkey/README.md#backups',
    },
  ];
}
