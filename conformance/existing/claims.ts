// The claims of the experiments with systems that the library did not create.
import { Claim, claim, DERIVED } from '../harness/claim';

const claimsOf = (suite: string, experiments: Record<string, string>) =>
  Object.entries(experiments).map(([name, done]) => claim(suite)(name, DERIVED, [], done));

export const EXISTING_CLAIMS: readonly Claim[] = [
  ...claimsOf('existing-valkey', {
    'valkey-install':
      'clients are applied in a namespace that denies egress, for a server with TLS on another port that refuses `ACL` and `CONFIG`',
    'valkey-logins':
      'redis-py logs in with its variables and with its URL: with a password alone, and with a user name from the Secret. No other key of the Secret is in its pod',
    'any-server':
      'the same server is a `DataServer`: redis-py logs in with the variables of `environment`, and with a URL that a Job in the image of bash has written',
    'valkey-public-roots':
      "the server's CA is among the public roots of the script image: redis-py and ioredis verify it with the copy, and refuse it without",
    'valkey-egress': 'a client whose `addresses` name another range does not reach the server',
    'selected-pods':
      'hand-written pods get grants by `Pods.select()`: they connect to that server and to a declared PostgreSQL, which refuses a pod with the same Secret and other labels',
    'other-namespace':
      'the test copies the Secrets with the rights of the External Secrets Operator: redis-py logs in there, and psycopg with the URL of a `SharedUser` of another program',
    'valkey-rotation':
      'the Secret gets another password: the variables of a restarted client have it without a Job, and its URL after the Job',
    'valkey-foreign': 'a foreign application has written over one connection all the time, without an error',
  }),
  ...claimsOf('existing-kafka', {
    'kafka-install':
      'two programs create their topics and ACLs on a broker on which resources without ACLs are open, with SCRAM and with mTLS. Neither administrator is a super user',
    'kafka-spring':
      'Spring Boot writes and reads with only the variables of its grant: with SCRAM on that broker, and with a certificate on a declared cluster',
    'kafka-logins':
      "librdkafka logs in with SCRAM-SHA-512, PLAIN and a certificate; Java with PLAIN, SCRAM-SHA-256 and the user's own settings",
    'kafka-ui': 'a user with `allowInspect()` reads the settings and the groups of a declared cluster',
    'kafka-mirror':
      'Kafka Connect runs on that broker, and mirrors a topic from an existing source that has a password and an ACL by prefix',
    'kafka-acls':
      "grants on foreign topics, a foreign group, the other program's topic and the whole cluster create no ACL; those on unused names do",
    'kafka-change':
      'a topic grows and loses a setting, and a client its grant. A setting and an ACL that were added by hand stay',
    'kafka-foreign-topic': 'a program declares a shorter retention for a foreign topic, and its Job fails',
    'kafka-foreign':
      'a foreign application has written and read all the time without an error, and the foreign topics and ACLs are unchanged',
  }),
  ...claimsOf('existing-postgresql', {
    'postgresql-install':
      'two programs manage one server with TLS on another port, whose administrator is no superuser, from namespaces that deny egress',
    'postgresql-grants':
      "psql connects with its variables and its URL, and has exactly its grant. Neither program's user can open the other's database",
    'postgresql-connect':
      'without an administrator, a client logs in with a user name from the Secret, at an address that the certificate does not name',
    'postgresql-removal': 'one program removes a user, which loses its login. The other program keeps its own',
    'postgresql-import':
      'an import is killed midway, applied twice, and met by a client that migrates: all rows arrive before it connects. After the loss of the volume, the database stays closed',
    'postgresql-foreign':
      'a foreign application has written over one connection and over new ones all the time, without an error',
  }),
  ...claimsOf('existing-capture', {
    'postgresql-capture':
      'Debezium copies a table of such a database and its changes into Kafka. The removed capture leaves only the foreign slot',
  }),
  ...claimsOf('existing-example', {
    'example-declared':
      'the application of examples/managed runs on its development systems, in a namespace that denies egress: psycopg, redis-py, librdkafka and boto3 place orders with only their grants',
    'example-existing':
      'the same function runs it on existing servers of PostgreSQL, Valkey and Kafka, and their foreign applications notice nothing',
  }),
];
