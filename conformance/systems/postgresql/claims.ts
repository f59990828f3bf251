// The claims of the suites of PostgreSQL without an operator.
import { ADOPTION_CLAIMS } from './adoption/claims';
import { IMPORT_EXPERIMENTS } from './processes/import-experiments';
import { Claim, claim, DERIVED, KEEPS, POINT } from '../../harness/claim';
import { Rule } from 'cdk8s-data';

const single = claim('postgresql', 'PostgreSQL, one instance'),
  control = claim('postgresql-controls');
const GRANTS = 'grants',
  ONCE = 'initialized only once';
const SECURE = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED];

const probePasses = (experiment: string, situation: string) =>
  single(`probe-${experiment}`, DERIVED, [], `${situation}: no liveness probe fails`);

const jobs = claim('postgresql-jobs');
const MANAGING = {
  'grants':
    'without a superuser, the Job sets and reduces three kinds of grants, and ends sessions. A foreign application and a second program are unchanged',
  'conflicts':
    'a program declares a foreign database and foreign roles: the Job names all of them, and changes nothing',
  'other-administrator':
    'another administrator takes over: a grant is reduced, after the statements that the Job names',
  'plain-passwords': 'the Job sends passwords as text, and does not log one that the server rejects',
  'capture':
    'a capture gets its publication, its CronJob reports retained WAL and row-level security, and its removal drops only its own slot',
  'foreign-capture': 'without an administrator, the CronJob changes nothing, and names the publication to create',
  'whole-rows':
    'an installed capture gets whole rows, except in tables that are locked or would refuse updates; without the event trigger, the CronJob takes them back after a migration that stops updates',
  'migrations':
    'in the transaction of a migration, new partitions get whole rows, and tables that would refuse updates lose them. For a locked table it gets a warning, and does not wait',
  'event-trigger':
    "the event trigger of a capture is in no dump, the database's owner can't change it, its errors fail no migration, and it is dropped with the capture",
  'managed-trigger':
    "an administrator with a simulated privilege for event triggers installs that of a capture in its own schema, which the database's owner can't change",
  'refused-trigger':
    'without that privilege, a new capture gets no publication and a running one no whole rows, until the risk is accepted',
  'lost-columns': 'the CronJob names exactly the columns whose values are lost, until they are excluded or accepted',
};
const IMPORTING = {
  'upgrade':
    'from version 15 to 18: tables, a sequence, a materialized view and a large object arrive, clients are refused until then, and the source writes nothing',
  'oldest': 'the same from version 15 to 15',
  'obstacles': 'one run reports eight obstacles, and the next one succeeds after its advice',
  'newer-source': 'a source with a newer major version is refused',
  'failures':
    'a cut dump, a wrong count, a write in the source and an end before the commit leave the database closed and empty; an end after it copies nothing twice',
  'writers': 'a superseded Job commits nothing; with `acceptsWriters` the copy has the rows of its snapshot',
  'once': 'nothing is copied into a database with tables, or into one that has lost its imported data',
};

export const POSTGRESQL_CLAIMS: readonly Claim[] = [
  single(
    'install',
    DERIVED,
    [],
    'all objects are applied at once under the pod security level `restricted`: a client with a grant writes, and checksums are on',
  ),
  single(
    'logins',
    GRANTS,
    SECURE,
    'clients use SCRAM and verified TLS; plaintext, a wrong password, the superuser and another host name are rejected',
  ),
  single(
    'certificates',
    GRANTS,
    SECURE,
    "the superuser logs in with its own certificate; the server's and that in `caSecretName` are rejected",
  ),
  single(
    'defaults',
    DERIVED,
    [],
    '`pg_stat_statements` answers, a sort of more than a quarter of the volume fails, and the database has the built-in locale provider',
  ),
  single(
    'grants',
    GRANTS,
    [],
    "a second writer changes the tables of the first one; a reader reads them, but can't change or create anything",
  ),
  single(
    'remove-grant',
    GRANTS,
    [],
    "a grant is removed: the user's session ends and its tables stay; the older setup Job runs again, and changes nothing",
  ),
  single('go-back', GRANTS, [], 'a user is added, removed and added again without pruning: each apply takes effect'),
  single(
    'reduce-grant',
    GRANTS,
    [],
    'a writer becomes a reader: its open session ends, and those of other users continue',
  ),
  single(
    'data-grant',
    GRANTS,
    [],
    "a user with a grant for data changes only the rows that a policy allows, can't change tables, and cancels its own query",
  ),
  single(
    'create-databases',
    GRANTS,
    [],
    'a test runner creates, uses and drops a database, until the program removes that right',
  ),
  single(
    'wrong-init-sql',
    GRANTS,
    [],
    'one database has an error in its `initSql`: a new user of another database logs in with its rights',
  ),
  single(
    'change-password',
    GRANTS,
    [],
    "the password in a user's Secret changes, and the setup Job runs again: only the new one is accepted",
  ),
  single(
    'renew',
    DERIVED,
    [Rule.SECURITY_ENCRYPTED],
    'the certificate is renewed: the server shows the new one without a restart',
  ),
  single('kill', KEEPS, [Rule.STORAGE_DURABLE], 'all processes of the server are killed', 'the server crashes'),
  single(
    'restart',
    KEEPS,
    [Rule.SHUTDOWN_GRACE],
    'the pod is deleted while sessions are open: the server shuts down cleanly',
    'restart',
  ),
  single(
    'drain',
    KEEPS,
    [Rule.SHUTDOWN_GRACE],
    'the node is drained, and opened again when it is empty: nothing blocks the drain, and the server shuts down cleanly',
  ),
  single(
    'lose-node',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'the node, the only one in its zone, stops, and returns when Kubernetes has marked it as lost',
    'its node is lost and comes back',
  ),
  single('frozen', KEEPS, [], 'all processes are stopped with SIGSTOP: the server restarts', 'the server stays frozen'),
  single('frozen-deleted', KEEPS, [], 'the pod of a frozen server is deleted: it ends before its grace period'),
  probePasses('slow', 'the postmaster runs for only half a second in every ten'),
  probePasses('lock', 'all logins wait for a lock on a catalog'),
  probePasses('connections', 'all connections are used, including the reserved ones'),
  probePasses('recovery', 'crash recovery makes no progress'),
  probePasses('restore', 'a restore takes long'),
  probePasses('full-disk', 'the volume is full'),
  single(
    'other-major',
    DERIVED,
    [],
    'the data is marked as that of PostgreSQL 17: the server refuses to start and names both versions, until the mark is removed',
  ),
  single(
    'backup',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the CronJob writes a backup to an S3-compatible store while the client writes',
  ),
  single(
    'retention',
    POINT,
    [],
    'a backup deletes one that is 31 days old, but keeps one of 29 days, and an old one of other data',
  ),
  single(
    'restore',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'a new cluster starts from the last backup before `restore.before`: it has all rows from before that backup',
  ),
  single(
    'empty-disk',
    ONCE,
    [],
    'the volume is emptied: both a new container and a new pod refuse to start, and name `initializeAgain`',
  ),
  single(
    'initialize-again',
    ONCE,
    [Rule.RECOVERY_PROVIDED],
    'with `initializeAgain` and `restore`, the cluster starts from its newest complete backup: it has all rows from before that backup, and clients continue',
  ),
  single(
    'large-backup',
    '`recoveryTime`',
    [Rule.RECOVERY_PROVIDED],
    'a million rows are backed up, and restored into a new cluster; both times include the start of pods',
  ),
  single(
    'pgvector',
    DERIVED,
    [],
    "pgvector's image gets its extension, `initSql` runs only once in two setup Jobs, and a reader finds the nearest vectors",
  ),
  single(
    'from-bitnami',
    DERIVED,
    [],
    "the commands of docs/postgresql/moving-in.md move the data and the password of a stand-in for Bitnami's chart",
  ),
  claim('bitnami-to-operator')(
    'from-bitnami',
    DERIVED,
    [],
    'as `from-bitnami` of the suite `postgresql`, into one instance on CloudNativePG',
  ),
  claim('bitnami-to-operator')(
    'import',
    DERIVED,
    [],
    'as `postgresql-import` of the suite `existing-postgresql`, into CloudNativePG, whose Cluster is then deleted with its volume',
  ),
  ...[15, 18].flatMap((major) =>
    Object.entries(MANAGING).map(([name, done]) => jobs(`${name}-${major}`, GRANTS, [], `version ${major}: ${done}`)),
  ),
  ...Object.entries(IMPORTING).map(([name, done]) => jobs(`import-${name}`, DERIVED, [], done)),
  ...IMPORT_EXPERIMENTS.map(({ name, done }) => jobs(`import-${name}`, DERIVED, [], done)),
  ...ADOPTION_CLAIMS,

  control('plaintext', GRANTS, SECURE, 'control: with `host` instead of `hostssl`, a client logs in without TLS'),
  control('writing-reader', GRANTS, [], 'control: a reader in the group of the owners inserts a row'),
  control(
    'older-job',
    GRANTS,
    [],
    'control: without its check for a newer Job, an older setup Job that may read all passwords brings a removed user back',
  ),
  control(
    'no-reload',
    DERIVED,
    [Rule.SECURITY_ENCRYPTED],
    'control: without a signal, the server keeps its old certificate',
  ),
  control('asynchronous', KEEPS, [], 'control: with `synchronous_commit` off, a killed server loses acknowledged rows'),
  control(
    'smart-shutdown',
    KEEPS,
    [Rule.SHUTDOWN_GRACE],
    'control: a server that gets SIGTERM waits for its clients until it is killed',
  ),
  control(
    'deletes-other-data',
    POINT,
    [],
    'control: a retention by age alone deletes the backups of data that the cluster has lost',
  ),
  control(
    'initializes-again',
    ONCE,
    [],
    'control: without the record of its data, the server starts on an emptied volume',
  ),
];
