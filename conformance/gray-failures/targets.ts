// The systems of the suite.
import { Target } from './target';
import { CLOUDNATIVE_PG_TARGET } from '../systems/postgresql/cloudnative-pg/gray-failures';
import { POSTGRESQL_TARGET } from '../systems/postgresql/gray-failures';
import { VALKEY_TARGET } from '../systems/valkey/gray-failures';

export const TARGETS: readonly Target[] = [POSTGRESQL_TARGET, CLOUDNATIVE_PG_TARGET, VALKEY_TARGET];
