// The claims of the experiments in a namespace with all restrictions.
import { Claim, claim, DERIVED } from '../harness/claim';

const RESTRICTED =
  'run as the user 1000680000 with the group 0, have `ndots: 1`, and refuse a pod without a grant on each port';

export const STRICT_CLAIMS: readonly Claim[] = Object.entries({
  'admission':
    'the namespace refuses a privileged pod, a fixed user id and a missing CPU limit; its admin can create nothing outside of it',
  'install':
    'that admin applies the shop: an order passes through Django, PostgreSQL, Celery, BullMQ and three pods of Valkey',
  'default-deny':
    'a pod without a policy reaches neither DNS, the API server nor the store, and no pod of another namespace reaches the web application',
  'domain': 'names end with another domain, and those with `cluster.local` are unknown',
  'databases-restricted': `PostgreSQL and Valkey ${RESTRICTED}`,
  'backup':
    'PostgreSQL is backed up into a store with a private CA in another namespace, and a second cluster starts from the backup',
  'restart': 'the pod of PostgreSQL and one of Valkey are deleted: the next order takes the same way',
  'stream': 'an order passes through Kafka and Flink, which writes a checkpoint into that store',
  'stream-restricted': `the broker, the controller, and the leader and the worker of Flink ${RESTRICTED}`,
  'cassandra': 'a granted client writes and reads a row',
  'cassandra-restricted': `the processes of Cassandra ${RESTRICTED}`,
  'night': 'Spark sums the orders with an executor, and the training reads the sums',
  'volume-of-root':
    'a training has its checkpoints on a volume that only root can write: its init container fails with the cause, and passes after `chmod`',
  'limits': 'no controller was refused a pod, and each container has a CPU limit and ephemeral storage',
}).map(([name, done]) => claim('strict-cluster')(name, DERIVED, [], done));
