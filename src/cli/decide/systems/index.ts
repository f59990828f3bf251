import { CASSANDRA } from './cassandra';
import { FLINK } from './flink';
import { KAFKA } from './kafka';
import { KAFKA_STREAMS } from './kafka-streams';
import { POSTGRESQL } from './postgresql';
import { SPARK, SPARK_STREAMING } from './spark';
import { FRAMEWORKS } from './training';
import { VALKEY } from './valkey';
import { message } from '../../../core/guarantees/message';
import { nearest } from '../../../core/guarantees/nearest';
import { UsageError, wrong } from '../../../core/manifests/read/usage-error';
import { either } from '../questions';
import { System } from '../system';

/** All systems that the library runs. A new one needs a file and a line here. */
export const SYSTEMS: readonly System[] = [
  KAFKA,
  POSTGRESQL,
  VALKEY,
  CASSANDRA,
  FLINK,
  KAFKA_STREAMS,
  SPARK_STREAMING,
  SPARK,
  ...FRAMEWORKS,
];

/** Well-known systems without a table of operations, each with the operator that a table would describe. */
export const UNKNOWN: readonly {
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
const MOST_WRONG_LETTERS = 0.4;

/** Returns the system with this name, in any case. */
export function systemNamed(name: string): System | undefined {
  return SYSTEMS.find(({ id, aliases = [] }) => [id, ...aliases].includes(normalized(name)));
}

/** Throws the error for a system that the command has no facts about. */
export function refuseSystem(where: string, name: string): never {
  const known = either(SYSTEMS.map(({ id }) => id));
  const unknown = UNKNOWN.find(({ names }) => names.includes(normalized(name)));
  if (unknown) {
    throw new UsageError(
      message({
        path: where,
        what: 'system',
        problem: `there is no answer for ${unknown.title}: this library doesn't run it, and has no sourced table of what ${unknown.operator} can do`,
        change: 'use cdk8s-data survives, which judges its manifests',
      }),
    );
  }
  const names = [
    ...SYSTEMS.flatMap(({ id, aliases = [] }) => [id, ...aliases]),
    ...UNKNOWN.flatMap((one) => one.names),
  ];
  const { word, distance } = nearest(normalized(name), names);
  const change =
    distance <= MOST_WRONG_LETTERS * word.length
      ? `did you mean ${systemNamed(word)?.id ?? word}?`
      : 'name one of them, or a folder with manifests';
  return wrong(where, 'system', `'${name}'`, known, change);
}

function normalized(name: string): string {
  return name
    .trim()
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^apache-/, '');
}
