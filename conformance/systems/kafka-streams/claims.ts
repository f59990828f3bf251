// The claims of the experiments with Kafka Streams.
import { Claim, claim, DERIVED, ONCE, SURVIVES_ZONE } from '../../harness/claim';
import { Rule } from 'cdk8s-data';

const STAYS = 'a restart moves no state';
const proves = claim('kafka-streams', 'Kafka Streams');
const NOT_TWICE = 'no input is added to a store twice';

export const KAFKA_STREAMS_CLAIMS: readonly Claim[] = [
  proves(
    'install',
    DERIVED,
    [],
    'a broker and a counting program with two pods are installed; the program creates its internal topics',
  ),
  proves(
    'stranger',
    DERIVED,
    [],
    'a pod without a grant is refused on each port of the program, while its other pod connects; with a policy that admits it, it connects too',
  ),
  proves(
    'roll',
    STAYS,
    [Rule.UPDATE_SERIAL, Rule.SHUTDOWN_GRACE],
    'a setting changes and both pods are replaced; no task moves',
  ),
  proves(
    'rejoin',
    STAYS,
    [],
    '`topologyVersion` changes and both pods join as new members; their transactions outlast the rebalances',
  ),
  proves('kill', ONCE, [Rule.DELIVERY_END_TO_END], 'the process of a pod is killed', 'a pod crashes'),
  proves(
    'lose-volume',
    ONCE,
    [Rule.CHECKPOINT_DURABLE],
    'a pod is killed, and comes back with an empty volume; if it had an open transaction, consumers wait for [its timeout](../../kafka-streams/README.md#failures)',
    'the disk of a pod is lost',
  ),
  proves(
    'scale-out',
    ONCE,
    [Rule.PLACEMENT_DOMAINS],
    'two pods become four in three zones; each standby replica is in another zone than its task',
  ),
  proves('scale-in', ONCE, [], 'four pods become two, and the claims of the others are deleted'),
  proves(
    'lose-zone',
    SURVIVES_ZONE,
    [Rule.PLACEMENT_DOMAINS],
    'the zone of a pod is lost; the other pod continues with its standby replicas',
  ),
  proves(
    'at-least-once',
    ONCE,
    [Rule.DELIVERY_END_TO_END],
    'control: with `AT_LEAST_ONCE`, a killed pod counts orders twice',
  ),
  proves(
    'no-standby',
    SURVIVES_ZONE,
    [],
    'control: without standby replicas, the other pod first restores the state of a lost one',
  ),
  ...Object.entries({
    'first-start': 'the check admits a new program, also with uncommitted records in its changelog',
    'expired': 'the offsets expire; the program is refused until they are set as the error says',
    'unchecked': 'control: the group is deleted, and the program starts without the check',
    'reset': 'the group is deleted; the program is refused until its internal topics and its volume are deleted',
  }).map(([name, done]) => claim('kafka-streams-offsets')(name, NOT_TWICE, [Rule.DATA_INTEGRITY], done)),
];
