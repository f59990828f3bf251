import { KAFKA_ACCIDENTS } from '../../../systems/kafka/accidents';
import { testAccidents } from '../experiment';

testAccidents(KAFKA_ACCIDENTS);
