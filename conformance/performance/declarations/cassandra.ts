// The measured cluster has the library's defaults, apart from its small size.
import { CassandraDeclaration } from '../../systems/cassandra/declaration';

export const CASSANDRA: CassandraDeclaration = { namespace: 'performance-cassandra', replicas: 3 };
