// The claims of the experiments with Valkey.
import { Claim, claim, DERIVED, SERVES, SURVIVES_NODE, SURVIVES_ZONE } from '../../harness/claim';
import { Rule } from 'cdk8s-data';

const LIMITED = 'a failure loses at most 15 s of writes', NOT_WIPED = 'an emptied primary does not wipe its replicas';
const proves = claim('valkey'), control = claim('valkey-controls');

export const VALKEY_CLAIMS: readonly Claim[] = [
  proves('install', DERIVED, [], 'a cache of three pods is installed in three zones'),
  proves('grant', DERIVED, [Rule.SECURITY_AUTHENTICATED, Rule.SECURITY_ENCRYPTED], 'a workload reads with its variables; other keys, administration and wrong passwords are refused'),
  proves('renew', SERVES, [Rule.SECURITY_ENCRYPTED], 'the certificate is renewed; all servers and Sentinels show it, and no container restarts'),
  proves('handover', SERVES, [Rule.SHUTDOWN_GRACE], 'the primary\'s pod is deleted; every connection without a timeout gets an answer or an error'),
  proves('roll', SERVES, [Rule.UPDATE_SERIAL, Rule.SHUTDOWN_GRACE], 'all pods of the cache are replaced while a client writes'),
  proves('drain', SERVES, [Rule.DISRUPTION_BUDGET], 'the primary is evicted from a closed node; a second eviction is refused'),
  proves('kill', NOT_WIPED, [], 'the primary\'s process is killed, and restarts without data'),
  proves('partition', LIMITED, [Rule.QUORUM_MAJORITY], 'all packets between the primary\'s zone and the others are dropped, while clients write on both sides'),
  proves('zone', SURVIVES_ZONE, [Rule.PLACEMENT_DOMAINS, Rule.QUORUM_MAJORITY], 'the primary\'s node, the only one of its zone, is lost and comes back'),
  proves('overfill', DERIVED, [], 'a client writes more than the memory limit of 256 MiB, also while a replica copies all data; the primary is not killed'),
  proves('install-volumes', DERIVED, [], 'three pods with volumes are installed'),
  proves('empty-disk', NOT_WIPED, [], 'the primary crashes, and comes back with an empty volume'),
  proves('all-stopped', LIMITED, [], 'all pods crash at once'),
  proves('all-stopped-empty-disk', NOT_WIPED, [], 'all pods crash at once, and the primary comes back with an empty volume'),
  proves('install-tuned', DERIVED, [], 'three pods with volumes of twice `maxmemory` are installed, while a user\'s `passwordSecret` does not exist'),
  proves('authority', DERIVED, [Rule.SECURITY_ENCRYPTED], 'a client verifies the servers with `caSecretName`; the key in that Secret does not log in'),
  proves('password', DERIVED, [Rule.SECURITY_AUTHENTICATED], 'a `passwordSecret` is changed; only its user is disconnected, and no container restarts'),
  proves('long-script', DERIVED, [], 'with `failoverAfter` of 50 s, a script of 12 s gets its answer, and the primary stays'),
  proves('handover-tuned', SERVES, [Rule.SHUTDOWN_GRACE], 'with the same `failoverAfter`, the primary\'s pod is deleted'),
  proves('small-volume', DERIVED, [], 'keys that fill two thirds of `maxmemory` are overwritten four times; the files always fit on the volumes'),
  proves('install-single', DERIVED, [], 'a cache of one pod is installed'),
  proves('users', DERIVED, [Rule.SECURITY_AUTHENTICATED], 'a user is added and removed; no container restarts'),
  proves('bitnami', DERIVED, [], 'the commands of docs/valkey/README.md copy a server with the names, user and settings of Bitnami\'s chart'),
  proves('one-to-three', DERIVED, [], 'the cache grows from one pod to three while a client writes'),
  proves('three-to-five', SERVES, [Rule.QUORUM_ODD_VOTERS], 'it grows to five'),
  proves('five-to-three', DERIVED, [Rule.QUORUM_ODD_VOTERS], 'it shrinks to three, and the Sentinels forget the removed pods'),
  proves('install-single-volume', DERIVED, [], 'one pod with a volume is installed'),
  proves('restore', DERIVED, [], 'the commands of docs/valkey/README.md make a backup, and restore it after a key was renamed'),
  proves('install-redis', DERIVED, [], 'the same cache is installed with the image of Redis 7.2'),
  proves('drain-redis', SERVES, [Rule.DISRUPTION_BUDGET], 'the primary of Redis is evicted'),
  proves('kill-redis', SURVIVES_NODE, [], 'the primary of Redis is killed, and restarts without data'),
  control('no-pause', SERVES, [], 'control: a primary that asks for a failover without pausing writes loses some in a rolling restart'),
  control('writes-alone', LIMITED, [], 'control: without `min-replicas-to-write`, a primary that is cut off accepts writes until the network is back'),
  control('no-budget', SERVES, [Rule.DISRUPTION_BUDGET], 'control: without the budget, two of three pods are evicted at once'),
  control('empty-restart', NOT_WIPED, [], 'control: a killed primary of a cache that starts as the primary again wipes its replicas'),
  control('no-failover', SURVIVES_ZONE, [], 'control: if the Sentinels don\'t act, writes stop with the primary\'s zone'),
  control('empty-disk', NOT_WIPED, [], 'control: a primary that starts with an empty volume wipes the volumes of its replicas'),
  control('all-stopped-empty-disk', NOT_WIPED, [], 'control: the same after a crash of all pods'),
  control('hanging-handover', SERVES, [], 'control: with HAProxy\'s retries and without its filter, connections without a timeout hang after a handover'),
  control('hanging-partition', SERVES, [], 'control: without the filter, connections without a timeout hang when the primary is cut off, also without retries'),
];
