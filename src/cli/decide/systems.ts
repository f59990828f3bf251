import { joinWithConjunction } from './questions';
import { formatMessage } from '../../core/guarantees/message';
import { nearestWord } from '../../core/guarantees/nearest';
import { UsageError, throwUsageError } from '../../core/manifests/read/usage-error';
import { SystemProfile } from '../../support/decide/profile';
import { CASSANDRA_PROFILE } from '../../systems/cassandra/commands/profile';
import { FLINK_PROFILE } from '../../systems/flink/commands/profile';
import { KAFKA_PROFILE } from '../../systems/kafka/commands/profile';
import { KAFKA_STREAMS_PROFILE } from '../../systems/kafka-streams/commands/profile';
import { POSTGRESQL_PROFILE } from '../../systems/postgresql/commands/profile';
import { SPARK_PROFILE, SPARK_STREAMING_PROFILE } from '../../systems/spark/commands/profile';
import { FRAMEWORKS } from '../../systems/training/commands/profile';
import { VALKEY_PROFILE } from '../../systems/valkey/commands/profile';

/** All systems that the library runs. A new one needs a file and a line here. */
export const SYSTEM_PROFILES: readonly SystemProfile[] = [
  KAFKA_PROFILE,
  POSTGRESQL_PROFILE,
  VALKEY_PROFILE,
  CASSANDRA_PROFILE,
  FLINK_PROFILE,
  KAFKA_STREAMS_PROFILE,
  SPARK_STREAMING_PROFILE,
  SPARK_PROFILE,
  ...FRAMEWORKS,
];

/** Well-known systems without a table of operations, each with the operator that a table would describe. */
export const UNSUPPORTED_SYSTEMS: readonly {
  readonly names: readonly string[];
  readonly title: string;
  readonly operator: string;
}[] = [
  { names: ['mongodb', 'mongo'], title: 'MongoDB', operator: 'the operators of MongoDB and Percona' },
  { names: ['elasticsearch', 'elastic'], title: 'Elasticsearch', operator: 'Elastic Cloud on Kubernetes' },
  { names: ['opensearch'], title: 'OpenSearch', operator: 'the OpenSearch operator' },
  { names: ['mysql'], title: 'MySQL', operator: 'the operators of Oracle and Percona' },
  { names: ['rabbitmq'], title: 'RabbitMQ', operator: 'the RabbitMQ cluster operator' },
  { names: ['clickhouse'], title: 'ClickHouse', operator: 'the operator of Altinity' },
];

/** The largest share of a name's letters that a typing error changes. */
const MAX_TYPO_SHARE = 0.4;

/** Returns the system with this name, in any case. */
export function findSystemByName(name: string): SystemProfile | undefined {
  return SYSTEM_PROFILES.find(({ id, aliases = [] }) => [id, ...aliases].includes(normalizeName(name)));
}

/** Throws the error for a system that the command has no facts about. */
export function refuseSystem(where: string, name: string): never {
  const known = joinWithConjunction(SYSTEM_PROFILES.map(({ id }) => id));
  const unknown = UNSUPPORTED_SYSTEMS.find(({ names }) => names.includes(normalizeName(name)));
  if (unknown) {
    throw new UsageError(
      formatMessage({
        path: where,
        what: 'system',
        problem: `there is no answer for ${unknown.title}: this library doesn't run it, and has no sourced table of what ${unknown.operator} can do`,
        change: 'use cdk8s-data survives, which judges its manifests',
      }),
    );
  }
  const names = [
    ...SYSTEM_PROFILES.flatMap(({ id, aliases = [] }) => [id, ...aliases]),
    ...UNSUPPORTED_SYSTEMS.flatMap((one) => one.names),
  ];
  const { word, distance } = nearestWord(normalizeName(name), names);
  const change =
    distance <= MAX_TYPO_SHARE * word.length
      ? `did you mean ${findSystemByName(word)?.id ?? word}?`
      : 'name one of them, or a folder with manifests';
  return throwUsageError(where, 'system', `'${name}'`, known, change);
}

function normalizeName(name: string): string {
  return name
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^apache-/, '');
}
