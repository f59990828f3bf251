// The claims of the short runs of Cassandra and Kafka Connect.
import { Claim, claim, DERIVED } from '../harness/claim';

const proves = claim('images-smoke');

export const OFFICIAL_IMAGE_CLAIMS: readonly Claim[] = [
  proves('cassandra', DERIVED, [], 'one member of Cassandra starts, and cqlsh writes and reads a row with its grant'),
  proves(
    'capture',
    DERIVED,
    [],
    'a worker downloads Debezium, and a granted consumer reads the snapshot and a new row',
  ),
];
