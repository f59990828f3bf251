// Follows docs/tasks/maintain.md#rename-a-construct with an example of each system.
import { readFileSync } from 'fs';
import { join } from 'path';
import { root } from './pages';
import { runProgram } from './run-program';
import { sectionOf } from '../../conformance/harness/documented';

/** Omits the comments that record the program, which name the ID. */
function objectsOf(program: string): string {
  const { manifests } = runProgram(program.replace('app.synth();', 'export const manifests = app.synthYaml();'));
  return (manifests as string).replace(/^# cdk8s-data .*\n/gm, '');
}

/** Returns the prop that the page's table has for a construct. */
function namePropOf(construct: string): string {
  const lines = sectionOf('tasks/maintain.md', 'Rename a construct').split('\n');
  const row = lines.find((line) => line.startsWith('|') && line.includes(`\`${construct}\``))!;
  return /`(\w+)` \|$/.exec(row)![1];
}

test.each([
  ['PostgresCluster', 'postgresql/main.ts'],
  ['PostgresCluster', 'postgresql/start.ts'],
  ['KafkaCluster', 'kafka/start.ts'],
  ['ValkeyCluster', 'valkey/start.ts'],
  ['CassandraCluster', 'cassandra/start.ts'],
  ['CassandraCluster', 'cassandra-operator/main.ts'],
  ['KafkaConnect', 'change-capture/start.ts'],
  ['StreamProcessor', 'flink/start.ts'],
  ['StreamProcessor', 'kafka-streams/start.ts'],
  ['StreamProcessor', 'spark/main.ts'],
  ['BatchJob', 'spark/start.ts'],
  ['TrainingJob', 'pytorch/start.ts'],
])('with another ID, the %s of %s keeps its manifests only if it keeps its name', (construct, example) => {
  const program = readFileSync(join(root, 'examples', example), 'utf8');
  const [declaration, formerId] = new RegExp(`new ${construct}\\(chart, '(.+?)', \\{`).exec(program)!;
  const renamed = (props: string) => program.replace(declaration, `new ${construct}(chart, 'renamed', { ${props}`);
  const deployed = objectsOf(program);

  expect(objectsOf(renamed(''))).not.toBe(deployed);
  expect(objectsOf(renamed(`${namePropOf(construct)}: '${formerId}',`))).toBe(deployed);
});
