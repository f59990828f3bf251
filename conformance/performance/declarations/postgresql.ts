// The measured cluster has the library's defaults, apart from its small size.
import { PostgresDeclaration } from '../../systems/postgresql/declaration';

export const POSTGRESQL: PostgresDeclaration = { namespace: 'performance-postgresql', name: 'shop', witness: true };
