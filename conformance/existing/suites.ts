// The suites of systems that the library did not create. Each system has a folder, and a file in tests/.
import { declareCapture } from './capture/declaration';
import { declareDevelopment, declareProduction } from './example/declaration';
import { Commit, declareFinance, declareShop } from './kafka/declaration';
import { declareAll as declarePostgresClients } from './postgresql/declaration';
import { declare as declareValkeyClients } from './valkey/declaration';
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { LIBRDKAFKA_CLIENT, SPRING_CLIENT } from '../images/kafka-clients/recipe';
import { ORDERS } from '../images/managed/recipe';
import { MIRROR_MAKER } from '../images/mirror-maker/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { POSTGRESQL_18 } from '../images/postgresql-18/recipe';
import { PUBLIC_ROOTS } from '../images/public-roots/recipe';
import { MAILER, WEB } from '../images/shop/recipe';
import { HAPROXY, VALKEY, VALKEY_9 } from '../images/valkey/recipe';
import { DEBEZIUM } from '../systems/kafka/connect/plugin';

const suite = suiteFactory({ group: 'existing' });

export const EXISTING_SUITES: readonly Suite[] = [
  suite(
    'valkey',
    "grants work on a Valkey server from hand-written manifests that is restricted like a provider's, and a foreign application never notices",
    {
      declared: declareValkeyClients,
      // The selected pods and the clients in another namespace also have grants on a declared PostgreSQL.
      images: [VALKEY, HAPROXY, BASH, PUBLIC_ROOTS, WEB, MAILER, POSTGRESQL],
    },
  ),
  suite(
    'kafka',
    "grants work on a Kafka broker from hand-written manifests that is restricted like a provider's, and a foreign application never notices",
    {
      declared: () => [...declareShop(Commit.MIRRORED), ...declareFinance()],
      images: [SPRING_CLIENT, LIBRDKAFKA_CLIENT, MIRROR_MAKER],
      kafka: true,
    },
  ),
  suite(
    'postgresql',
    "grants work on a PostgreSQL server from hand-written manifests that is restricted like a provider's, and a foreign application never notices",
    {
      declared: declarePostgresClients,
      images: [POSTGRESQL],
    },
  ),
  suite('capture', 'Debezium captures a table of an existing PostgreSQL, and a foreign application never notices', {
    declared: declareCapture,
    images: [POSTGRESQL],
    downloads: [DEBEZIUM.download],
    kafka: true,
  }),
  suite('example', 'the application of examples/managed runs on its development systems, and on existing servers', {
    declared: () => [...declareDevelopment(), ...declareProduction()],
    images: [ORDERS, BASH, POSTGRESQL, POSTGRESQL_18, VALKEY, VALKEY_9, HAPROXY, PUBLIC_ROOTS, WEB, LIBRDKAFKA_CLIENT],
    kafka: true,
    objectStore: true,
  }),
];
