import { CLOUDNATIVE_PG_TARGET } from '../../systems/postgresql/cloudnative-pg/gray-failures';
import { testTarget } from '../test-target';

testTarget(CLOUDNATIVE_PG_TARGET);
