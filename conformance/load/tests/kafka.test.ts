import { loadedKafka } from '../systems/kafka';
import { testSizes } from '../test-sizes';

testSizes('kafka', loadedKafka);
