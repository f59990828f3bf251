import { VALKEY_TARGET } from '../../systems/valkey/gray-failures';
import { testTarget } from '../test-target';

testTarget(VALKEY_TARGET);
