// The claims of the suites of major upgrades.
import { Claim, claim, DERIVED, KEEPS, SERVES } from '../harness/claim';

const postgresql = claim('upgrades-postgresql');
const valkey = claim('upgrades-valkey');
const kafka = claim('upgrades-kafka');

export const UPGRADE_CLAIMS: readonly Claim[] = [
  postgresql('postgresql-17', DERIVED, [], 'one instance of PostgreSQL 17 is installed, and gets rows'),
  postgresql(
    'postgresql-refused',
    DERIVED,
    [],
    'only its version is changed to 18: the server refuses to start, and has its rows when the change is reverted',
  ),
  postgresql(
    'postgresql-18',
    DERIVED,
    [],
    'a cluster of version 18 starts from the last backup and gets the grant; after a restart it has the rows and the sequence',
  ),
  valkey('valkey-8', DERIVED, [], 'three pods of Valkey 8 with volumes are installed'),
  valkey('valkey-9', SERVES, [], 'they are upgraded to Valkey 9 while a client writes'),
  valkey(
    'valkey-reverted',
    SERVES,
    [],
    "version 8 is applied again: one pod can't read its volume, and the others serve until version 9 is back",
  ),
  valkey('valkey-back', DERIVED, [], 'a snapshot of Valkey 9 is restored into a new cluster of Valkey 8'),
  kafka(
    'kafka-new',
    DERIVED,
    [],
    'one broker of Kafka 4.4 is installed with topics, users and ACLs, and a setting changes without a restart',
  ),
  kafka(
    'kafka-upgraded',
    KEEPS,
    [],
    'one broker is upgraded from 4.3 to 4.4 while a client writes: first its binaries, then its metadata',
  ),
  valkey('redis-7', DERIVED, [], 'the commands of docs/valkey/README.md copy Redis 7.4; the keys survive a restart'),
  valkey('redis-8', DERIVED, [], 'the same for Redis 8'),
  valkey(
    'redis-dropped',
    DERIVED,
    [],
    'control: Valkey drops a `DELEX` of Redis 8 and has a wrong value; the check stops the move, and a second copy repairs it',
  ),
  valkey(
    'redis-foreign',
    DERIVED,
    [],
    'control: a hash field that expires fails the copy, and the check stops the move',
  ),
];
