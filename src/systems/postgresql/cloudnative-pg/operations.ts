import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, HELPER, MANUAL } = Automation;
const DOCS = 'https://cloudnative-pg.io/docs/1.30';
const PROOF = 'docs/reference/proof.md#cloudnative-pg';

/** The operations on PostgreSQL with CloudNativePG, with the same names as for built-in objects. */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: AUTOMATIC,
    how: 'standbys restart one at a time, then one of them becomes the primary; clients connect again',
    source: PROOF,
  },
  {
    name: 'safe drain',
    automation: AUTOMATIC,
    how: 'the operator switches over if the node of the primary is cordoned, and PDBs allow one eviction at a time',
    source: PROOF,
  },
  {
    name: 'failover',
    automation: AUTOMATIC,
    how: 'the operator promotes a standby that has all acknowledged commits, as long as the operator itself runs',
    source: PROOF,
  },
  {
    name: 'zone awareness',
    automation: HELPER,
    how: 'hard placement limits spread the instances equally over the zones',
    source: PROOF,
  },
  {
    name: 'upgrade',
    automation: AUTOMATIC,
    how: 'a minor version is a rolling restart; for a major version the operator stops all instances and runs pg_upgrade, and a person checks the extensions and takes a new backup',
    source: `${DOCS}/postgres_upgrades`,
  },
  {
    name: 'settings',
    automation: AUTOMATIC,
    how: 'reloaded where PostgreSQL can, otherwise with a rolling restart',
    source: `${DOCS}/postgresql_conf`,
  },
  {
    name: 'certificates',
    automation: AUTOMATIC,
    how: 'cert-manager renews them, and the instances reload them without a restart',
    source: `${DOCS}/certificates`,
  },
  {
    name: 'databases',
    automation: AUTOMATIC,
    how: 'a Database for each; removed databases stay',
    source: `${DOCS}/declarative_database_management`,
  },
  {
    name: 'users and rights',
    automation: HELPER,
    how: "the operator manages the roles, and a Job the passwords and permissions; a removed user can't log in",
    source: PROOF,
  },
  {
    name: 'larger volumes',
    automation: AUTOMATIC,
    how: 'PVCs are enlarged if their StorageClass allows it',
    source: `${DOCS}/storage`,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'delete the PVC and the pod; the operator copies the data from the primary',
    source: PROOF,
  },
  {
    name: 'backup',
    automation: AUTOMATIC,
    how: 'scheduled base backups and the WAL in an object store, for point-in-time recovery (PITR)',
    source: PROOF,
  },
  {
    name: 'a second site',
    automation: AUTOMATIC,
    how: 'a replica in another Kubernetes cluster replays the WAL from the store; a commit promotes it',
    source: 'docs/postgresql/two-sites.md',
  },
];
