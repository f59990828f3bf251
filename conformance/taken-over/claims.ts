// The claims of the experiments with installations of released versions.
import { Claim, claim, DERIVED, KEEPS, ONCE, SERVES } from '../harness/claim';
import { Rule } from 'cdk8s-data';

const kafka = claim('taken-over-kafka');
const postgresql = claim('taken-over-postgresql');
const valkey = claim('taken-over-valkey');
const flink = claim('taken-over-flink');
const cassandra = claim('taken-over-cassandra');
const capture = claim('taken-over-capture');
const held = claim('taken-over-held');
const reboot = claim('held-reboot');
const baseline = claim('taken-over-baseline');

export const TAKEN_OVER_CLAIMS: readonly Claim[] = [
  kafka('install', DERIVED, [], 'the manifests of the first release are applied to an empty cluster'),
  kafka(
    'interrupted',
    SERVES,
    [],
    'all current objects except StatefulSets are applied while a broker is down: the old rebalance Job ends, and the broker starts from its old template',
  ),
  kafka(
    'unpruned',
    `${KEEPS}, ${SERVES}`,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'the current manifests are applied, and nothing is deleted: each pod is replaced once',
  ),
  kafka(
    'topics',
    DERIVED,
    [],
    'a Job of the release still tries to set another retention: the network policy locks it out, and the topic has the declared one',
  ),
  kafka('install-again', DERIVED, [], 'the manifests of the first release are applied to an empty cluster'),
  kafka(
    'pruned',
    KEEPS,
    [Rule.UPDATE_SERIAL, Rule.AVAILABILITY_PAUSE],
    'the current manifests are applied with pruning; a broker and a controller of the release crash before they are replaced, and start again',
  ),
  postgresql(
    'postgresql',
    KEEPS,
    [],
    'one apply takes over PostgreSQL of the release 622ad5b: running clients keep their passwords, `initSql` does not run again, and backups continue',
  ),
  valkey(
    'valkey',
    SERVES,
    [],
    'a Valkey cache of the release 622ad5b is updated by one apply while a client writes; keys and passwords stay',
  ),
  valkey('valkey-volumes', SERVES, [], 'the same with volumes'),
  flink(
    'flink',
    ONCE,
    [],
    'a running named run of the release 622ad5b gets `release`: it continues from its last checkpoint, and each record is counted once',
  ),
  flink('flink-store', ONCE, [], 'the same for a named run of 7a4735d, after all objects except its volume are lost'),
  cassandra(
    'cassandra',
    SERVES,
    [],
    'a Cassandra ring of the release 622ad5b is updated while a client writes with its password',
  ),

  capture(
    'install',
    DERIVED,
    [],
    'the release 2f5c2a9e makes a backup, and captures a NULL as the default of its column',
  ),
  capture(
    'take-over',
    ONCE,
    [],
    'one apply updates PostgreSQL, Kafka and the capture under a writer; later NULLs arrive as null',
  ),
  capture('old-backup', DERIVED, [], 'a new cluster starts from the backup of the release'),
  capture('new-backup', DERIVED, [], 'a new cluster starts from a later backup in the same store'),
  capture('repair', DERIVED, [], '`snapshotAgain` corrects the rows that the release has captured wrongly'),

  reboot('reboot', DERIVED, [], 'a setting changes under a hold, and a node restarts: its pods keep the former value'),
  reboot('replacement', DERIVED, [], 'control: an evicted pod returns with the new value'),
  held('install', DERIVED, [], 'Kafka, Valkey and both kinds of PostgreSQL of the release 57dafa72 are installed'),
  held(
    'hold',
    DERIVED,
    [],
    'one apply brings this version, a changed setting and `holdRestarts`: no held pod restarts',
  ),
  held(
    'grants',
    DERIVED,
    [],
    'under the hold, each client loses one right, and gains one for a new topic, key or database',
  ),
  held('backup', DERIVED, [], 'CloudNativePG takes a base backup while its primary waits for the switchover'),
  held('status', DERIVED, [], '`status` calls all clusters healthy, and names the pods that wait for a restart'),
  held(
    'container-restart',
    KEEPS,
    [],
    'the containers of a held pod of each StatefulSet are killed, and start again in it',
  ),
  held('eviction', KEEPS, [], 'a held pod of each StatefulSet is evicted, and returns with the new setting'),
  held(
    'release',
    KEEPS,
    [Rule.UPDATE_SERIAL],
    '`holdRestarts: false` restarts one cluster after the other, Valkey one member at a time, while the others keep their pods',
  ),

  baseline(
    'install',
    DERIVED,
    [],
    'three Kafka brokers, Valkey and both kinds of PostgreSQL of the release 260261f6 are installed, each with a client that keeps writing',
  ),
  baseline(
    'hold',
    KEEPS,
    [],
    'the unchanged program is applied with this version and `holdRestarts`: no held pod restarts',
  ),
  baseline('grants', DERIVED, [], 'the Jobs of this version grant and revoke rights on the held servers'),
  baseline('backups', DERIVED, [], 'both kinds of PostgreSQL take a backup into the folder that the release has used'),
  baseline(
    'container-restart',
    KEEPS,
    [],
    'the containers of a held pod of each StatefulSet are killed, and start again with the new ConfigMaps',
  ),
  baseline('release', KEEPS, [Rule.UPDATE_SERIAL], '`holdRestarts: false` replaces the outdated pods of all clusters'),
  baseline(
    'flink',
    ONCE,
    [],
    'a Flink job of the release 260261f6 gets this version with a higher `release`, and continues from its last checkpoint',
  ),
];
