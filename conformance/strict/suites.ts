// The suite with all restrictions of a cluster at once.
import { declare } from './declaration';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { FORECAST, REPORT, SALES } from '../images/shop/jobs';
import { MAILER, WEB } from '../images/shop/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';

export const STRICT_SUITES: readonly Suite[] = [
  {
    name: 'strict-cluster',
    file: 'strict/tests/strict-cluster.test.ts',
    about:
      'the systems of the shop and Cassandra work with assigned user ids, a quota, default deny, ndots 1, another domain and the rights of one namespace',
    worlds: [],
    declared: () => declare(true),
    images: [POSTGRESQL, RCLONE, VALKEY, HAPROXY, BASH, CASSANDRA, WEB, MAILER, SALES, REPORT, FORECAST],
    kafka: true,
    objectStore: true,
    nodes: true,
    powerOverNodes: true,
    long: true,
  },
];
