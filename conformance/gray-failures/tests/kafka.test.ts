import { KAFKA_TARGET } from '../../systems/kafka/gray-failures';
import { testTarget } from '../test-target';

testTarget(KAFKA_TARGET);
