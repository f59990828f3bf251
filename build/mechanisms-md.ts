// Updates the tables in docs/kafka/strimzi.md, docs/kafka/confluent.md and docs/cassandra/README.md.
import { readFileSync } from 'fs';
import { join } from 'path';
import { address, head, row } from './markdown';
import { withProofMarks } from './proof-marks';
import { OperationPlan } from '../src/core/plan';
import { OPERATIONS as K8SSANDRA } from '../src/systems/cassandra/k8ssandra/operations';
import { OPERATIONS as CASSANDRA } from '../src/systems/cassandra/operations';
import { OPERATIONS as CONFLUENT } from '../src/systems/kafka/confluent/operations';
import { OPERATIONS } from '../src/systems/kafka/operations';
import { operations } from '../src/systems/kafka/strimzi/operations';

const FILE = join(__dirname, '../docs/kafka/strimzi.md');
const CONFLUENT_FILE = join(__dirname, '../docs/kafka/confluent.md');
const CASSANDRA_FILE = join(__dirname, '../docs/cassandra/README.md');
const [BEGIN, END] = ['<!-- made -->\n', '\n<!-- /made -->'];

function cell({ automation, how, source }: OperationPlan): string {
  return withProofMarks(`${automation}: ${how} ([source](${address(source)}))`);
}

/** Returns the page with an updated table. */
export function mechanismsMarkdown(page = readFileSync(FILE, 'utf8')): string {
  const strimzi = operations(false);
  const table = [
    ...head('operation', 'built-in objects', 'Strimzi'),
    ...OPERATIONS.map((operation, i) => row(operation.name, cell(operation), cell(strimzi[i]))),
  ];
  return withTable(page, table);
}

/**
 * Returns the page about Confluent with an updated table. The details of the other two columns are on the page about
 * Strimzi.
 */
export function confluentMarkdown(page = readFileSync(CONFLUENT_FILE, 'utf8')): string {
  const strimzi = operations(false);
  return withTable(page, [
    ...head('operation', 'built-in objects', 'Strimzi', 'Confluent (not run)'),
    ...OPERATIONS.map(({ name, automation }, i) => row(name, automation, strimzi[i].automation, cell(CONFLUENT[i]))),
  ]);
}

/** Returns the page about Cassandra with an updated table. */
export function cassandraMarkdown(page = readFileSync(CASSANDRA_FILE, 'utf8')): string {
  return withTable(page, [
    ...head('operation', 'built-in objects', 'k8ssandra-operator'),
    ...CASSANDRA.map((operation) =>
      row(operation.name, cell(operation), cell(K8SSANDRA.find(({ name }) => name === operation.name)!)),
    ),
  ]);
}

function withTable(page: string, rows: string[]): string {
  return `${page.split(BEGIN)[0]}${BEGIN}${rows.join('\n')}${END}${page.split(END)[1]}`;
}
