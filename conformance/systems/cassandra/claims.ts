// The claims of the experiments with Cassandra.
import { Claim, claim, DERIVED, KEEPS, SERVES, SURVIVES_NODE, SURVIVES_ZONE } from '../../harness/claim';
import { Rule } from 'cdk8s-data';

const ONE_RING = 'all members form one ring',
  REPAIRED = 'members are repaired in turn';
const proves = claim('cassandra', 'Cassandra'),
  disks = claim('cassandra-disks', 'Cassandra'),
  changes = claim('cassandra-changes'),
  control = claim('cassandra-controls');

export const CASSANDRA_CLAIMS: readonly Claim[] = [
  proves(
    'install-without-zone',
    ONE_RING,
    [Rule.PLACEMENT_DOMAINS],
    'two members form a ring and accept writes while a zone is missing; the third joins it in its own rack',
  ),
  proves('default-login', DERIVED, [Rule.SECURITY_AUTHENTICATED], 'the login cassandra/cassandra is refused'),
  proves('plaintext', DERIVED, [Rule.SECURITY_ENCRYPTED], 'a client without TLS is refused'),
  proves(
    'grants',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    "workloads log in with their variables; a reader can't write, and a writer can't use other keyspaces or manage roles",
  ),
  proves(
    'replicated',
    SURVIVES_ZONE,
    [Rule.REPLICATION_COPIES, Rule.SECURITY_ENCRYPTED],
    '`system_auth` and the keyspace have three copies; all connections between members use TLS',
  ),
  proves(
    'metrics',
    DERIVED,
    [],
    'the members serve all metrics that the alerts and the dashboard need, and promtool fires no alert with them',
  ),
  proves(
    'repair',
    REPAIRED,
    [],
    'a member misses rows for which no hints are kept; the interval of repairs is shortened from a day to a second, and the scheduler restores them',
  ),
  proves(
    'roll',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.SHUTDOWN_GRACE],
    'all pods are replaced, and each write finds a quorum',
    'rolling restart',
  ),
  proves(
    'drain',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'a member is evicted from a closed zone; a second eviction is refused, and the metrics fire `CassandraMemberDown`',
  ),
  proves('kill', SURVIVES_NODE, [Rule.REPLICATION_COPIES], 'a member is killed', 'a member crashes'),
  proves('frozen', SERVES, [Rule.DISRUPTION_BUDGET], 'a member is frozen: no other may be evicted, and it restarts'),
  proves(
    'zone',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.REPLICATION_COPIES],
    'a zone is lost and comes back; meanwhile a new client logs in and reads all rows',
    'a zone is lost',
  ),
  proves(
    'all-stopped',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'all members are killed at once, and come back in new pods',
    'all members crash at once',
  ),
  disks('install', ONE_RING, [Rule.PLACEMENT_DOMAINS], 'three members are installed in three zones'),
  disks(
    'empty-disk-0',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'member 0 is killed, and restarts in the same pod with an empty volume; when it is Ready, it has all earlier rows',
    'the disk of a member is lost',
  ),
  disks('empty-disk-0-again', KEEPS, [Rule.REPLICATION_COPIES], 'the same member loses its volume again'),
  disks(
    'empty-disk-1',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'member 1 starts in a new pod with an empty volume, and is killed again during its replacement; writes fail until it has restarted',
  ),
  disks(
    'empty-disk-2',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'all members are killed at once, and member 2 loses its claim, so that none of the first three volumes is left',
  ),
  disks(
    'three-to-six',
    SERVES,
    [Rule.PLACEMENT_DOMAINS],
    '`replicas` changes from 3 to 6; the new members join one at a time, the old ones restart in turn, and each rack has two',
  ),
  changes(
    'grow',
    KEEPS,
    [],
    'a ring with one copy of each row grows from one member to two; rows are deleted, and the new member forgets the deletions',
  ),
  changes(
    'not-decommissioned',
    KEEPS,
    [],
    'a member with data is declared as decommissioned; `guards.scaleIn` refuses that and lower `replicas`, and the setup Job reports it',
  ),
  changes(
    'decommission',
    KEEPS,
    [],
    'the second member is removed as the manual says; deleted rows come back only in a table that got no cleanup',
  ),
  changes(
    'upgrade',
    SERVES,
    [Rule.UPDATE_SERIAL],
    'three members change from 5.0.8 to 5.0.9, and each write finds a quorum',
  ),
  changes(
    'reduced-grant',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    'a writer becomes a reader, and can only read the table that it has created',
  ),
  changes(
    'restored-grant',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    'the user is removed and declared again as a writer; it can alter its own table, but no other',
  ),
  changes(
    'authority',
    DERIVED,
    [Rule.SECURITY_ENCRYPTED],
    'a client verifies the members with `caSecretName`; the port between members refuses the key in that Secret',
  ),
  control(
    'own-seeds',
    ONE_RING,
    [],
    'control: members that are their own seeds, as with the defaults of the official image, found three rings',
  ),
  control(
    'default-login',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    'control: the default superuser can log in if it is not disabled',
  ),
  control('plaintext', DERIVED, [Rule.SECURITY_ENCRYPTED], 'control: with `optional: true`, a client needs no TLS'),
  control(
    'no-repair',
    REPAIRED,
    [],
    'control: without the scheduler, none of the missed rows is restored in two minutes',
  ),
  control(
    'no-streaming',
    KEEPS,
    [],
    'control: a member that joins with an empty volume without copying data, as a seed does, is Ready and returns no earlier row',
  ),
  control(
    'one-copy',
    SURVIVES_ZONE,
    [Rule.REPLICATION_COPIES],
    'control: a keyspace with one copy rejects writes when a zone is lost',
  ),
];
