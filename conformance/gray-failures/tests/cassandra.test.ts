import { CASSANDRA_TARGET } from '../../systems/cassandra/gray-failures';
import { testTarget } from '../test-target';

testTarget(CASSANDRA_TARGET);
