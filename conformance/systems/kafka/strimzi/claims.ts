import { Claim, claim, DERIVED, KEEPS, SERVES, SURVIVES_NODE, SURVIVES_ZONE } from '../../../harness/claim';
import { Rule } from 'cdk8s-data';

const main = claim('strimzi', 'Kafka on Strimzi');
const options = claim('strimzi-options');
const retain = claim('strimzi-retain');

export const STRIMZI_CLAIMS: readonly Claim[] = [
  main(
    'install',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    'three brokers and three controllers start in three zones of two nodes each. The operator reconciles every 30 s, and Cruise Control has windows of 20 s',
  ),
  main(
    'roll',
    SERVES,
    [Rule.UPDATE_SERIAL],
    'the operator restarts all members while a client writes',
    'rolling restart',
  ),
  main('kill', SURVIVES_NODE, [Rule.REPLICATION_COPIES], 'a broker is killed with SIGKILL', 'a broker crashes'),
  main(
    'drain',
    SERVES,
    [Rule.DISRUPTION_BUDGET],
    'the node of a broker is drained, without the Drain Cleaner',
    'a node is drained',
  ),
  main(
    'zone',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS, Rule.QUORUM_MAJORITY],
    "a zone other than the operator's is lost, and meanwhile a broker in another zone restarts",
    'a zone is lost, and another broker restarts',
  ),
  main(
    'lose-disks',
    KEEPS,
    [Rule.REPLICATION_ACKNOWLEDGED_COPIES],
    'all members are killed, and a broker and a controller return with empty volumes; if that broker waits, the election of the manual follows',
    'all members crash, and two lose their volumes',
  ),
  main(
    'lose-last-leader',
    KEEPS,
    [Rule.ELECTION_CLEAN],
    'the last leader returns with an empty disk after a crash of all members, and waits for the election of the manual',
  ),
  main('scale-out', SERVES, [Rule.REPLICATION_COPIES], 'Cruise Control fills a fourth broker, and no other restarts'),
  main('scale-in', SERVES, [Rule.REPLICATION_COPIES], 'it is emptied and removed, and no other restarts'),
  main(
    'pruned-topic',
    KEEPS,
    [],
    'with simulated pruning, a topic that is removed from the manifests keeps its records',
  ),
  main('status', DERIVED, [], '`status` says at risk while a broker is missing, and healthy before and after'),
  main(
    'revoked-grant',
    DERIVED,
    [Rule.SECURITY_AUTHENTICATED],
    'a connected writer is refused when its user is pruned',
  ),

  options(
    'install',
    DERIVED,
    [],
    'the operator is vendored and installed under the pod security level `restricted`; one broker starts with a node affinity and a memory request below its limit, and `status` says healthy',
  ),
  options(
    'update',
    DERIVED,
    [],
    "the broker gets two listeners and `fsGroupChangePolicy`, and keeps the operator's `fsGroup` and its records",
  ),
  options(
    'listeners',
    DERIVED,
    [],
    "an admitted pod reads without TLS, with a password and anonymously; a pod with only a grant can't connect there",
  ),
  options(
    'all-operations',
    DERIVED,
    [],
    "a user with `ALL` on a prefix creates and deletes a topic there, and can't create another one",
  ),
  options(
    'removed-topics',
    DERIVED,
    [],
    "with simulated pruning, a removed topic keeps its records, one with `DESTROY` is deleted, and a removed user can't log in",
  ),
  options(
    'removed-cluster',
    DERIVED,
    [],
    'the removed cluster keeps running and admits no client; after a revert a granted client reads all records',
  ),
  options('deleted-cluster', DERIVED, [], 'the commands of the manual delete the removed cluster, and leave its PVC'),

  retain('install', DERIVED, [], 'a broker and three controllers start, and two topics get records'),
  retain(
    'pruned-topic',
    KEEPS,
    [],
    '`kubectl apply --prune` deletes a `KafkaTopic`, and Kafka refuses to delete its topic',
  ),
  retain(
    'deleted',
    KEEPS,
    [Rule.STORAGE_DURABLE],
    'after `kubectl delete -f` and an apply, the cluster has its ID, its CA and all records',
  ),
  retain('controller-disk', KEEPS, [], 'a controller gets a new PVC, and joins the others'),
  retain(
    'no-disks',
    KEEPS,
    [],
    'the cluster and all PVCs are deleted, and applied again: the members wait, and `status` says why; with the former files, all records are back',
  ),
  retain(
    'broker-disk',
    KEEPS,
    [],
    'the only broker gets a new PVC, and waits; after the commands of the manual, it takes writes, and is recorded again',
  ),
  retain('uninstalled', DERIVED, [], 'the commands of the manual delete the running cluster, and leave its PVCs'),
];
