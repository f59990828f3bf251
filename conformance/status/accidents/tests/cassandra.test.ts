import { CASSANDRA_ACCIDENTS } from '../../../systems/cassandra/accidents';
import { testAccidents } from '../experiment';

testAccidents(CASSANDRA_ACCIDENTS);
