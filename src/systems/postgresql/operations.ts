import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md#postgresql';
const PAGE = 'docs/postgresql/README.md';

/** The reason why standbys need an operator. Errors quote it. */
export const FAILOVER: OperationPlan = {
  name: 'failover',
  automation: NONE,
  how: 'nothing promotes a standby',
  source: `${PAGE}#when-do-i-need-an-operator`,
};

/** The operations on PostgreSQL with built-in objects. */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: HELPER,
    how: 'a fast shutdown; clients wait until the same pod is back',
    source: PROOF,
  },
  {
    name: 'safe drain',
    automation: HELPER,
    how: "the drain is not blocked; clients wait until the pod runs on another node of the volume's zone",
    source: PROOF,
  },
  FAILOVER,
  {
    name: 'zone awareness',
    automation: NONE,
    how: 'the only instance is bound to the zone of its volume',
    source: PAGE,
  },
  {
    name: 'upgrade',
    automation: MANUAL,
    how: 'a minor version restarts the server; a major version needs a backup and a restore into a new cluster',
    source: PAGE,
  },
  { name: 'settings', automation: HELPER, how: 'the server restarts', source: PAGE },
  {
    name: 'certificates',
    automation: AUTOMATIC,
    how: 'cert-manager renews them, and the server reloads them without a restart',
    source: PROOF,
  },
  { name: 'databases', automation: HELPER, how: 'a Job creates them; removed databases stay', source: PROOF },
  {
    name: 'users and rights',
    automation: HELPER,
    how: 'a Job; a removed user loses its login and its sessions',
    source: PROOF,
  },
  {
    name: 'larger volumes',
    automation: MANUAL,
    how: 'enlarge the PVC, and create the StatefulSet again',
    source: PAGE,
  },
  { name: 'lost disk', automation: MANUAL, how: 'the server refuses to start; restore the last backup', source: PROOF },
  {
    name: 'backup',
    automation: HELPER,
    how: 'a CronJob dumps all databases into an object store, and a drill tries the restore; later writes are lost',
    source: PROOF,
  },
  {
    name: 'a second site',
    automation: NONE,
    how: 'no WAL is archived that another Kubernetes cluster could replay',
    source: 'docs/postgresql/two-sites.md',
  },
];
