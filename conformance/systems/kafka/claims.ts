// The claims of the experiments with Kafka.
import { KEDA_CLAIMS } from './keda/claims';
import { Claim, claim, DERIVED, KEEPS, SERVES, SURVIVES_NODE, SURVIVES_ZONE } from '../../harness/claim';
import { Rule } from 'cdk8s-data';

const rules = claim('rules');
const placement = claim('placement');
const smoke = claim('kafka-smoke');
const kafka = claim('kafka', 'Kafka');
const control = claim('kafka-controls');
const dayTwo = claim('kafka-day-two', 'Kafka');
const upkeep = claim('kafka-upkeep', 'Kafka');
const names = claim('kafka-names');
const grants = claim('kafka-grants');
const watched = claim('kafka-watched');
const hangs = claim('kafka-hangs', 'Kafka');

export const KAFKA_CLAIMS: readonly Claim[] = [
  rules(
    'exporter',
    DERIVED,
    [],
    "from Kafka's MBeans, the released JMX exporter creates exactly the series that the alerts need",
  ),
  rules('check', DERIVED, [], 'Prometheus can parse the alerts, and its linter reports nothing'),
  rules(
    'moments',
    `${SURVIVES_NODE}, ${KEEPS}, ${SERVES}`,
    [
      Rule.QUORUM_MAJORITY,
      Rule.REPLICATION_COPIES,
      Rule.REPLICATION_ACKNOWLEDGED_COPIES,
      Rule.DISRUPTION_BUDGET,
      Rule.AVAILABILITY_SINGLE_POINT,
      Rule.ELECTION_CLEAN,
      Rule.STORAGE_DURABLE,
    ],
    'simulated metrics of failures, and of harmless events that look similar: each alert fires only when its rule is violated',
  ),

  placement(
    'dozens-of-nodes',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.PLACEMENT_EQUAL_ZONES],
    'thirty brokers are placed on 48 nodes while a zone accepts no pods; then the zone opens, closes again and loses its disks',
  ),
  placement(
    'dozens-as-a-wish',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    'control: with placement as a preference, the open zones get too many brokers',
  ),

  smoke('install', DERIVED, [], 'all members become Ready on an empty cluster'),
  smoke(
    'roll',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'the brokers restart one at a time while clients write',
  ),
  smoke('kill', SURVIVES_NODE, [Rule.REPLICATION_COPIES], 'a broker is killed while clients write'),

  kafka(
    'install-zone-missing',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.QUORUM_MAJORITY],
    'the cluster is installed while a zone is missing, and the zone returns later',
  ),
  kafka(
    'clients',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED, Rule.SECURITY_ENCRYPTED],
    'clients with a certificate or a password can connect; four clients without valid credentials or permissions are rejected',
  ),
  kafka(
    'topics',
    DERIVED,
    [Rule.REPLICATION_COPIES],
    'a topic is created, gets more partitions, and a setting is changed and reset; removing partitions is rejected',
  ),
  kafka(
    'roll',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE, Rule.QUORUM_MAJORITY, Rule.SHUTDOWN_GRACE],
    'brokers and controllers restart in parallel, one of each at a time, while clients write',
    'rolling restart',
  ),
  kafka(
    'roll-max-unavailable',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE, Rule.QUORUM_MAJORITY, Rule.SHUTDOWN_GRACE],
    'the same with the feature gate MaxUnavailableStatefulSet',
  ),
  kafka(
    'roll-without-zone',
    `${SURVIVES_ZONE}, ${SERVES}`,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'with `guards.rollout`, a changed setting restarts all brokers while a zone is lost: no broker stops until the zone returns, and writes continue',
  ),
  kafka(
    'evict-brokers',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'evictions of two brokers are requested at the same time: one is granted',
  ),
  kafka(
    'drain',
    SERVES,
    [Rule.DISRUPTION_BUDGET, Rule.SHUTDOWN_DRAIN_LIMIT],
    'a node is drained and becomes available again',
    'a node is drained',
  ),
  kafka(
    'delete-starting',
    SERVES,
    [Rule.SHUTDOWN_GRACE],
    "the pod of a broker is deleted during its start script, and during Kafka's launcher: it ends without being killed",
  ),
  kafka(
    'kill-broker',
    SURVIVES_NODE,
    [Rule.REPLICATION_COPIES, Rule.AVAILABILITY_SINGLE_POINT],
    'a broker is killed',
    'a broker crashes',
  ),
  kafka(
    'kill-active-controller',
    SURVIVES_NODE,
    [Rule.QUORUM_MAJORITY, Rule.QUORUM_ODD_VOTERS],
    'the active controller is killed',
  ),
  kafka(
    'kill-all',
    KEEPS,
    [Rule.REPLICATION_ACKNOWLEDGED_COPIES, Rule.ELECTION_CLEAN],
    'all processes are killed at once',
    'all servers crash at once',
  ),
  ...[0, 1, 2].map((ordinal) =>
    kafka(
      `lose-disks-${ordinal}`,
      KEEPS,
      [Rule.REPLICATION_ACKNOWLEDGED_COPIES, Rule.STORAGE_DURABLE],
      `all members restart, broker ${ordinal} and controller ${ordinal} with empty disks; if that broker waits, the manual's election follows`,
    ),
  ),
  kafka(
    'lose-last-leader',
    KEEPS,
    [Rule.ELECTION_CLEAN],
    'the last leader returns with an empty disk after a crash of all members, and waits for the election of the manual',
  ),
  kafka('laggard-first', KEEPS, [Rule.ELECTION_CLEAN], 'all brokers stop, and one that missed messages returns first'),
  kafka(
    'install-founder-late',
    DERIVED,
    [Rule.PLACEMENT_EQUAL_ZONES],
    'six brokers on six nodes are installed, with zones from pod labels; the disk of the controller that bootstraps the cluster is two minutes late',
  ),
  kafka(
    'lose-zone-three',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.REPLICATION_COPIES, Rule.QUORUM_MAJORITY],
    '3 brokers: a zone is lost, a broker in another zone restarts, and the zone returns',
  ),
  kafka(
    'lose-zone-six',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.PLACEMENT_EQUAL_ZONES, Rule.REPLICATION_COPIES],
    '6 brokers: a zone is lost, a broker in another zone restarts, and the zone returns',
    'a zone is lost, and another broker restarts',
  ),

  control(
    'no-gate',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'control: without readiness probe and preStop hook, the next broker restarts while copies are still out of sync',
  ),
  control(
    'roll-behind',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'the same with both: the next broker restarts when all copies are in sync, and no message is rejected',
  ),
  control(
    'no-budget',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'control: without a PodDisruptionBudget, two brokers are evicted at the same time',
  ),
  control(
    'one-copy',
    KEEPS,
    [Rule.REPLICATION_COPIES, Rule.REPLICATION_ACKNOWLEDGED_COPIES],
    'control: with one copy of each partition, an emptied disk loses messages',
  ),
  control(
    'unclean-election',
    KEEPS,
    [Rule.ELECTION_CLEAN],
    'control: with unclean leader elections, a broker that missed messages returns first and becomes leader: messages are lost',
  ),
  control(
    'ordered-ready',
    DERIVED,
    [],
    'control: with the policy OrderedReady, a new cluster does not start, because the first controller waits until the others report empty volumes',
  ),
  dayTwo('install', DERIVED, [], 'three brokers are installed, and the rebalance moves no partition'),
  dayTwo(
    'grow-to-four',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'a fourth broker is added: it gets its share of the partitions, and the replication throttles are removed',
    'a broker is added',
  ),
  dayTwo(
    'grow-to-six',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'two more brokers are added, and the rebalance is killed while partitions move',
  ),
  dayTwo(
    'shrink-to-three',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'three brokers are drained and then removed',
    'three of six brokers are removed',
  ),
  upkeep(
    'install',
    DERIVED,
    [],
    'three brokers and controllers of Kafka 4.2.0 are installed; controllers that fail to register (KAFKA-20247) are restarted manually',
  ),
  upkeep(
    'outside',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED, Rule.SECURITY_ENCRYPTED],
    'an external client reaches each broker through its node port; a client without a certificate is rejected',
  ),
  upkeep(
    'upgrade',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    "one commit upgrades binaries and metadata to 4.3.1: the metadata version can't be raised, not even manually, before all members are upgraded",
    'upgrade to the next version',
  ),
  upkeep('lower-metadata', DERIVED, [], 'an older metadata version is declared: the Job rejects it permanently'),
  upkeep(
    'live-setting',
    SERVES,
    [],
    'a setting that Kafka applies at run time is declared and removed: all brokers use it, and none restarts',
  ),
  upkeep(
    'rolled-setting',
    SERVES,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'a setting that needs a restart is declared: the members restart one at a time',
  ),
  upkeep(
    'renew',
    SERVES,
    [Rule.SECURITY_AUTHENTICATED, Rule.UPDATE_SERIAL],
    'the certificates of all members are renewed: each member restarts itself when it is safe',
  ),
  upkeep(
    'lose-disk-broker',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'the disk of one broker is emptied while the others serve clients',
    'the disk of a broker is lost',
  ),
  upkeep(
    'lose-disk-controller',
    KEEPS,
    [Rule.QUORUM_MAJORITY],
    'the disk of one controller is emptied while the others run',
  ),
  dayTwo('no-lifting', KEEPS, [], 'control: a rebalance that never checks its throttles leaves them in place'),
  dayTwo(
    'no-draining',
    KEEPS,
    [Rule.REPLICATION_COPIES],
    'control: a broker is removed without draining: partitions have too few copies',
  ),

  watched('install', DERIVED, [], 'members with the agent of the JMX exporter become Ready on an empty cluster'),
  watched('well', DERIVED, [], 'the metrics of real servers include all that the alerts need, and no alert fires'),
  watched(
    'two-gone',
    `${SURVIVES_NODE}, ${SERVES}`,
    [
      Rule.REPLICATION_COPIES,
      Rule.REPLICATION_ACKNOWLEDGED_COPIES,
      Rule.DISRUPTION_BUDGET,
      Rule.AVAILABILITY_SINGLE_POINT,
    ],
    'two of three brokers are stopped: from the metrics of the others, exactly the four alerts for this case fire',
  ),
  watched('back', DERIVED, [], 'both brokers have returned: no alert fires'),

  hangs(
    'frozen-broker',
    `${SURVIVES_NODE}, ${SERVES}`,
    [Rule.DISRUPTION_BUDGET],
    'a broker is stopped with SIGSTOP: it becomes not Ready, the eviction of another is refused, and it is restarted',
    'a broker stays frozen',
  ),
  hangs(
    'frozen-controller',
    `${SURVIVES_NODE}, ${SERVES}`,
    [Rule.DISRUPTION_BUDGET],
    'the same for the active controller',
    'the active controller stays frozen',
  ),
  hangs('slow', DERIVED, [], 'control: a broker runs for one second in every seven, and all members stay Ready'),
  hangs(
    'lost-quorum',
    DERIVED,
    [],
    'control: no controller reaches another; all members stay Ready, and no alert names a broker',
  ),
  hangs('long-recovery', DERIVED, [], 'control: the start after a crash makes no progress, and is not interrupted'),
  hangs(
    'isolated',
    KEEPS,
    [Rule.REPLICATION_COPIES, Rule.ELECTION_CLEAN],
    'a broker is cut off from the other brokers: `KafkaBrokerIsolated` names it, and writes continue when its pod is deleted',
    'a broker stays cut off from the other brokers',
  ),
  hangs(
    'unreachable',
    KEEPS,
    [Rule.REPLICATION_COPIES, Rule.ELECTION_CLEAN],
    'the same if the other brokers do not reach it, while it still reaches them',
    'a broker stays unreachable for the other brokers',
  ),
  hangs(
    'healthy-deleted',
    SERVES,
    [],
    'control: while a broker is cut off, the preStop hook delays the stop of a healthy one',
  ),
  hangs(
    'hung-disk',
    KEEPS,
    [Rule.REPLICATION_COPIES, Rule.DISRUPTION_BUDGET],
    "a broker's volume is frozen: it becomes not Ready, `KafkaBrokerStalled` names it, and writes continue when its pod is deleted",
    'the disk of a broker keeps hanging',
  ),
  hangs('uninstall', DERIVED, [], 'all objects are deleted, and the preStop hooks do not wait for each other'),

  control(
    'soft-placement',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    'control: with placement as a preference, two members share a zone while another zone is missing',
  ),

  grants(
    'install',
    DERIVED,
    [],
    'one broker gets users with long names, and passwords with quotes, backslashes and non-ASCII characters',
  ),
  grants('not-applied', DERIVED, [], 'control: the comparison detects a revocation that was not applied'),
  grants(
    'history',
    DERIVED,
    [],
    'seeded changes of users, grants and passwords, three with a broken Secret: exactly the declared and the hand-made logins and ACLs work, and `access` lists the declared',
  ),

  names('install', DERIVED, [], 'three brokers and three controllers are installed without options for the network'),
  names(
    'short-names',
    DERIVED,
    [],
    'control: musl with `ndots: 1` resolves no name that the manifests, the brokers or the quorum use',
  ),
  names(
    'restrict',
    `${KEEPS}, ${SERVES}`,
    [Rule.UPDATE_SERIAL],
    '`fullDnsNames` and `egress` are declared, and the namespace denies by default while all members restart',
  ),
  names(
    'full-names',
    DERIVED,
    [],
    'musl with `ndots: 1` resolves all these names, also those of the voters in the metadata log',
  ),
  names(
    'stranger',
    DERIVED,
    [],
    'a pod without a grant is refused on each port of a broker and of a controller, while a granted pod or a peer connects',
  ),
  ...KEDA_CLAIMS,
];
