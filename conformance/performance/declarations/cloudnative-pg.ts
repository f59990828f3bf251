// The measured cluster has the library's defaults, apart from its small size.
import { Declaration } from '../../systems/postgresql/cloudnative-pg/declaration';

export const CLOUDNATIVE_PG: Declaration = { namespace: 'performance-cnpg' };
