// The claims of the experiments with CloudNativePG.
import { Claim, claim, DERIVED, KEEPS, POINT, SERVES, SURVIVES_NODE, SURVIVES_ZONE } from '../../../harness/claim';
import { Rule } from 'cdk8s-data';

const main = claim('cloudnative-pg', 'PostgreSQL on CloudNativePG'),
  control = claim('cloudnative-pg-controls'),
  lost = claim('cloudnative-pg-lost');
const denied = claim('cloudnative-pg-denied');
const hangs = claim('cloudnative-pg-hangs', 'PostgreSQL on CloudNativePG');
const sites = claim('cloudnative-pg-sites', 'PostgreSQL at two sites');
const cost = claim('cloudnative-pg-cost');
const options = claim('cloudnative-pg-options');
const retain = claim('cloudnative-pg-retain');
const airflow = claim('cloudnative-pg-airflow');
const pooler = claim('cloudnative-pg-pooler');
const snapshots = claim('cloudnative-pg-snapshots');
const RECOVERY = [Rule.RECOVERY_PROVIDED];
const COPIES = [Rule.REPLICATION_ACKNOWLEDGED_COPIES, Rule.ELECTION_CLEAN];

export const CLOUDNATIVE_PG_CLAIMS: readonly Claim[] = [
  main(
    'operator',
    DERIVED,
    [],
    'the releases of the operator and of its backup plugin are vendored, and installed in another namespace under the pod security level `restricted`',
  ),
  main(
    'install',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    'all objects are applied at once: three instances start in three zones, a client writes, and the first backup is completed',
  ),
  main(
    'second-apply',
    DERIVED,
    [],
    'a second apply of the operator, its plugin and the cluster changes nothing, after the webhooks and controllers have acted',
  ),
  main(
    'pooler',
    DERIVED,
    [Rule.SECURITY_ENCRYPTED],
    'all sessions of the client come from PgBouncer, with TLS. The client writes through it in all experiments',
  ),
  main(
    'rights',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED, Rule.SECURITY_ENCRYPTED],
    'with and without the pooler, a reader reads new tables and those of `initSql`; its writes, a wrong password, a connection without TLS and a user of another database are refused',
  ),
  main(
    'databases',
    DERIVED,
    [],
    'a database has the built-in locale provider; another has a declared locale, and `pg_stat_statements` answers in it',
  ),
  main(
    'reduce',
    DERIVED,
    [],
    'a user that owns the tables and creates databases keeps only a grant for data: its session ends, and it can only change rows',
  ),
  main(
    'reduce-without-secret',
    DERIVED,
    [],
    'the Secret of a user that owns the tables is deleted, and its grant is reduced: it keeps its password, and can only read',
  ),
  main(
    'revoke',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    'a user is removed from the program: its password no longer works',
  ),
  main(
    'recovery-point',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the first commit in a new file of the write-ahead log reaches the store within the declared 90 s',
  ),
  main(
    'alerts',
    DERIVED,
    [],
    'the instances have all metrics that the alerts need. No alert fires with them, and each fires when its value is replaced',
  ),
  main('switch-over', `${KEEPS}, ${SERVES}`, COPIES, 'a standby is promoted on request', 'planned handover'),
  main('kill', KEEPS, COPIES, 'the container of the primary is killed', 'the primary crashes'),
  main('frozen-pooler', DERIVED, [], 'the failovers have restarted no pooler. A frozen PgBouncer is restarted'),
  main('roll', SERVES, [Rule.UPDATE_SERIAL], 'all instances get more memory', 'rolling restart'),
  main(
    'drain',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'the node of the primary is drained',
    'the node of the primary is drained',
  ),
  main(
    'lost-disk',
    KEEPS,
    COPIES,
    'the disk of the primary is emptied; after the fail-over its claim and pod are deleted, and a new instance starts in the same zone',
    'the disk of the primary is lost',
  ),
  main(
    'node',
    `${SURVIVES_NODE}, ${KEEPS}`,
    COPIES,
    'the primary stops sending its log, and 4 s later its node is killed',
  ),
  main(
    'zone',
    `${SURVIVES_ZONE}, ${KEEPS}`,
    [...COPIES, Rule.PLACEMENT_DOMAINS],
    'the same, and the lost zone also has the leader of the operator and one of the two pods of the backup plugin',
    'the zone of the primary is lost',
  ),
  main(
    'restore',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'after these fail-overs, a new cluster is restored to a point in time: it has all rows up to then, and not the one written afterwards',
  ),

  hangs(
    'gaps',
    DERIVED,
    [],
    'simulated metrics: a scrape that lacks the results of queries does not delay `PostgresPrimaryIsolated`',
  ),
  hangs(
    'frozen',
    KEEPS,
    COPIES,
    'all processes of the primary are stopped with SIGSTOP: it is killed, and writes continue without a person',
    'the primary stays frozen',
  ),
  hangs(
    'frozen-server',
    KEEPS,
    COPIES,
    'only the processes of PostgreSQL are stopped, and not the instance manager: `PostgresPrimaryIsolated` names the primary, and writes continue after its runbook',
    'the primary stays frozen, except for its instance manager',
  ),
  hangs(
    'hung-disk',
    KEEPS,
    [...COPIES, Rule.STORAGE_DURABLE],
    "the primary's volume is frozen: `PostgresDiskStalled` names it, and writes continue after its runbook",
    'the disk of the primary keeps hanging',
  ),
  hangs(
    'isolated',
    KEEPS,
    COPIES,
    'the primary is cut off from all pods, and is not scraped: `PostgresPrimaryIsolated` names it, and writes continue after its runbook',
    'the primary stays cut off from all pods',
  ),
  hangs(
    'isolated-standby',
    DERIVED,
    [],
    'control: a standby is cut off from its peers, and no alert names the primary',
  ),
  control(
    'soft-placement',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    "control: with the operator's default placement and a full node, two of three instances share a node",
  ),
  control(
    'shared-node',
    SURVIVES_NODE,
    [Rule.PLACEMENT_DOMAINS],
    'control: that node is killed with the primary, while the third instance is behind: writes stop',
  ),
  control(
    'shared-node-returns',
    KEEPS,
    [Rule.ELECTION_CLEAN],
    'the node returns: no commit is lost, because `failoverQuorum` prevented the promotion',
  ),
  control(
    'no-quorum',
    KEEPS,
    [Rule.ELECTION_CLEAN],
    'control: the same with synchronous replication but without `failoverQuorum`: acknowledged commits are lost',
  ),
  control(
    'late-archive',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'control: with the default of `archive_timeout`, a commit is not in the store after 90 s',
  ),
  control(
    'asynchronous',
    KEEPS,
    [Rule.REPLICATION_ACKNOWLEDGED_COPIES],
    'control: the experiment `node` with asynchronous replication: acknowledged commits are lost',
  ),

  lost(
    'install',
    DERIVED,
    [],
    'a new cluster with `backup` opens when its log is archived, and its first backup is completed',
  ),
  lost(
    'no-volume',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'all objects but the store and the passwords are deleted, and the same manifests applied: the empty cluster refuses its client, and adds no backup to the store',
  ),
  lost(
    'restored',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the steps in the log of the setup Job are taken: the cluster has its rows, and a backup in its new path',
  ),
  lost(
    'forgotten-restore',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'that cluster is lost too: the older backup that its `restore` still names is refused',
  ),
  lost(
    'other-owner',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'a running cluster gets the folder of another owner: it writes nothing there until the record is deleted',
  ),
  lost(
    'taken-over',
    KEEPS,
    [],
    'one apply takes over three instances of the release 622ad5b while a client writes; they restart one at a time',
  ),
  lost(
    'volumes',
    KEEPS,
    [],
    'all objects but the store are deleted, and the claims are created from their volumes as the manual says: the cluster has all rows',
  ),

  retain('upgraded', DERIVED, [], "a namespace's administrator adds the Job that keeps the PVCs; no instance restarts"),
  retain(
    'deleted',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'after a switchover, `kubectl delete -f` runs while a client writes, and the same manifests are applied',
  ),
  retain(
    'new-disk',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'an instance gets a new PVC and becomes the primary; only the Cluster is deleted, in the foreground, and applied again',
  ),
  retain('no-primary', KEEPS, [Rule.STORAGE_DURABLE], "the primary's PVC is deleted too: no standby starts"),
  retain('no-claims', KEEPS, [Rule.STORAGE_DURABLE], 'all PVCs are deleted too: no empty instance starts'),
  retain(
    'control',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'control: without that Job, the same commands give an empty database',
  ),
  retain(
    'disposable',
    DERIVED,
    [],
    'a retained cluster gets `retain: false`: the uninstall of the manual deletes its PVC',
  ),

  denied(
    'operator',
    DERIVED,
    [],
    "the operator and its backup plugin start in a namespace that denies all connections by default, with the platform's `egress`",
  ),
  denied(
    'install',
    DERIVED,
    [],
    'in such a namespace three instances start, a client writes through the pooler, and the first backup is completed',
  ),
  denied(
    'stranger',
    DERIVED,
    [],
    'a pod without a grant is refused on each port of an instance and the pooler, while a granted one connects; with a policy that admits it, it connects too',
  ),

  cost(
    'declared',
    DERIVED,
    [],
    '`cost` reads the manifests of three instances with backups, volumes for the log and a pooler: its cores, memory and volumes are those of the real pods and claims',
  ),
  cost(
    'exported',
    DERIVED,
    [],
    'it reads these resources from the API server together with their pods and claims, and counts each once',
  ),

  sites(
    'second-site',
    KEEPS,
    [],
    'an installed cluster gets a second site while a client writes: the site is cloned from the store, and follows',
  ),
  sites(
    'no-traffic',
    DERIVED,
    [],
    "the instances of the two sites can't connect to each other, in this and all following experiments",
  ),
  sites(
    'move',
    KEEPS,
    [],
    'two commits move the primary: the other site has all rows, its client logs in with its own password, and a new database is set up',
    'planned move to the other site',
  ),
  sites('second-apply', DERIVED, [], 'after the move, a second apply changes nothing at either site'),
  sites('move-back', KEEPS, [], 'the same in the other direction, without a new clone'),
  sites('cancel', KEEPS, [], 'the demoted site is promoted with its own token, and the other follows it again'),
  sites(
    'failover',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the store of the primary stops, and one commit promotes the other site: the loss is within the declared 60 s',
    'the primary site is lost with its store',
  ),
  sites(
    'returned',
    DERIVED,
    [],
    'the lost site gets that commit: it stops accepting writes, keeps the rows that only it has, and `PostgresSiteBehind` fires in Prometheus',
  ),
  sites(
    'cloned-again',
    DERIVED,
    [],
    'it is deleted and gets a new path, as the manual says: it follows the promoted site',
  ),
  sites('idle', DERIVED, [], 'without a client the replica still receives commits, and the alert ends'),
  sites(
    'failover-back',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the primary is killed and its store remains: the site that was cloned again takes over',
    'the primary site is lost, and its store remains',
  ),
  options(
    'webhook',
    DERIVED,
    [],
    'synthesis refuses each setting that the webhook refuses, or writes a form that it accepts',
  ),
  options(
    'removed-session',
    DERIVED,
    [],
    'a connected user is removed: its session ends, and its next login is rejected',
  ),
  options('wal-volume', DERIVED, [], 'three running instances get `walStorage`, and move their WAL to it'),
  options('replaced-volumes', DERIVED, [], 'both PVCs of a standby are deleted with its pod'),
  options(
    'external-access',
    DERIVED,
    [],
    'a client verifies the external name through a node port, and writes before and after a switchover',
  ),
  options(
    'closed-again',
    DERIVED,
    [],
    "without the two props, the superuser's password and a pod without a grant are refused",
  ),
  airflow('formats', DERIVED, [], 'a `GeneratedSecret` gets keys of all formats, and keeps the key that it has'),
  airflow('install', DERIVED, [], 'Airflow migrates, and serves'),
  airflow(
    'sessions',
    DERIVED,
    [],
    'its variables are encrypted, its servers use the transaction pooler, and its migration has left no lock',
  ),
  airflow('upgrade', DERIVED, [], 'Airflow and its schema are upgraded by one version while clients write variables'),
  airflow(
    'failover',
    KEEPS,
    COPIES,
    'the primary is killed while clients write variables; Airflow has all of them, and does not restart',
  ),
  airflow(
    'lost-keys',
    DERIVED,
    [],
    'the namespace is deleted, and the database restored without the keys: none is generated, and Airflow does not start',
  ),
  airflow('status', DERIVED, [], '`status` fails, and names the missing key'),
  airflow('restored', DERIVED, [], 'the keys are restored as the manual says, and Airflow decrypts all variables'),
  pooler('install', DERIVED, [], 'one instance is installed with a pooler in transaction mode'),
  pooler(
    'migration',
    DERIVED,
    [],
    'a Job with `grantReadWrite()` leaves no advisory lock behind; one that chooses the pooler does',
  ),
  pooler(
    'own-names',
    DERIVED,
    [],
    'a client logs in with the variables of `environment`, and with its own reference to `$(PGPASSWORD)`',
  ),
  pooler('no-alert', DERIVED, [], 'in Prometheus, no alert fires for an idle pooler and a good backup'),
  pooler(
    'busy',
    DERIVED,
    [],
    'three users with 20 long transactions each wait for their own pools, which an alert names; other users log in directly and through the pooler',
  ),
  pooler('failed-backup', DERIVED, [], 'a failed backup alerts within 15 minutes, until the next one is completed'),
  pooler('refused-backup', DERIVED, [], 'so does a backup that the plugin fails, because the store refuses it'),
  pooler(
    'oversized',
    DERIVED,
    [],
    "the control: with PgBouncer's own size of pools, the same users lock out a direct login",
  ),
  pooler('down', DERIVED, [], 'a pooler without pods alerts'),
  snapshots('scheduled', DERIVED, [], 'the schedule takes snapshots of the data volume and the WAL volume'),
  snapshots(
    'alerts',
    DERIVED,
    RECOVERY,
    'a failed and a missing snapshot alert in Prometheus, despite a later base backup',
  ),
  snapshots(
    'retention',
    DERIVED,
    [],
    "old snapshots are deleted, but not the newest complete one, a later one, or another archive's",
  ),
  snapshots('standby', DERIVED, [], 'a new standby starts from the snapshot, and gets the later rows'),
  snapshots(
    'restore',
    POINT,
    RECOVERY,
    'the cluster and its base backups are deleted; restores from the snapshot have all later rows, or those up to a moment',
  ),
  snapshots('no-wal', DERIVED, RECOVERY, "with another cluster's archive, `preflight` warns and the restore fails"),
];
