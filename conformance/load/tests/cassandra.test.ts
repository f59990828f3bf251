import { loadedCassandra } from '../systems/cassandra';
import { testSizes } from '../test-sizes';

testSizes('cassandra', loadedCassandra);
