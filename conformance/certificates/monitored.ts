// The clusters whose alerts on certificates are evaluated. The suite `rules` evaluates those of Kafka.
import { KubeObject } from '../harness/kubernetes/api';
import { declare as declareCassandra, THREE } from '../systems/cassandra/declaration';
import { COMPLETE, declare as declareOperated } from '../systems/postgresql/cloudnative-pg/declaration';
import { POSTGRES, VALKEY } from '../watched/declaration';

export const MONITORED: readonly { readonly prefix: string; readonly declare: () => KubeObject[] }[] = [
  { prefix: 'Postgres', declare: () => POSTGRES.declare({ metrics: true }) },
  { prefix: 'Postgres', declare: () => declareOperated(COMPLETE) },
  { prefix: 'Valkey', declare: () => VALKEY.declare({ metrics: true }) },
  { prefix: 'Cassandra', declare: () => declareCassandra(THREE) },
];
