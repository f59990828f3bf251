// The suites of examples/shop, and of the options of grants that it does not use.
import { development, withoutJvm } from './example';
import { PROGRAMS } from './guide';
import { declare } from './options/declaration';
import { declare as declareSecrets } from './secrets/declaration';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG } from '../images/cloudnative-pg/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { POSTGRESQL_18 } from '../images/postgresql-18/recipe';
import { FORECAST, REPORT, SALES } from '../images/shop/jobs';
import { MAILER, MINIFLUX, WEB } from '../images/shop/recipe';
import { HAPROXY, VALKEY_9 } from '../images/valkey/recipe';

const IMAGES = [POSTGRESQL_18, VALKEY_9, HAPROXY, BASH, WEB, MAILER, MINIFLUX];
const COMMON = { worlds: [], nodes: true };

export const SHOP_SUITES: readonly Suite[] = [
  {
    ...COMMON,
    name: 'shop-smoke',
    file: 'shop/tests/shop-smoke.test.ts',
    about:
      'Django, Celery, BullMQ and Miniflux work with only their grants, also after restarts and with a changed password',
    declared: withoutJvm,
    images: IMAGES,
  },
  {
    ...COMMON,
    name: 'shop',
    file: 'shop/tests/shop.test.ts',
    about:
      'the commands of the guide install the shop on one node, and an order travels through all systems, also after a restart of each',
    declared: () => [
      ...development(),
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'guide' }, data: PROGRAMS },
    ],
    images: [...IMAGES, SALES, REPORT, FORECAST],
    kafka: true,
    long: true,
  },
  {
    ...COMMON,
    name: 'grant-options',
    file: 'shop/tests/grant-options.test.ts',
    about: 'real clients work with each dialect of URLs, without TLS and without a user name',
    declared: declare,
    images: [...IMAGES, CASSANDRA],
    powerOverNodes: true,
    long: true,
  },
  {
    ...COMMON,
    name: 'grant-secrets',
    file: 'shop/tests/grant-secrets.test.ts',
    about:
      'CloudNativePG and Kafka write the Secrets of their clients, also for another namespace, and a job gets a bundle of authorities',
    declared: declareSecrets,
    images: [POSTGRESQL, BASH, WEB, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN],
    kafka: true,
    long: true,
  },
];
