// Follows docs/tasks/rename.md with the first program of each system's page.
import { readFileSync } from 'fs';
import { join } from 'path';
import { manifestsOf } from './run-program';
import { snippetsOf } from './snippets';

const DOCS = join(__dirname, '../../docs');

/** Omits the comments that record the program, which name the ID. */
const objectsOf = (program: string) => manifestsOf(program).replace(/^# cdk8s-data .*\n/gm, '');

/** Returns the prop that the page's table has for a construct. */
function namePropOf(construct: string): string {
  const page = readFileSync(join(DOCS, 'tasks/rename.md'), 'utf8');
  const row = page.split('\n').find((line) => line.startsWith('|') && line.includes(`\`${construct}\``))!;
  return /`(\w+)` \|$/.exec(row)![1];
}

test.each([
  ['PostgresCluster', 'postgresql/README.md'],
  ['PostgresCluster', 'postgresql/cloudnative-pg.md'],
  ['KafkaCluster', 'kafka/README.md'],
  ['ValkeyCluster', 'valkey/README.md'],
  ['CassandraCluster', 'cassandra/README.md'],
  ['CassandraCluster', 'cassandra/k8ssandra.md'],
  ['KafkaConnect', 'kafka/connect.md'],
  ['StreamProcessor', 'flink/README.md'],
  ['StreamProcessor', 'kafka-streams/README.md'],
  ['StreamProcessor', 'spark/streaming.md'],
  ['BatchJob', 'spark/README.md'],
  ['TrainingJob', 'training/README.md'],
])('with another ID, the %s of %s keeps its manifests only if it keeps its name', (construct, page) => {
  const [{ statements }] = snippetsOf(join(DOCS, page));
  const program = statements!.replace("fromDirectory('trainer')", "fromTexts({ 'train.py': '' })");
  const [declaration, formerId] = new RegExp(`new ${construct}\\(chart, '(.+?)', \\{`).exec(program)!;
  const renamed = (props: string) => program.replace(declaration, `new ${construct}(chart, 'renamed', { ${props}`);
  const deployed = objectsOf(program);

  expect(objectsOf(renamed(''))).not.toBe(deployed);
  expect(objectsOf(renamed(`${namePropOf(construct)}: '${formerId}',`))).toBe(deployed);
});
