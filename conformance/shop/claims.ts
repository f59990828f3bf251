// The claims of the experiments with examples/shop and with the options of grants.
import { Claim, claim, DERIVED } from '../harness/claim';

const of = (suite: string, experiments: Record<string, string>) =>
  Object.entries(experiments).map(([name, done]) => claim(suite)(name, DERIVED, [], done));

export const SHOP_CLAIMS: readonly Claim[] = [
  ...of('shop-smoke', {
    'install': 'the development variant of the shop is applied without Kafka and the jobs',
    'order':
      'Django stores an order, Celery charges it and BullMQ mails its receipt; Miniflux stores a session; Valkey refuses no command',
    'stranger':
      'a pod without a grant is refused on each port of PostgreSQL and Valkey, while a granted one connects; with a policy that admits it, it connects too',
    'migration': "the init container has migrated the database, and the application of the same pod can't drop a table",
    'cache': 'Django clears its cache: the results of Celery stay',
    'restart-postgresql': 'the pod of PostgreSQL is deleted: all clients work again, and none restarts',
    'restart-valkey': 'the same with the pod of Valkey',
    'password':
      'all passwords of PostgreSQL get special characters, and the setup Job runs again: the restarted clients work',
  }),
  ...of('shop', {
    'first-query':
      'the first program of the guide is applied with its commands, on one node, and a granted pod sends a query',
    'install': 'the whole program of the guide is applied with its commands',
    'order': 'an order passes through Django, Celery, BullMQ, Kafka and Flink into the database',
    'stranger':
      'a pod without a grant is refused on each port of Kafka and Flink, while a granted pod or a peer connects; with a policy that admits it, it connects too',
    'restart-postgresql':
      'the pod of PostgreSQL is deleted: the next order takes the same way, and no application restarts',
    'restart-valkey': 'the same with the pod of Valkey',
    'restart-kafka': 'the same with the broker of Kafka',
    'restart-flink': 'the same with the worker of Flink',
    'password': 'the passwords of the applications, of Spark and of the training get special characters',
    'night': 'the commands of the guide start Spark and the training: their results contain all orders',
  }),
  ...of('grant-options', {
    'install':
      'PostgreSQL, three pods of Valkey, Cassandra and their clients are applied, with a password that has special characters',
    'dialects': 'psycopg, asyncpg, SQLAlchemy with asyncpg and node-postgres connect with TLS, and have only their URL',
    'verified': 'the URL names the server by its IP address: each of them refuses the certificate',
    'plaintext': 'each of them connects without TLS with the URL of a grant that has `plaintext`',
    'rq': 'RQ runs a job with `grantFullAccess()`',
    'password-only':
      'a password with `passwordOnly` logs in to Valkey without a name, and that of another user does not',
    'handover': 'the primary of Valkey is deleted while redis-py writes without TLS, a user name or a timeout',
    'cassandra': 'the Jobs of Cassandra and Valkey write their keys into one Secret',
    'stranger':
      'a pod without a grant is refused on each port of Cassandra, Valkey and Sentinel, while a granted one connects; with a policy that admits it, it connects too',
    'password': 'a password of Valkey is changed, and the Job runs again: the Secret of a chart and the URL follow',
  }),
  ...of('grant-secrets', {
    'install': 'PostgreSQL on CloudNativePG, Kafka and their clients are applied',
    'url': 'psycopg connects to CloudNativePG with only its URL, which has a password with special characters',
    'kafka': 'kafka-python writes a record with the values from the Secret of a chart',
    'other-namespace':
      'the test copies the Secrets to another namespace with the rights of the External Secrets Operator: the client there connects',
    'bundle': 'a training job verifies PostgreSQL and Kafka with one file of authorities',
  }),
];
