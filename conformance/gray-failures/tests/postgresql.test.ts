import { POSTGRESQL_TARGET } from '../../systems/postgresql/gray-failures';
import { testTarget } from '../test-target';

testTarget(POSTGRESQL_TARGET);
